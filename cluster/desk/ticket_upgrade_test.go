// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// TestTicketsKeepTheirStatesInAnUpgrade raises the level of a desk with tickets in all states.
// Closed ones whose patrons wrote last are named once.
func TestTicketsKeepTheirStatesInAnUpgrade(t *testing.T) {
	s := newStoreAtLevel(t, 3)
	closeIt := func(n uint64) { s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed}) }
	bea := "bea@patron.test"
	long := s.ingest(bea, "reference")
	closeIt(long)
	must(t, s.Advance(31*24*time.Hour))
	thanks := s.ingest(bea, "reference")
	answered := s.ingest(bea, "reference")
	pending := s.ingest(bea, "reference")
	open := s.ingest(bea, "reference")
	fresh := s.ingest(bea, "reference")
	elsewhere := s.ingest(bea, "digital")
	s.do(dora, &desk.SetTicketState{Ticket: elsewhere, State: desk.TicketClosed})
	for _, n := range []uint64{answered, pending} {
		s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "So."})
	}
	s.do(ana, &desk.SetTicketState{Ticket: open, State: desk.TicketOpen})
	closeIt(answered)
	closeIt(thanks)
	want := map[uint64]desk.TicketState{
		long:      "closed",
		thanks:    "closed",
		answered:  "closed",
		pending:   "pending",
		open:      "open",
		fresh:     "new",
		elsewhere: "closed",
	}

	must(t, s.Admin(&desk.RaiseLevel{Level: 4}))
	must(t, s.Advance(time.Second))
	s.do(lena, &desk.TagTicket{Ticket: thanks, Tags: []string{"renewals"}})
	s.view(node, func(r desk.Reader) {
		for n, state := range want {
			k, err := r.Ticket(n)
			if err != nil || k.State != state || (k.WaitingSince != 0) != (state == "open" || state == "new") {
				t.Errorf("ticket %d is %s and has waited since %d, %v; it was %s", n, k.State, k.WaitingSince, err, state)
			}
		}
	})
	named := func(want ...uint64) {
		t.Helper()
		s.view(ana, func(r desk.Reader) {
			got := r.Overlooked()
			if diff := cmp.Diff(want, numbers(got)); diff != "" {
				t.Errorf("overlooked tickets mismatch (-want +got):\n%s", diff)
			}
		})
	}
	named(thanks)
	s.do(dora, &desk.DismissOverlooked{}) // hers alone
	named(thanks)
	s.do(ana, &desk.DismissOverlooked{})
	named()
	// What happens next goes by the rule.
	s.do(ana, &desk.UndoReply{Ticket: pending, Entry: 3})
	s.assertRefused(ana, &desk.SetTicketState{Ticket: fresh, State: desk.TicketClosed}, desk.Conflict)
	s.view(ana, func(r desk.Reader) {
		if k, err := r.Ticket(pending); err != nil || k.State != desk.TicketOpen {
			t.Errorf("after the undo it is %s, %v", k.State, err)
		}
	})
}
