// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// receiveMail ingests a patron's email.
func (s *testStore) receiveMail(from string, auth desk.AuthState, cc []string, about ...desk.MailCandidate) desk.Result {
	s.t.Helper()
	s.mail++
	return s.do(node, &desk.IngestMail{
		Group:      "help",
		Department: "reference",
		DedupeKey:  fmt.Sprint(s.mail),
		MessageID:  fmt.Sprintf("<%d@patron.test>", s.mail),
		From:       from,
		Cc:         cc,
		Subject:    "Renewals",
		Text:       fmt.Sprint("Question ", s.mail),
		BodyHash:   fmt.Sprint(s.mail),
		Kind:       desk.MailHuman,
		Auth:       auth,
		Candidates: about,
	})
}

// people lists a ticket's correspondents. "+" marks default recipients, and "?" those waiting for a
// reply.
func (s *testStore) people(ticket uint64) (out []string) {
	s.t.Helper()
	s.view(ana, func(r desk.Reader) {
		for _, c := range r.Correspondents(must1(r.Ticket(ticket))) {
			word := c.Email
			if c.Ticked {
				word = "+" + word
			}
			if c.Since != 0 {
				word += "?"
			}
			out = append(out, word)
		}
	})

	return out
}

func (s *testStore) expectPeople(ticket uint64, want ...string) {
	s.t.Helper()
	if diff := cmp.Diff(want, s.people(ticket)); diff != "" {
		s.t.Errorf("in ticket %d (-want +got):\n%s", ticket, diff)
	}
}

// TestCcParticipants: an email's recipients become participants, selected by default if its sender was
// authenticated. Their emails join the ticket even before the first reply. Each participant who has
// written waits until they get a reply.
func TestCcParticipants(t *testing.T) {
	s := newTestStore(t)
	bea := "bea@patron.test"
	col := "col@patron.test"
	eve := "eve@patron.test"
	first := desk.MailCandidate{Kind: desk.ByForeignID, MessageID: "<1@patron.test>"}
	n := s.receiveMail(bea, desk.AuthPass, []string{col}).Ticket
	s.expectPeople(n, "+"+bea+"?", "+"+col)
	if result := s.receiveMail(col, desk.AuthPass, nil, first); result.Ticket != n || result.Value != "entry" {
		t.Errorf("the answer to all became %+v", result)
	}
	s.expectPeople(n, "+"+bea+"?", "+"+col+"?")
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "For you alone.", To: []string{bea}})
	s.expectPeople(n, "+"+bea, col+"?")
	s.assertRefused(ana, &desk.ReplyTicket{Ticket: n, Text: "So.", To: []string{eve}}, desk.Invalid)
	s.view(ana, func(r desk.Reader) {
		if k := must1(r.Ticket(n)); k.State != desk.TicketOpen {
			t.Errorf("the ticket is %s while col waits", k.State)
		}
	})

	// An unauthenticated sender added eve: her email is accepted, but she gets no reply unless staff
	// select her.
	forged := s.receiveMail(bea, desk.AuthNone, []string{eve})
	s.expectPeople(forged.Ticket, "+"+bea+"?", eve)
	result := s.receiveMail(eve, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByForeignID, MessageID: fmt.Sprintf("<%d@patron.test>", s.mail)})
	if result.Ticket != forged.Ticket {
		t.Errorf("eve is in ticket %d", result.Ticket)
	}
	e := s.do(ana, &desk.ReplyTicket{Ticket: forged.Ticket, Text: "So."})
	s.view(ana, func(r desk.Reader) {
		if to := must1(r.Entry(e.Ticket, e.Entry)).Recipients; !slices.Equal(to, []string{bea}) {
			t.Errorf("the answer goes to %v", to)
		}
	})
	s.expectPeople(forged.Ticket, "+"+bea, eve+"?")
}

