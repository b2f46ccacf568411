// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const lookingIntoIt = "Dear Mia, we are looking into this and will write again soon."

// newPromisedTicket creates a pending ticket whose only reply is a holding reply.
func (s *testStore) newPromisedTicket() uint64 {
	s.t.Helper()
	s.do(ana, &desk.SetSavedReply{SavedReply: desk.SavedReply{
		Owner: "ana", Name: "looking", Text: "Dear {name|reader}, we are looking into this and will write again soon.", Holding: true,
	}})

	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.deliver(s.do(ana, &desk.ReplyTicket{Ticket: n, Text: lookingIntoIt}))
	return n
}

// assertAsks checks whether a ticket is listed as asking if it was answered.
func (s *testStore) assertAsks(n uint64, want bool) {
	s.t.Helper()
	owner := s.ticketNumber(n).Assignee
	s.view(byAdmin, func(r desk.Reader) {
		rows := r.Tickets(desk.TicketFilter{Waiting: true, Checks: true, Assignee: owner, Unassigned: owner == ""})
		if got := len(rows) == 1 && rows[0].Number == n && rows[0].State == desk.TicketPending; got != want {
			s.t.Errorf("ticket %d asks = %v, want %v", n, got, want)
		}
	})
}

func TestWhichTicketsAskBeforeClosing(t *testing.T) {
	for name, tc := range map[string]struct {
		then func(s *testStore, n uint64)
		asks bool
	}{
		"holding reply":       {func(*testStore, uint64) {}, true},
		"unassigned":          {func(s *testStore, n uint64) { s.do(ana, &desk.AssignTicket{Ticket: n}) }, true},
		"saved reply deleted": {func(s *testStore, _ uint64) { s.do(ana, &desk.DeleteSavedReply{Owner: "ana", Name: "looking"}) }, true},
		"answered since":      {func(s *testStore, n uint64) { s.deliver(s.queueReply(n)) }, false},
		"answer undone":       {func(s *testStore, n uint64) { s.do(ana, &desk.UndoReply{Ticket: n, Entry: s.queueReply(n).Entry}) }, true},
		"answered forward": {func(s *testStore, n uint64) {
			forward := s.forwardAll(n)
			s.deliver(forward)
			s.receiveMail(serviceDesk, desk.AuthPass, nil, tokenOfTicket(forward.Ticket))
			s.deliver(s.queueReply(n))
		}, true},
		"merged into a closed ticket": {func(s *testStore, n uint64) {
			other := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
			s.deliver(s.do(ana, &desk.ReplyTicket{Ticket: other, Text: "Yes.", State: desk.TicketClosed}))
			s.do(ana, &desk.MergeTickets{Ticket: n, Into: other})
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			n := s.newPromisedTicket()
			tc.then(s, n)
			s.view(ana, func(r desk.Reader) { n = must1(r.Ticket(n)).Number })
			due := s.Now().Add(14 * 24 * time.Hour)

			s.expireAfterDays(13)
			s.assertAsks(n, false)
			s.expireAfterDays(20) // downtime does not shorten the time to respond
			s.assertAsks(n, tc.asks)
			s.expireAfterDays(13)
			s.assertAsks(n, tc.asks)

			s.expireAfterDays(1)
			if got := s.ticketNumber(n); got.State != desk.TicketClosed || got.ClosedAt != due {
				t.Errorf("got status %s as of %v, want closed as of %v", got.State, got.ClosedAt, due)
			}
		})
	}
}

func TestAnswerCheckIsCoveredAndResumed(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.newPromisedTicket()
	s.do(ana, &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: s.Now().Add(desk.MaxOutOfOffice)}})
	s.expireAfterDays(14)
	s.do(ana, &desk.AddNote{Ticket: n, Text: "I am away."})
	s.assertAsks(n, true)
	if got := s.ticketNumber(n); got.Assignee != "" || got.KeptFor != "ana" {
		t.Errorf("got assignee %q, kept for %q, want the department to cover for ana", got.Assignee, got.KeptFor)
	}

	sent := s.queueReply(n)
	s.assertAsks(n, false)
	s.do(ana, &desk.UndoReply{Ticket: n, Entry: sent.Entry})
	s.assertAsks(n, true)

	s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketOpen})
	s.expireAfterDays(60)
	s.expectOn(desk.TicketOpen, n)
}

func TestContainsHoldingReply(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	ticket := s.ticketNumber(s.newPromisedTicket())
	s.do(ana, &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "looking.zh", Text: "我们正在查询"}})
	s.do(ana, &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "looking-glass", Text: "It is on the first floor."}})

	for text, want := range map[string]bool{
		lookingIntoIt + "\n\nAna": true,
		"We are **looking** into this with Estates and will write again soon": true,
		"您好我们正在查询此书":                                                          true,
		"It is on the first floor.":                                           false,
		"Dear Mia, I will get back to you.":                                   false,
		"":                                                                    false,
	} {
		s.view(ana, func(r desk.Reader) {
			if got := r.ContainsHoldingReply(ticket, text); got != want {
				t.Errorf("ContainsHoldingReply(%q) = %v, want %v", text, got, want)
			}
		})
	}
}
