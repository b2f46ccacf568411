// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// TestSplitTicket: the wait for a split-off message moves to the new ticket and keeps its start time. Its
// author waits in the old ticket only for their other messages.
func TestSplitTicket(t *testing.T) {
	bea := "bea@patron.test"
	for name, answered := range map[string]bool{"the old question was answered": true, "it wasn't": false} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			first := s.Now()
			n := s.receiveMail(bea, desk.AuthPass, nil).Ticket
			s.assertRefused(ana, &desk.SplitTicket{Ticket: n, Entry: 1}, desk.Conflict) // it is one already
			if answered {
				s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Here it is.", State: desk.TicketClosed})
			}

			must(t, s.Advance(time.Hour))
			wrote := s.Now()
			e := s.do(node, &desk.IngestMail{
				Group:      "help",
				Department: "reference",
				DedupeKey:  "card",
				MessageID:  "<card@patron.test>",
				From:       bea,
				Subject:    "Lost card",
				NewSubject: true,
				Text:       "Please block it!",
				Kind:       desk.MailHuman,
				Auth:       desk.AuthPass,
				Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
			}).Entry

			must(t, s.Advance(time.Hour))
			s.assertRefused(dora, &desk.SplitTicket{Ticket: n, Entry: e}, desk.NotFound)
			own := s.do(ana, &desk.SplitTicket{Ticket: n, Entry: e}).Ticket
			if again := s.do(ana, &desk.SplitTicket{Ticket: n, Entry: e}).Ticket; again != own {
				t.Errorf("a second press leads to ticket %d", again)
			}

			s.view(ana, func(r desk.Reader) {
				k := must1(r.Ticket(own))
				old := must1(r.Ticket(n))
				if k.Subject != "Lost card" || k.State != desk.TicketNew || k.WaitingSince != wrote || must1(r.Entry(own, 1)).Text != "Please block it!" {
					t.Errorf("the new ticket is %+v", k)
				}
				if (answered && old.State != desk.TicketClosed) || (!answered && old.WaitingSince != first) || must1(r.Entry(n, e)).Text != "" {
					t.Errorf("the old ticket is %+v", old)
				}
			})

			s.expectPeople(own, "+"+bea+"?")
			more := s.receiveMail(bea, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByForeignID, MessageID: "<card@patron.test>"})
			if more.Ticket != own {
				t.Errorf("what she adds to it is in ticket %d", more.Ticket)
			}
		})
	}
}

// TestSplitHeldEmailOfNonParticipant: the sender of an email that was held in another patron's ticket
// gets their own ticket, and learns nothing of the other.
func TestSplitHeldEmailOfNonParticipant(t *testing.T) {
	s := newTestStore(t)
	n := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Yes."})
	held := s.receiveMail("col@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	own := s.do(ana, &desk.SplitTicket{Ticket: n, Entry: held.Entry}).Ticket
	s.expectPeople(own, "+col@patron.test?")
	s.expectPeople(n, "+bea@patron.test")
	s.expectOn(desk.TicketPending, n)
}