// TestMergedPatronsAreAnsweredApart follows two patrons with the same question from the merge of their
// tickets to the unmerge.
func TestMergedPatronsAreAnsweredApart(t *testing.T) {
	s := newTestStore(t)
	bea := "bea@patron.test"
	col := "col@patron.test"
	one := s.receiveMail(bea, desk.AuthPass, nil).Ticket
	two := s.receiveMail(col, desk.AuthPass, nil).Ticket
	s.do(ana, &desk.MergeTickets{Ticket: one, Into: two})
	s.expectPeople(two, "+"+col+"?", "+"+bea+"?")

	mails := func() map[uint64][]string { // the answers' recipients by ticket
		got := map[uint64][]string{}
		s.view(ana, func(r desk.Reader) {
			for _, n := range []uint64{one, two} {
				for _, e := range must1(r.Entries(n, 0, 0)) {
					if e.Purpose == desk.MailAnswer && e.Mail == desk.OutToCompose {
						got[n] = append(got[n], e.Recipients...)
					}
				}
			}
		})

		return got
	}
	answer := s.do(ana, &desk.ReplyTicket{Ticket: two, Text: "From anywhere."})
	if diff := cmp.Diff(map[uint64][]string{one: {bea}, two: {col}}, mails()); diff != "" {
		t.Errorf("the answer (-want +got):\n%s", diff)
	}
	s.do(ana, &desk.UndoReply{Ticket: answer.Ticket, Entry: answer.Entry})
	if got := mails(); len(got) != 0 {
		t.Errorf("after the undo: %v", got)
	}
	s.expectPeople(two, "+"+col+"?", "+"+bea+"?")
	s.do(ana, &desk.ReplyTicket{Ticket: two, Text: "From anywhere."})

	// What one of them asks then is answered to them alone.
	result := s.receiveMail(bea, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: one})
	if result.Ticket != one || result.Value != "entry" {
		t.Errorf("the reply to the merged number became %+v", result)
	}
	s.expectPeople(two, col, "+"+bea+"?")
	s.view(ana, func(r desk.Reader) {
		k := must1(r.Ticket(one))
		if k.Number != two || k.State != desk.TicketOpen || k.Unread != 1 {
			t.Errorf("it goes on in %d, %s, with %d unread", k.Number, k.State, k.Unread)
		}
	})
	s.do(ana, &desk.UnmergeTicket{Ticket: one})
	s.expectPeople(one, "+"+bea+"?")
	s.expectPeople(two, "+"+col)
	s.view(ana, func(r desk.Reader) {
		for n, want := range map[uint64]desk.TicketState{one: desk.TicketOpen, two: desk.TicketPending} {
			if k := must1(r.Ticket(n)); k.Number != n || k.State != want {
				t.Errorf("ticket %d is %d, %s; want %s", n, k.Number, k.State, want)
			}
		}
	})
}

func TestCcLimitIsReported(t *testing.T) {
	var cc []string
	for i := range desk.MaxCc + 1 {
		cc = append(cc, fmt.Sprintf("pupil%d@patron.test", i))
	}
	want := []string{desk.ProblemRecipients}

	mail := desk.IngestMail{Cc: cc}
	mail.Sanitize()
	if !slices.Equal(mail.Problems, want) {
		t.Errorf("one email: got problems %q, want %q", mail.Problems, want)
	}

	s := newShift(t)
	n := s.receiveMail(miaAddress, desk.AuthPass, cc[1:]).Ticket
	second := s.receiveMail(cc[1], desk.AuthPass, cc[:1], desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	s.view(ana, func(r desk.Reader) {
		for entry, want := range map[uint64][]string{1: nil, second.Entry: want} {
			if got := must1(r.Entry(n, entry)).Problems; !slices.Equal(got, want) {
				t.Errorf("entry %d: got problems %q, want %q", entry, got, want)
			}
		}
	})

	s.assertRefused(ana, &desk.SetTicketRequester{Ticket: n, AddCc: cc[:1]}, desk.Busy)
	s.do(ana, &desk.SetTicketRequester{Ticket: n, AddCc: cc[:1], RemoveCc: cc[1:2]})
}

func TestTicketFromMailingListHasNoDefaultRecipients(t *testing.T) {
	const list = "faculty@patron.test"
	ticket := desk.Ticket{
		Email:  list,
		Cc:     []string{"col@patron.test"},
		Others: []desk.OtherAddress{{Email: list, Kind: desk.AddressGroup}},
	}
	if got := ticket.Ticked(); len(got) != 0 {
		t.Errorf("got default recipients %q, want none", got)
	}
}

func TestMergedTicketDefaultsToPatronAnsweredLast(t *testing.T) {
	s := newTestStore(t)
	first := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
	second := s.receiveMail("col@patron.test", desk.AuthPass, nil).Ticket
	s.deliver(s.queueReply(first))
	s.deliver(s.queueReply(second))

	s.do(ana, &desk.MergeTickets{Ticket: second, Into: first})
	s.expectPeople(first, "bea@patron.test", "+col@patron.test")
}
