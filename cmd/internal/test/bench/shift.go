// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// Keepalive intervals of the widget and the staff pages. The widget pings less often once its chat
// has been silent for idleAfter.
const (
	patronPingActive = 4500 * time.Millisecond
	patronPingIdle   = 12 * time.Second
	idleAfter        = 30 * time.Second
	staffPing        = 4 * time.Second
)

// rampUpTimeout bounds the time to connect all of a shift's clients.
const rampUpTimeout = 2 * time.Minute

// measureShift simulates a very busy day: thousands of open chats and many staff, spread over all
// nodes, with messages arriving at shiftRate.
func (d *desk) measureShift(sc scale, f results) error {
	m := newMeter()
	staff, err := d.operators(0, sc.shiftStaff, d.member, m)
	if err != nil {
		return err
	}

	var patrons []*patron
	began := time.Now()
	late := func() error {
		if time.Since(began) > rampUpTimeout {
			return fmt.Errorf("after %s only %d patrons and %d staff pages are there", rampUpTimeout, len(patrons), len(d.pages))
		}
		return nil
	}

	for len(patrons) < sc.shiftPatrons {
		more, err := d.openChats(min(100, sc.shiftPatrons-len(patrons)), staff, d.member, m)
		d.patrons = append(d.patrons, more...)
		patrons = append(patrons, more...)
		if err == nil {
			err = late()
		}
		if err != nil {
			return err
		}
	}

	pages := make([]*socket, sc.shiftStaff)
	err = parallel(sc.shiftStaff, 4, func(i int) (err error) {
		if err := late(); err != nil {
			return err
		}
		pages[i], err = openPage(d.member(i), d.demo.Operators[3+sc.shiftStaff+i])
		return err
	})

	d.pages = pages
	if err != nil {
		return fmt.Errorf("open a staff page: %w", err)
	}

	senders := make([]*sender, len(patrons))
	for i, p := range patrons {
		senders[i] = newSender(p.sendMessage)
	}

	stopPings := startKeepalive(patrons, pages)
	time.Sleep(sc.settle)
	busy, err := m.steady(senders, shiftRate, sc.shift, d.pids())
	stopPings()
	if err != nil {
		return err
	}

	f["shift cpu"], f["shift acked p99"] = busy.cpuPercent(), ms(busy.acked99)
	return nil
}

// startKeepalive sends keepalive pings until the returned function is called.
func startKeepalive(patrons []*patron, pages []*socket) (stopPings func()) {
	ctx, stop := context.WithCancel(context.Background())
	var asking sync.WaitGroup
	asking.Go(func() {
		for lifetime.Every(ctx, 20*time.Millisecond) {
			for _, p := range patrons {
				p.pingIfDue(patronPingActive, patronPingIdle)
			}
			for _, p := range pages {
				p.pingIfDue(staffPing, staffPing)
			}
		}
	})

	return func() {
		stop()
		asking.Wait()
	}
}
