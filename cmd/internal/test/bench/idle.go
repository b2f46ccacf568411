// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"time"
)

// measureIdle measures the memory per idle connection and the duration of a reconnect storm.
func measureIdle(s server, sc scale, f results) error {
	sc.settle *= 6 // allow time for garbage collection
	if d, ok := s.(*desk); ok {
		return d.measureIdle(sc, f)
	}

	before := waitIdle(s, sc)
	m := newMeter()
	all, err := signInAll(s, 0, sc.staff, m)
	if err != nil {
		return err
	}

	f["per staff"] = float64(waitIdle(s, sc)-before) / float64(sc.staff)
	stormed := sc.stormPatrons + sc.stormStaff
	more, err := signInAll(s, sc.staff, max(sc.staff, stormed), m)
	if err != nil {
		return err
	}
	return measureStorm(s, sc, keepFirst(append(all, more...), stormed), nil, m, f)
}

const idleTimeout = 24 * time.Second

// waitIdle waits until the server uses under 10% of a core for sc.settle, giving up after
// idleTimeout. It returns the anonymous RSS in KiB, because file-backed pages vary independently of
// the connections.
func waitIdle(s server, sc scale) int {
	for end := time.Now().Add(idleTimeout); time.Now().Before(end); {
		before := sum(cpuTimes(s.pids()))
		time.Sleep(sc.settle)
		if sum(cpuTimes(s.pids()))-before < sc.settle/10 {
			break
		}
	}
	return memoryOf(s.pids(), "RssAnon:")
}

// signIn signs staff client number i in. Five or more share an account, each with a resource of its own.
func signIn(s server, i int, resource string, m *meter) (*client, error) {
	addr, domain := s.endpoint(i)
	return connect(addr, domain, s.accounts()[i%accountCount], resource+fmt.Sprint(i/accountCount), m)
}

// signInAll signs in the clients with numbers in [from, to).
func signInAll(s server, from, to int, m *meter) ([]*client, error) {
	all := make([]*client, to-from)
	return all, parallel(len(all), 8, func(i int) (err error) {
		all[i], err = signIn(s, from+i, "r", m)
		return err
	})
}

// keepFirst closes all clients but the first n, and returns those.
func keepFirst(all []*client, n int) []*client {
	for _, c := range all[min(n, len(all)):] {
		c.close()
	}
	return all[:min(n, len(all))]
}

// measureIdle measures patrons and operators separately. They are spread over the nodes, whose
// memory is summed.
func (d *desk) measureIdle(sc scale, f results) error {
	m := newMeter()
	owners, err := d.operators(0, receiverCount, d.member, m)
	if err != nil {
		return err
	}

	warmUp, err := d.openChats(sc.patrons/5, owners, d.member, m) // exclude one-time allocations
	if err != nil {
		return err
	}

	for _, p := range warmUp {
		p.abort()
	}

	before := waitIdle(d, sc)
	patrons, err := d.openChats(sc.patrons, owners, d.member, m)
	if err != nil {
		return err
	}

	d.patrons = append(d.patrons, patrons...)
	after := waitIdle(d, sc)
	f["per patron"] = float64(after-before) / float64(sc.patrons)
	staff, err := signInAll(d, 0, sc.staff, m)
	if err != nil {
		return err
	}

	f["per staff"] = float64(waitIdle(d, sc)-after) / float64(sc.staff)
	return measureStorm(d, sc, keepFirst(staff, sc.stormStaff), patrons[:sc.stormPatrons], m, f)
}

// measureStorm resets all connections and times their concurrent reconnection. Clients bind a new
// resource, because ejabberd delays one that conflicts with a resumable session.
func measureStorm(s server, sc scale, staff []*client, patrons []*patron, m *meter, f results) error {
	waitIdle(s, sc)
	for _, c := range staff {
		c.abort()
	}

	for _, p := range patrons {
		p.abort()
	}

	for _, c := range staff {
		<-c.ended
	}

	for _, p := range patrons {
		<-p.ended
	}

	began := time.Now()
	n := len(staff) + len(patrons)
	back := make([]*client, len(staff))
	err := parallel(n, n, func(i int) (err error) {
		if i < len(staff) {
			back[i], err = signIn(s, i, "back", m)
			return err
		}
		return patrons[i-len(staff)].reconnect()
	})
	if err == nil {
		f["storm"] = time.Since(began).Seconds()
	}

	for _, c := range back {
		if c != nil {
			c.conn.Close()
		}
	}
	return err
}
