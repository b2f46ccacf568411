// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// TestTicketsSortByLongestWait: tagging, reading, claiming and further emails do not change a ticket's
// position.
func TestTicketsSortByLongestWait(t *testing.T) {
	s := newTestStore(t)
	later := func() { must(t, s.Advance(time.Hour)) }
	one := s.ingest("bea@patron.test", "reference")
	later()
	two := s.ingest("col@patron.test", "reference")
	later()
	three := s.ingest("dan@patron.test", "reference")
	later()
	list := func(rule string, f desk.TicketFilter, want ...uint64) {
		t.Helper()
		s.view(ana, func(r desk.Reader) {
			got := r.Tickets(f)
			if diff := cmp.Diff(want, numbers(got)); diff != "" {
				t.Errorf("%s: tickets mismatch (-want +got):\n%s", rule, diff)
			}
		})
	}
	s.do(ana, &desk.TagTicket{Ticket: one, Tags: []string{"renewals"}})
	s.do(ana, &desk.MarkTicketRead{Ticket: one})
	s.do(ana, &desk.AssignTicket{Ticket: one, To: "ana"})
	list("all who wait", desk.TicketFilter{Waiting: true}, one, two, three)
	list("somebody's", desk.TicketFilter{Waiting: true, Assignee: "ana"}, one)
	list("with a tag", desk.TicketFilter{Waiting: true, Tag: "renewals"}, one)
	list("for two hours or longer", desk.TicketFilter{Waiting: true, Until: s.Now().Add(-2 * time.Hour)}, one, two)

	s.do(ana, &desk.ReplyTicket{Ticket: one, Text: "So."})
	later()
	s.do(ana, &desk.ReplyTicket{Ticket: two, Text: "So."})
	s.do(ana, &desk.TagTicket{Ticket: one, Untag: []string{"renewals"}})
	list("who wait", desk.TicketFilter{Waiting: true}, three)
	list("whose turn it is, the last answer first", desk.TicketFilter{State: desk.TicketPending}, two, one)
	s.view(ana, func(r desk.Reader) {
		first := r.TicketPage(desk.TicketFilter{State: desk.TicketPending}, desk.PageRequest{Limit: 1})
		if len(first.Rows) != 1 || first.After == "" {
			t.Fatalf("first page = %+v, want one row and a next page", first)
		}
		next := r.TicketPage(desk.TicketFilter{State: desk.TicketPending}, desk.PageRequest{Limit: 1, From: first.After})
		if diff := cmp.Diff([]uint64{one}, numbers(next.Rows)); diff != "" {
			t.Errorf("the next page\n%s", diff)
		}
	})
}
