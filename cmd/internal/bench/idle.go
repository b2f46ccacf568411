// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"time"
)

// idle measures what idle people cost, and how long all of them take to reconnect after they were cut off at once.
func idle(s server, sc scale) (figures, error) {
	if err := s.start(); err != nil {
		return nil, err
	}
	defer s.stop()
	f := figures{}
	if d, ok := s.(*desk); ok {
		return f, d.idle(sc, f)
	}
	before := atRest(s, sc)
	m := newMeter()
	all, err := signInAll(s, 0, sc.staff, m)
	if err != nil {
		return nil, err
	}
	f["per staff"] = float64(atRest(s, sc)-before) / float64(sc.staff)
	stormed := sc.stormed + sc.stormedStaff
	more, err := signInAll(s, sc.staff, max(sc.staff, stormed), m)
	if err != nil {
		return nil, err
	}
	return f, storm(s, sc, leave(append(all, more...), stormed), nil, m, f)
}

// atRest waits until a server has used less than a tenth of a core for a while, long enough to collect its garbage. One that never rests is
// measured when the patience ends. It returns the memory without the pages of files, which come and go whoever is connected.
func atRest(s server, sc scale) int {
	for end := time.Now().Add(patience); time.Now().Before(end); {
		before := sum(processors(s.pids()))
		time.Sleep(2 * sc.settle)
		if sum(processors(s.pids()))-before < 2*sc.settle/10 {
			break
		}
	}
	return memoryOf(s.pids(), "RssAnon:")
}

// signIn signs staff client number i in. Five or more share an account, each with a resource of its own.
func signIn(s server, i int, resource string, m *meter) (*client, error) {
	addr, domain := s.reach(i)
	return connect(addr, domain, s.people()[i%accounts], resource+fmt.Sprint(i/accounts), m)
}

// signInAll does so for a range of numbers.
func signInAll(s server, from, to int, m *meter) ([]*client, error) {
	all := make([]*client, to-from)
	return all, each(len(all), 8, func(i int) (err error) {
		all[i], err = signIn(s, from+i, "r", m)
		return err
	})
}

// leave signs out everybody beyond the first n.
func leave(all []*client, n int) []*client {
	for _, c := range all[min(n, len(all)):] {
		c.close()
	}
	return all[:min(n, len(all))]
}

// idle does the same for a desk, where patrons and operators differ. They are spread over all nodes, and the memory is that of all nodes.
func (d *desk) idle(sc scale, f figures) error {
	m := newMeter()
	owners, err := d.operators(0, receivers, d.at, m)
	if err != nil {
		return err
	}
	passing, err := d.attend(sc.patrons/5, owners, d.at, m) // what grows once only is not theirs
	if err != nil {
		return err
	}
	for _, p := range passing {
		p.cut()
	}
	before := atRest(d, sc)
	patrons, err := d.attend(sc.patrons, owners, d.at, m)
	if err != nil {
		return err
	}
	d.patrons = append(d.patrons, patrons...)
	after := atRest(d, sc)
	f["per patron"] = float64(after-before) / float64(sc.patrons)
	staff, err := signInAll(d, 0, sc.staff, m)
	if err != nil {
		return err
	}
	f["per staff"] = float64(atRest(d, sc)-after) / float64(sc.staff)
	return storm(d, sc, leave(staff, sc.stormedStaff), patrons[:sc.stormed], m, f)
}

// storm cuts all connections at once and lets everybody reconnect, as many at a time as there are people, under another resource:
// ejabberd makes a client wait that takes the name of one whose session might be resumed.
func storm(s server, sc scale, staff []*client, patrons []*patron, m *meter, f figures) error {
	atRest(s, sc)
	for _, c := range staff {
		c.cut()
	}
	for _, p := range patrons {
		p.cut()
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
	err := each(n, n, func(i int) (err error) {
		if i < len(staff) {
			back[i], err = signIn(s, i, "back", m)
			return err
		}
		return patrons[i-len(staff)].comeBack()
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
