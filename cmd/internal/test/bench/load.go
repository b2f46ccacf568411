// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// drainTime is how long a phase waits for messages still in flight.
const drainTime = 15 * time.Second

// phaseResult is the result of one phase of messages.
type phaseResult struct {
	received int
	rate     float64 // messages received per second
	p50, p99 time.Duration
	acked99  time.Duration   // p99 of the time to acknowledgement
	cpu      []time.Duration // of each process
	took     time.Duration
}

// cpuPercent returns the processor time of all processes, in percent of one core.
func (l phaseResult) cpuPercent() float64 { return 100 * sum(l.cpu).Seconds() / l.took.Seconds() }

// msPerMessage converts a total CPU time to milliseconds per message.
func (l phaseResult) msPerMessage(cpu time.Duration) float64 {
	if l.received == 0 {
		return 0
	}
	return cpu.Seconds() * 1000 / float64(l.received)
}

// steady sends round-robin at a fixed rate without waiting for responses (open loop).
func (m *meter) steady(senders []*sender, rate int, d time.Duration, pids []int) (phaseResult, error) {
	return m.phase(pids, func() error {
		began := time.Now()
		for i := range int(float64(rate) * d.Seconds()) {
			due := began.Add(time.Duration(i) * time.Second / time.Duration(rate))
			time.Sleep(time.Until(due))
			if err := m.post(senders[i%len(senders)]); err != nil {
				return err
			}
		}

		return nil
	})
}

// flood measures throughput in a closed loop: each sender continues once its last message is
// acknowledged and received.
func (m *meter) flood(senders []*sender, d time.Duration, pids []int) (phaseResult, error) {
	ctx, cancel := context.WithTimeout(context.Background(), d+drainTime)
	defer cancel()
	return m.phase(pids, func() error { return m.pump(ctx, senders, time.Now().Add(d)) })
}

// pump keeps one message in flight per sender until end. It stops waiting for responses when ctx is done.
func (m *meter) pump(ctx context.Context, senders []*sender, end time.Time) error {
	return parallel(len(senders), len(senders), func(i int) error {
		select { // clear a signal from an earlier phase
		case <-senders[i].free:
		default:
		}

		for time.Now().Before(end) {
			if err := m.post(senders[i]); err != nil {
				return err
			}
			if !lifetime.Wait(ctx, senders[i].free) {
				return fmt.Errorf("a message was not answered within %s", drainTime)
			}
		}

		return nil
	})
}

// phase calls f and summarizes the messages it sent. The rate counts only those received while f ran.
func (m *meter) phase(pids []int, f func() error) (phaseResult, error) {
	first := int(m.next.Load()) + 1
	before := cpuTimes(pids)
	began := m.now()
	if err := f(); err != nil {
		return phaseResult{}, err
	}

	ended := m.now()
	last := int(m.next.Load())
	for end := time.Now().Add(drainTime); m.inFlight(first, last) && time.Now().Before(end); {
		time.Sleep(10 * time.Millisecond)
	}

	l := phaseResult{cpu: cpuTimes(pids), took: time.Duration(m.now() - began)}
	for i := range l.cpu {
		l.cpu[i] -= before[i]
	}

	inTime := 0
	for n := first; n <= last; n++ {
		if got := m.timings[n].got.Load(); got > 0 && got <= ended {
			inTime++
		}
	}

	delays := m.delays(first, last, func(x *timing) int64 { return x.got.Load() })
	l.received = len(delays)
	l.rate = float64(inTime) / (float64(ended-began) / 1e9)
	l.p50, l.p99 = percentile(delays, 50), percentile(delays, 99)
	l.acked99 = percentile(m.delays(first, last, func(x *timing) int64 { return x.acked.Load() }), 99)
	return l, nil
}

// parallel calls f for 0..n-1 concurrently and returns the first error. It starts no more calls
// after one has failed.
func parallel(n, concurrency int, f func(int) error) error {
	var wg sync.WaitGroup
	var failed atomic.Bool
	errs := make([]error, n)
	slots := make(chan struct{}, concurrency)

	for i := range n {
		slots <- struct{}{}
		if failed.Load() {
			break
		}

		wg.Go(func() {
			errs[i] = f(i)
			if errs[i] != nil {
				failed.Store(true)
			}
			<-slots
		})
	}

	wg.Wait()
	return cmp.Or(errs...)
}
