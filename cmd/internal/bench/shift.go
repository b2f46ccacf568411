// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"time"

	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/demo"
)

// After how long without a frame a page asks whether the node is still there: a patron's soon after something was said, and later; the staff's.
const (
	patronQuiet = 4500 * time.Millisecond
	patronCalm  = 12 * time.Second
	calmAfter   = 30 * time.Second
	staffQuiet  = 4 * time.Second
)

// comeWithin limits how long the people of a shift may take to come; a desk may be too slow for it.
const comeWithin = 2 * time.Minute

// shift measures a desk on its busiest day, with everybody spread over its nodes: patrons' lines come at a steady rate while the
// others wait, read and look at their boards. Then all leave.
func (d *desk) shift(sc scale) (figures, error) {
	if err := d.start(); err != nil {
		return nil, err
	}
	defer d.stop()
	time.Sleep(sc.vacant) // as long as afterwards: a node at rest goes on touching pages of its program
	f, m := figures{}, newMeter()
	memory, goroutines, err := d.holds()
	if err != nil {
		return nil, err
	}
	staff, err := d.operators(0, sc.open, d.at, m)
	if err != nil {
		return nil, err
	}
	var patrons []*patron
	began := time.Now()
	late := func() error {
		if time.Since(began) > comeWithin {
			return fmt.Errorf("after %s only %d patrons and %d staff pages are there", comeWithin, len(patrons), len(d.pages))
		}
		return nil
	}
	for len(patrons) < sc.crowd {
		more, err := d.attend(min(100, sc.crowd-len(patrons)), staff, d.at, m)
		d.patrons = append(d.patrons, more...)
		if patrons = append(patrons, more...); err == nil {
			err = late()
		}
		if err != nil {
			return nil, err
		}
	}
	pages := make([]*socket, sc.open)
	err = each(sc.open, 4, func(i int) (err error) {
		if err := late(); err != nil {
			return err
		}
		pages[i], err = openPage(d.at(i), d.demo.Operators[3+sc.open+i])
		return err
	})
	d.pages = pages
	if err != nil {
		return nil, fmt.Errorf("open a staff page: %w", err)
	}
	lanes := make([]*lane, len(patrons))
	for i, p := range patrons {
		lanes[i] = newLane(p.say)
	}
	rest := keepAsking(patrons, pages)
	time.Sleep(sc.settle)
	busy, err := m.steady(lanes, shiftRate, sc.shift, d.pids())
	rest()
	if err != nil {
		return nil, err
	}
	f["shift cpu"], f["shift acked p99"] = busy.share(), ms(busy.acked99)
	f["shift memory"] = ratio(resident(d.pids()), memory)
	for _, c := range staff {
		c.close()
	}
	d.hangUp()
	time.Sleep(sc.vacant)
	after, left, err := d.holds()
	f["left memory"], f["left goroutines"] = ratio(after, memory), ratio(left, goroutines)
	return f, err
}

func ratio(after, before int) float64 { return float64(after) / float64(before) }

// keepAsking has the pages ask their nodes, as long as rest isn't called.
func keepAsking(patrons []*patron, pages []*socket) (rest func()) {
	ctx, stop := context.WithCancel(context.Background())
	var asking sync.WaitGroup
	asking.Go(func() {
		for lifetime.Every(ctx, 20*time.Millisecond) {
			for _, p := range patrons {
				p.pingIfDue(patronQuiet, patronCalm)
			}
			for _, p := range pages {
				p.pingIfDue(staffQuiet, staffQuiet)
			}
		}
	})
	return func() {
		stop()
		asking.Wait()
	}
}

// holds returns the memory of all nodes in KiB, and the number of their goroutines.
func (d *desk) holds() (memory, goroutines int, err error) {
	memory = resident(d.pids()) // first, because asking for metrics takes some
	for i := range d.demo.Nodes {
		n, err := goroutinesOf(d.at(i))
		if err != nil {
			return 0, 0, err
		}
		goroutines += n
	}
	return memory, goroutines, nil
}

func goroutinesOf(on demo.Member) (int, error) {
	_, text, err := answer(http.Get(on.HTTP + "/metrics"))
	if err != nil {
		return 0, err
	}
	_, rest, ok := bytes.Cut(text, []byte("\ngo_goroutines "))
	if !ok {
		return 0, errors.New("the node doesn't tell of goroutines")
	}
	number, _, _ := bytes.Cut(rest, []byte("\n"))
	return strconv.Atoi(string(number))
}
