// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// scale holds the durations and sizes of a run.
type scale struct {
	budget     time.Duration // once minRounds are done, no round starts after this
	maxRounds  int
	lowPhase   time.Duration // length of the phase at lowRate
	highPhase  time.Duration // length of the phase at highRate
	floodPhase time.Duration // length of the saturation phase
	settle     time.Duration // window over which a server must be idle before a measurement
	logins     int

	// The crowd part.
	patrons      int // idle WebSockets
	staff        int // idle XMPP sessions
	stormPatrons int // patrons in the reconnect storm
	stormStaff   int

	// The shift part.
	shiftPatrons int
	shiftStaff   int // XMPP sessions, and the same number of staff pages
	shift        time.Duration
}

// minRounds is the fewest rounds whose median ignores one disturbed round.
const minRounds = 3

// full returns the default scale. A repeat round takes about three minutes.
func full() scale {
	return scale{
		budget: 10 * time.Minute, maxRounds: 7,
		lowPhase: 6 * time.Second, highPhase: 3 * time.Second, floodPhase: 4 * time.Second,
		settle: time.Second, logins: 400,
		patrons: 1000, staff: 1000, stormPatrons: 1000, stormStaff: 200,
		shiftPatrons: 2000, shiftStaff: 50, shift: 30 * time.Second,
	}
}

func quick() scale {
	return scale{
		maxRounds: 1,
		lowPhase:  time.Second, highPhase: time.Second, floodPhase: time.Second,
		settle: 500 * time.Millisecond, logins: 50,
		patrons: 100, staff: 100, stormPatrons: 100, stormStaff: 20,
		shiftPatrons: 200, shiftStaff: 10, shift: 5 * time.Second,
	}
}

// Rates of the steady phases, in messages per second.
const (
	shiftRate = 20
	lowRate   = 50
	highRate  = 500
)

// results are results by name.
type results map[string]float64

func (f results) addPhase(prefix string, l phaseResult) {
	f[prefix+" p50"], f[prefix+" p99"], f[prefix+" rate"] = ms(l.p50), ms(l.p99), l.rate
	f[prefix+" cpu"] = l.msPerMessage(sum(l.cpu))
}

