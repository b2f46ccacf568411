// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"refdesk/cluster/lifetime"
)

// meter records when each message was sent, acknowledged and received. A message carries its number in its text.
type meter struct {
	base  time.Time
	notes []timing
	next  atomic.Int64
}

// timing has the times of one message, in nanoseconds since the meter's base; 0 = not yet.
type timing struct {
	sent, acked, got atomic.Int64
	left             atomic.Int32 // of ack and receipt, what is still missing
	lane             *lane
}

// lane is a sender with one message under way at a time, or with many if it doesn't have to wait.
type lane struct {
	send func(number int) error
	free lifetime.Flag // a message has been acknowledged and received
}

func newLane(send func(int) error) *lane { return &lane{send: send, free: lifetime.NewFlag()} }

const maxMessages = 1 << 18

func newMeter() *meter { return &meter{base: time.Now(), notes: make([]timing, maxMessages)} }

func (m *meter) now() int64 { return int64(time.Since(m.base)) + 1 }

// post sends the lane's next message.
func (m *meter) post(l *lane) error {
	n := int(m.next.Add(1))
	if n >= len(m.notes) {
		return fmt.Errorf("more than %d messages", len(m.notes))
	}
	x := &m.notes[n]
	x.lane = l
	x.left.Store(2)
	x.sent.Store(m.now())
	return l.send(n)
}

func (m *meter) ack(n int) { m.mark(n, func(x *timing) *atomic.Int64 { return &x.acked }) }

func (m *meter) receive(n int) { m.mark(n, func(x *timing) *atomic.Int64 { return &x.got }) }

func (m *meter) mark(n int, field func(*timing) *atomic.Int64) {
	if n <= 0 || n > int(m.next.Load()) {
		return
	}
	x := &m.notes[n]
	if field(x).CompareAndSwap(0, m.now()) && x.left.Add(-1) == 0 {
		x.lane.free.Set()
	}
}

// textOf returns the text of message n.
func textOf(n int) string {
	return "How many books can I borrow, and for how long? ~" + strconv.Itoa(n) + "~"
}

// numbers calls found with the number of each message in b.
func numbers(b []byte, found func(int)) {
	for {
		_, rest, ok := bytes.Cut(b, []byte("~"))
		if !ok {
			return
		}
		digits, after, ok := bytes.Cut(rest, []byte("~"))
		if !ok {
			return
		}
		if n, err := strconv.Atoi(string(digits)); err == nil {
			found(n)
			b = after
		} else {
			b = rest
		}
	}
}

// open reports whether a message from..to is still to be acknowledged or received.
func (m *meter) open(from, to int) bool {
	for n := from; n <= to; n++ {
		if m.notes[n].left.Load() > 0 {
			return true
		}
	}
	return false
}

// delays returns how long each of the messages from..to took until the event that until picks, sorted; messages without it are left out.
func (m *meter) delays(from, to int, until func(*timing) int64) []time.Duration {
	var out []time.Duration
	for n := from; n <= to; n++ {
		if at := until(&m.notes[n]); at > 0 {
			out = append(out, time.Duration(at-m.notes[n].sent.Load()))
		}
	}
	slices.Sort(out)
	return out
}

// centile returns the p-th percentile of sorted values; 0 when there are none.
func centile(sorted []time.Duration, p int) time.Duration {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[min(len(sorted)-1, len(sorted)*p/100)]
}
