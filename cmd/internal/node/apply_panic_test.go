// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	_ "unsafe" // for go:linkname

	"github.com/emersion/go-smtp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

//go:linkname testHookApplied refdesk/cluster/desk.testHookApplied
var testHookApplied atomic.Pointer[func(desk.Tx, desk.Command)]

// newBuggyDesk returns a desk on which matching commands panic after their writes. The test must
// not be parallel.
func newBuggyDesk(t *testing.T, matches func(desk.Command) bool) *agingDesk {
	testHookApplied.Store(new(func(_ desk.Tx, c desk.Command) {
		if matches(c) {
			panic("planted")
		}
	}))
	t.Cleanup(func() { testHookApplied.Store(nil) })

	d := newAgingDesk(t)
	d.setUpLibrary()
	return d
}

// emailQuestions sends an email with each subject over SMTP, and returns their tickets.
func (d *agingDesk) emailQuestions(subjects ...string) []*desk.Ticket {
	d.t.Helper()
	client, err := smtp.Dial(d.cfg.Mail.Listen)
	d.must(err)
	defer client.Close()

	for _, subject := range subjects {
		message := fmt.Sprintf("From: ada@patron.test\nSubject: %s\n\nA question about %[1]s\n", subject)
		d.must(client.SendMail("ada@patron.test", []string{department + "@desk.test"}, strings.NewReader(message)))
	}

	tickets := recordsOf[desk.Ticket](d)
	if len(tickets) != len(subjects) {
		d.t.Fatalf("got %d tickets, want %d", len(tickets), len(subjects))
	}
	return tickets
}

func TestTimerThatPanicsBlocksNoOther(t *testing.T) {
	d := newBuggyDesk(t, func(c desk.Command) bool {
		x, ok := c.(*desk.FireTimer)
		return ok && x.Timer.Kind == desk.TimerSnooze && x.Timer.Name == "1"
	})
	for _, ticket := range d.emailQuestions("maps", "loans") {
		d.as("admin", &desk.SnoozeTicket{Ticket: ticket.Number, Until: d.now().Add(time.Hour)})
	}

	d.stop()
	d.ahead = 2 * time.Hour
	d.start()

	testenv.Eventually(t, "the second snooze ends", func() bool { return recordsOf[desk.Ticket](d)[1].SnoozedUntil == 0 })
	d.waitInStatus("Fire panicked")
	d.waitInStatus("timer postponed")
	if recordsOf[desk.Ticket](d)[0].SnoozedUntil == 0 {
		t.Error("the first snooze has ended, want it rolled back")
	}
}

func TestEmailThatPanicsIsKept(t *testing.T) {
	d := newBuggyDesk(t, func(c desk.Command) bool {
		x, ok := c.(*desk.IngestMail)
		return ok && x.Subject == "maps"
	})
	d.emailQuestions("maps", "loans")

	d.assertShows(d.staffPage("/tickets", nil), `href="/tickets/1`, "loans")
	d.assertShows(d.staffPage("/tickets/1", nil), "The original has all of it")
	d.assertShows(d.staffPage("/tickets/1/entries/1/original", nil), "A question about maps")
	d.waitInStatus("IngestMail panicked")
	d.assertConsistent()
}
