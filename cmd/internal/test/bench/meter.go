// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// meter records when each message was sent, acknowledged and received. A message carries its number
// in its text.
type meter struct {
	base    time.Time
	timings []timing
	next    atomic.Int64
}

// timing has the times of one message, in nanoseconds since the meter's base; 0 = not yet.
type timing struct {
	sent, acked, got atomic.Int64
	left             atomic.Int32 // counts down from 2: ack and delivery
	sender           *sender
}

// sender is a client that sends numbered messages.
type sender struct {
	send func(number int) error
	free lifetime.Flag // a message has been acknowledged and received
}

func newSender(send func(int) error) *sender { return &sender{send: send, free: lifetime.NewFlag()} }

const maxMessages = 1 << 18

func newMeter() *meter { return &meter{base: time.Now(), timings: make([]timing, maxMessages)} }

func (m *meter) now() int64 { return int64(time.Since(m.base)) + 1 }

// post sends the sender's next message.
func (m *meter) post(l *sender) error {
	n := int(m.next.Add(1))
	if n >= len(m.timings) {
		return fmt.Errorf("more than %d messages", len(m.timings))
	}

	x := &m.timings[n]
	x.sender = l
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
	x := &m.timings[n]
	if field(x).CompareAndSwap(0, m.now()) && x.left.Add(-1) == 0 {
		x.sender.free.Set()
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

// inFlight reports whether a message from..to is still to be acknowledged or received.
func (m *meter) inFlight(from, to int) bool {
	for n := from; n <= to; n++ {
		if m.timings[n].left.Load() > 0 {
			return true
		}
	}
	return false
}

// delays returns the sorted latencies of messages from..to, up to the timestamp that until selects.
// It skips messages without that timestamp.
func (m *meter) delays(from, to int, until func(*timing) int64) []time.Duration {
	var out []time.Duration
	for n := from; n <= to; n++ {
		if at := until(&m.timings[n]); at > 0 {
			out = append(out, time.Duration(at-m.timings[n].sent.Load()))
		}
	}
	slices.Sort(out)
	return out
}

// percentile returns the p-th percentile of sorted values; 0 when there are none.
func percentile(sorted []time.Duration, p int) time.Duration {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[min(len(sorted)-1, len(sorted)*p/100)]
}
