// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"sync"
	"time"
)

// scale says how long and how much to measure.
type scale struct {
	budget            time.Duration // no round begins later than this
	rounds            int
	calm, busy, flood time.Duration
	logins            int
	patrons, staff    int // idle ones
	stormed           int // patrons cut at once
	stormedStaff      int
	settle            time.Duration

	crowd  int           // patrons of a shift
	open   int           // of its staff, those by XMPP, and as many on pages
	shift  time.Duration // for lines to come
	vacant time.Duration // from the end of a shift until what it has left is measured
}

// fullRound reports whether a round does more than compare the desks with the last release.
func fullRound(round int) bool { return round%3 == 0 }

func full() scale {
	return scale{
		budget: 2 * time.Hour,
		rounds: 9, calm: 14 * time.Second, busy: 3 * time.Second, flood: 4 * time.Second, logins: 400,
		patrons: 1000, staff: 1000, stormed: 1000, stormedStaff: 200, settle: 3 * time.Second,
		crowd: 2000, open: 50, shift: 30 * time.Second, vacant: 45 * time.Second,
	}
}

func quick() scale {
	return scale{
		budget: 3 * time.Minute,
		rounds: 1, calm: time.Second, busy: time.Second, flood: time.Second, logins: 50,
		patrons: 100, staff: 100, stormed: 100, stormedStaff: 20, settle: 500 * time.Millisecond,
		crowd: 200, open: 10, shift: 5 * time.Second, vacant: 5 * time.Second,
	}
}

// Rates of the steady phases, messages a second.
const (
	shiftRate = 20
	calmRate  = 50
	mustRate  = 500
)

// restTime is how long unused servers are watched.
const restTime = 4 * time.Second

// figures are results by name.
type figures map[string]float64

func (f figures) load(prefix string, l load) {
	f[prefix+" p50"], f[prefix+" p99"], f[prefix+" rate"] = ms(l.p50), ms(l.p99), l.rate
	f[prefix+" cpu"], f[prefix+" first cpu"] = l.perThousand(sum(l.cpu)), l.perThousand(l.cpu[0])
}

func ms(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// speed measures messages and sign-ins, and then kills the server under load; part selects these three.
func speed(s server, sc scale, part func(string) bool) (f figures, err error) {
	if err := s.start(); err != nil {
		return nil, err
	}
	defer s.stop()
	m := newMeter()
	time.Sleep(2 * time.Second) // a start has work that follows it
	f = figures{"rss": float64(resident(s.pids())) / float64(len(s.pids())) / 1024}
	began := sum(processors(s.pids()))
	time.Sleep(restTime)
	f["idle cpu"] = 100 * (sum(processors(s.pids())) - began).Seconds() / restTime.Seconds()
	var lanes [][]*lane
	for side := range s.sides() {
		l, err := s.lanes(side, m)
		if err != nil {
			return nil, fmt.Errorf("connect: %w", err)
		}
		lanes = append(lanes, l)
	}
	for side, name := range s.sides() {
		if !part("messages") {
			break
		}
		if name != "" {
			name += " "
		}
		if err := messages(s, m, lanes[side], sc, name, f); err != nil {
			return nil, err
		}
	}
	if part("logins") {
		if err := logins(s, sc, m, f); err != nil {
			return nil, err
		}
	}
	if part("kill") {
		return f, killed(s, m, lanes[0], sc, f)
	}
	return f, nil
}

// messages runs the three phases from one side.
func messages(s server, m *meter, lanes []*lane, sc scale, name string, f figures) error {
	calm, err := m.steady(lanes[:25], calmRate, sc.calm, s.pids())
	if err != nil {
		return err
	}
	f.load(name+"calm", calm)
	flood, err := m.flood(lanes, sc.flood, s.pids())
	if err != nil {
		return err
	}
	f.load(name+"flood", flood)
	if flood.rate < mustRate*1.1 {
		return nil // it would only pile up
	}
	atRest(s, sc) // followers and search indexes go on with the flood for a while
	busy, err := m.steady(lanes, mustRate, sc.busy, s.pids())
	if err != nil {
		return err
	}
	f.load(name+"busy", busy)
	return nil
}

// logins signs people in and out again and again.
func logins(s server, sc scale, m *meter, f figures) error {
	who := s.people()
	one := func(i int) error {
		addr, domain := s.reach(i)
		c, err := dial(addr, domain, m)
		if err != nil {
			return err
		}
		defer c.close()
		return c.login(who[i%len(who)], "login"+fmt.Sprint(i/len(who)))
	}
	if err := each(len(who), 8, one); err != nil { // our own key derivation is not to be measured
		return fmt.Errorf("sign in: %w", err)
	}
	time.Sleep(300 * time.Millisecond)
	before, began := sum(processors(s.pids())), time.Now()
	if err := each(sc.logins, 8, one); err != nil {
		return fmt.Errorf("sign in: %w", err)
	}
	took := time.Since(began)
	time.Sleep(300 * time.Millisecond) // what follows a sign-out
	f["logins"] = float64(sc.logins) / took.Seconds()
	f["login cpu"] = (sum(processors(s.pids())) - before).Seconds() * 1000 / float64(sc.logins)
	return nil
}

// killed kills the whole server while it is flooded, starts it again, and counts acknowledged messages that it has lost.
func killed(s server, m *meter, lanes []*lane, sc scale, f figures) error {
	first := int(m.next.Load()) + 1
	ctx, stop := context.WithCancel(context.Background())
	var pumps sync.WaitGroup
	pumps.Go(func() { _ = m.pump(ctx, lanes, time.Now().Add(sc.flood+drainTime)) }) // it fails with the server
	time.Sleep(sc.flood)
	err := s.kill()
	stop()
	pumps.Wait()
	if err != nil {
		return err
	}
	time.Sleep(100 * time.Millisecond) // acks on their way through our own buffers
	if err := s.restart(); err != nil {
		return fmt.Errorf("start again: %w", err)
	}
	acked, there := 0, make([]bool, maxMessages)
	var mu sync.Mutex
	if err := s.stored(func(n int) {
		mu.Lock()
		defer mu.Unlock()
		if n > 0 && n < len(there) {
			there[n] = true
		}
	}); err != nil {
		return fmt.Errorf("read what was kept: %w", err)
	}
	missing := 0
	for n := first; n <= int(m.next.Load()); n++ {
		if m.notes[n].acked.Load() > 0 {
			acked++
			if !there[n] {
				missing++
			}
		}
	}
	f["killed acked"], f["killed missing"] = float64(acked), float64(missing)
	return nil
}