func ms(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// meanRSS returns the resident memory per process, in MiB.
func meanRSS(s server) float64 { return meanMemory(s, "VmRSS:") }

// meanMemory returns a field of /proc/PID/status per process, in MiB.
func meanMemory(s server, field string) float64 {
	return float64(memoryOf(s.pids(), field)) / float64(len(s.pids())) / 1024
}

// measureRound runs the selected parts out of messages, logins and kill. A failure in one does not
// skip the others.
func measureRound(ctx context.Context, s server, sc scale, placements []string, selected parts, f results) error {
	waitIdle(s, sc)
	f["rss"] = meanRSS(s)

	m := newMeter()
	var errs []error
	var firstSenders []*sender
	for i, placement := range placements {
		senders, err := s.connectSenders(i, m)
		if err != nil {
			return errors.Join(append(errs, fmt.Errorf("connect: %w", err))...)
		}
		if i == 0 {
			firstSenders = senders
		}
		if selected["messages"] {
			errs = append(errs, measureMessages(s, m, senders, sc, placement+" ", f))
		}
	}

	if selected["logins"] {
		errs = append(errs, measureLogins(s, sc, m, f))
	}
	if selected["kill"] && ctx.Err() == nil {
		errs = append(errs, measureCrash(ctx, s, m, firstSenders, sc, f))
	}
	return errors.Join(errs...)
}

// measureMessages runs the low-rate, saturation and high-rate phases.
func measureMessages(s server, m *meter, senders []*sender, sc scale, prefix string, f results) error {
	calm, err := m.steady(senders[:25], lowRate, sc.lowPhase, s.pids())
	if err != nil {
		return err
	}

	f.addPhase(prefix+"calm", calm)
	flood, err := measureFlood(s, m, senders, sc, prefix, f)
	if err != nil {
		return err
	}

	if d, ok := s.(*desk); ok {
		if err := d.renewChats(); err != nil {
			return err
		}
		waitIdle(s, sc)
	}
	if flood.rate < highRate*1.1 {
		return nil // the server cannot sustain highRate
	}

	busy, err := m.steady(senders, highRate, sc.highPhase, s.pids())
	if err != nil {
		return err
	}

	f.addPhase(prefix+"busy", busy)
	return nil
}

// measureFlood runs the saturation phase. Its CPU time and allocations include the work that follows:
// a desk's chats are ended, because it indexes their messages only then.
func measureFlood(s server, m *meter, senders []*sender, sc scale, prefix string, f results) (phaseResult, error) {
	allocsBefore, err := allocations(s)
	if err != nil {
		return phaseResult{}, err
	}

	cpuBefore := sum(cpuTimes(s.pids()))
	flood, err := m.flood(senders, sc.floodPhase, s.pids())
	if err != nil {
		return flood, err
	}

	f[prefix+"flood rate"] = flood.rate
	f[prefix+"flood rss"] = meanRSS(s)
	if d, ok := s.(*desk); ok {
		if err := d.endChats(); err != nil {
			return flood, err
		}
	}

	waitIdle(s, sc) // let followers and search indexes catch up
	cpu := sum(cpuTimes(s.pids())) - cpuBefore
	f[prefix+"flood cpu"] = flood.msPerMessage(cpu)
	f[prefix+"flood later cpu"] = flood.msPerMessage(cpu - sum(flood.cpu))
	f[prefix+"flood peak"] = meanMemory(s, "VmHWM:")

	allocsAfter, err := allocations(s)
	if err != nil {
		return flood, err
	}

	f[prefix+"flood allocations"] = (allocsAfter - allocsBefore) / float64(flood.received)
	return flood, nil
}

// measureLogins measures the rate and CPU cost of XMPP logins.
func measureLogins(s server, sc scale, m *meter, f results) error {
	who := s.accounts()
	one := func(i int) error {
		addr, domain := s.endpoint(i)
		c, err := dial(addr, domain, m)
		if err != nil {
			return err
		}
		defer c.close()
		return c.login(who[i%len(who)], "login"+fmt.Sprint(i/len(who)))
	}

	if err := parallel(len(who), 8, one); err != nil { // warm the clients' SCRAM key caches
		return fmt.Errorf("sign in: %w", err)
	}

	time.Sleep(300 * time.Millisecond)
	before := sum(cpuTimes(s.pids()))
	began := time.Now()
	if err := parallel(sc.logins, 8, one); err != nil {
		return fmt.Errorf("sign in: %w", err)
	}

	took := time.Since(began)
	time.Sleep(300 * time.Millisecond) // include the cleanup after logout
	f["logins"] = float64(sc.logins) / took.Seconds()
	f["login cpu"] = (sum(cpuTimes(s.pids())) - before).Seconds() * 1000 / float64(sc.logins)
	return nil
}

// measureCrash kills the whole server while it is flooded, starts it again, and counts acknowledged
// messages that it has lost.
func measureCrash(ctx context.Context, s server, m *meter, senders []*sender, sc scale, f results) error {
	first := int(m.next.Load()) + 1
	pumpCtx, stop := context.WithCancel(ctx)
	var pumps sync.WaitGroup
	pumps.Go(func() { _ = m.pump(pumpCtx, senders, time.Now().Add(sc.floodPhase+drainTime)) }) // fails when the server dies
	time.Sleep(sc.floodPhase / 2)
	err := s.kill()
	stop()
	pumps.Wait()
	if err != nil {
		return err
	}

	time.Sleep(100 * time.Millisecond) // let the clients read buffered acks
	if err := s.restart(ctx); err != nil {
		return fmt.Errorf("start again: %w", err)
	}

	acked := 0
	stored := make([]bool, maxMessages)
	var mu sync.Mutex
	if err := s.stored(func(n int) {
		mu.Lock()
		defer mu.Unlock()
		if n > 0 && n < len(stored) {
			stored[n] = true
		}
	}); err != nil {
		return fmt.Errorf("read what was kept: %w", err)
	}

	missing := 0
	for n := first; n <= int(m.next.Load()); n++ {
		if m.timings[n].acked.Load() > 0 {
			acked++
			if !stored[n] {
				missing++
			}
		}
	}

	f["killed acked"], f["killed missing"] = float64(acked), float64(missing)
	return nil
}
