// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const oneYear = 365 * 24 * time.Hour

// clockDesk is a desk whose system clocks the test can move.
type clockDesk struct {
	*testDesk
	ahead atomic.Int64
}

func startClockDesk(t *testing.T, nodes int) *clockDesk {
	d := &clockDesk{}
	d.testDesk = startDesk(t, nodes, func(c *Config) { c.Now = d.systemTime })
	d.do("n0", reference())
	return d
}

func (d *clockDesk) systemTime() time.Time { return time.Now().Add(time.Duration(d.ahead.Load())) }

func (d *clockDesk) restartAt(ahead time.Duration) {
	d.kill("n0")
	d.ahead.Store(int64(ahead))
	d.open("n0")
	d.waitReady()
}

func (d *clockDesk) asAdmin(c desk.Command) desk.Result {
	return d.do("n0", desk.Request{Actor: admin(), Command: c})
}

func (d *clockDesk) addClosedTicket(id string) uint64 {
	ticket := d.do("n0", desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.AskQuestion{
		ID: id, Department: "reference", Question: "Is the hall warm?", Email: id + "@patron.test",
	}}).Ticket
	d.asAdmin(&desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
	return ticket
}

// afterExpiry runs retention and returns the ticket.
func (d *clockDesk) afterExpiry(number uint64) *desk.Ticket {
	d.t.Helper()
	d.asAdmin(&desk.Expire{})
	ticket, err := desk.Read(d.t.Context(), d.nodes["n0"], admin(), func(r desk.Reader) (*desk.Ticket, error) {
		return r.Ticket(number)
	})
	if err != nil {
		d.t.Fatal(err)
	}
	return ticket
}

func (d *clockDesk) waitInStep() {
	d.t.Helper()
	d.waitUntil("commands are stamped with system time", func() bool {
		return d.asAdmin(&desk.Expire{}).At.Std().Sub(d.systemTime()).Abs() < consensus.MaxSkew
	})
}

func TestDeletionPausesAfterLongJump(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	for name, resume := range map[string]func(*clockDesk){
		"until confirmed": func(d *clockDesk) { d.asAdmin(&desk.ConfirmTime{Time: desk.TimeOf(d.systemTime())}) },
		"for a week, which long weekends do not extend": func(d *clockDesk) {
			d.restartAt(oneYear + 4*day)
			d.restartAt(oneYear + 8*day)
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := startClockDesk(t, 1)
			ticket := d.addClosedTicket("ada")
			d.restartAt(oneYear)
			d.restartAt(oneYear)
			if d.afterExpiry(ticket).Masked() {
				t.Fatal("the ticket was anonymised during the pause")
			}

			resume(d)
			if !d.afterExpiry(ticket).Masked() {
				t.Error("the ticket was kept after the pause")
			}
		})
	}
}

func TestCorrectedClockRewindsRecords(t *testing.T) {
	t.Parallel()
	d := startClockDesk(t, 1)
	before := d.afterExpiry(d.addClosedTicket("ada"))
	d.restartAt(oneYear)
	during := d.addClosedTicket("bea")

	d.restartAt(oneYear / 2) // corrected only in part
	if d.afterExpiry(before.Number).Masked() {
		t.Fatal("a partial correction resumed deletion")
	}

	d.restartAt(0)
	d.waitInStep()
	if got := d.afterExpiry(before.Number).ClosedAt; got != before.ClosedAt {
		t.Errorf("the earlier ticket was closed at %v, want %v", got.Std(), before.ClosedAt.Std())
	}
	if got := d.afterExpiry(during).ClosedAt; got < before.ClosedAt || got > desk.TimeOf(time.Now()) {
		t.Errorf("the later ticket was closed at %v, want between %v and now", got.Std(), before.ClosedAt.Std())
	}
}

func TestClockBehindHistoryNeedsConfirmation(t *testing.T) {
	t.Parallel()
	d := startClockDesk(t, 1)
	ticket := d.afterExpiry(d.addClosedTicket("ada"))
	d.restartAt(-oneYear)
	if got := desk.TimeOf(d.nodes["n0"].Now()); got < ticket.ClosedAt {
		t.Fatalf("desk time went back to %v without confirmation", got.Std())
	}

	d.asAdmin(&desk.ConfirmTime{Time: desk.TimeOf(d.systemTime())})
	d.waitInStep()
	if got := d.afterExpiry(ticket.Number).ClosedAt; got == 0 || got > desk.TimeOf(d.systemTime()) {
		t.Errorf("the ticket was closed at %v, want shortly before %v", got.Std(), d.systemTime())
	}
}

func TestRunningClusterFollowsItsClocks(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := startClockDesk(t, 3)
	for _, ahead := range []time.Duration{8 * time.Hour, 0} {
		d.ahead.Store(int64(ahead))
		d.waitInStep()
		d.addClosedTicket("after" + ahead.String())
	}
	d.waitConverged()
}

func TestFollowerWithWrongClockUsesDeskTime(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	follower := d.other(d.leader())
	d.kill(follower)
	d.tune = func(c *Config) { c.Now = func() time.Time { return time.Now().Add(-8 * time.Hour) } }

	c := d.open(follower)
	d.waitUntil("the follower knows desk time and its own offset", func() bool {
		return time.Since(c.Now()).Abs() < consensus.MaxSkew && c.Members.ClockOffset().Round(time.Hour) == 8*time.Hour
	})
}
