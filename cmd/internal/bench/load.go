// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"refdesk/cluster/lifetime"
)

// drainTime is how long a phase waits for its last messages; those that haven't come by then count as not delivered.
const drainTime = 15 * time.Second

// load is the result of one phase of messages.
type load struct {
	got      int
	rate     float64 // messages received, a second
	p50, p99 time.Duration
	acked99  time.Duration   // 99 % of the messages were acknowledged sooner
	cpu      []time.Duration // of each process
	took     time.Duration
}

// share returns the processor time of all processes, in percent of one core.
func (l load) share() float64 { return 100 * sum(l.cpu).Seconds() / l.took.Seconds() }

// perThousand returns what 1,000 messages have taken of a processor time, in seconds.
func (l load) perThousand(cpu time.Duration) float64 {
	if l.got == 0 {
		return 0
	}
	return cpu.Seconds() * 1000 / float64(l.got)
}

// steady sends at a fixed rate over all lanes in turn, whatever comes back: a slow server gets no mercy.
func (m *meter) steady(lanes []*lane, rate int, d time.Duration, pids []int) (load, error) {
	return m.phase(pids, func() error {
		began := time.Now()
		for i := range int(float64(rate) * d.Seconds()) {
			due := began.Add(time.Duration(i) * time.Second / time.Duration(rate))
			time.Sleep(time.Until(due))
			if err := m.post(lanes[i%len(lanes)]); err != nil {
				return err
			}
		}
		return nil
	})
}

// flood sends on each lane as soon as its last message is acknowledged and received.
func (m *meter) flood(lanes []*lane, d time.Duration, pids []int) (load, error) {
	ctx, cancel := context.WithTimeout(context.Background(), d+drainTime)
	defer cancel()
	return m.phase(pids, func() error { return m.pump(ctx, lanes, time.Now().Add(d)) })
}

// pump is the sending of a flood. It gives up the last answers when ctx ends.
func (m *meter) pump(ctx context.Context, lanes []*lane, end time.Time) error {
	return each(len(lanes), len(lanes), func(i int) error {
		select { // what an earlier phase has left
		case <-lanes[i].free:
		default:
		}
		for time.Now().Before(end) {
			if err := m.post(lanes[i]); err != nil {
				return err
			}
			if !lifetime.Wait(ctx, lanes[i].free) {
				return fmt.Errorf("a message was not answered within %s", drainTime)
			}
		}
		return nil
	})
}

// phase calls f, and reports on the messages that it has sent. The rate is that of the receipts while f ran.
func (m *meter) phase(pids []int, f func() error) (load, error) {
	first := int(m.next.Load()) + 1
	before, began := processors(pids), m.now()
	if err := f(); err != nil {
		return load{}, err
	}
	ended, last := m.now(), int(m.next.Load())
	for end := time.Now().Add(drainTime); m.open(first, last) && time.Now().Before(end); {
		time.Sleep(10 * time.Millisecond)
	}
	l := load{cpu: processors(pids), took: time.Duration(m.now() - began)}
	for i := range l.cpu {
		l.cpu[i] -= before[i]
	}
	inTime := 0
	for n := first; n <= last; n++ {
		if got := m.notes[n].got.Load(); got > 0 && got <= ended {
			inTime++
		}
	}
	delays := m.delays(first, last, func(x *timing) int64 { return x.got.Load() })
	l.got = len(delays)
	l.rate = float64(inTime) / (float64(ended-began) / 1e9)
	l.p50, l.p99 = centile(delays, 50), centile(delays, 99)
	l.acked99 = centile(m.delays(first, last, func(x *timing) int64 { return x.acked.Load() }), 99)
	return l, nil
}

// each calls f for 0..n-1, several at once, and returns the first error.
func each(n, atOnce int, f func(int) error) error {
	var wg sync.WaitGroup
	errs := make([]error, n)
	slots := make(chan struct{}, atOnce)
	for i := range n {
		slots <- struct{}{}
		wg.Go(func() {
			errs[i] = f(i)
			<-slots
		})
	}
	wg.Wait()
	return cmp.Or(errs...)
}
