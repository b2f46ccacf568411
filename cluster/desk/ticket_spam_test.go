// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

// TestSpam: marking a ticket as spam takes it off the list and blocks its sender. Undoing that restores
// everything received since. Forged spam does not block an authenticated sender.
func TestSpam(t *testing.T) {
	s := newTestStore(t)
	bea := "bea@patron.test"
	forged := s.receiveMail(bea, desk.AuthNone, nil).Ticket
	thread := s.receiveMail("col@patron.test", desk.AuthPass, nil).Ticket
	s.do(ana, &desk.MarkSpam{Ticket: forged})
	s.expectOn("", thread)
	s.expectOn(desk.ListSpam, forged)
	if again := s.receiveMail("Bea@Patron.test", desk.AuthNone, nil); again.Ticket != forged {
		t.Errorf("the next one is in ticket %d", again.Ticket)
	}
	s.expectOn("", thread)
	genuine := s.receiveMail(bea, desk.AuthPass, nil).Ticket
	s.expectOn("", thread, genuine)
	s.do(ana, &desk.MarkSpam{Ticket: forged, Not: true})
	s.expectOn("", forged, thread, genuine)
	s.view(ana, func(r desk.Reader) {
		if k := must1(r.Ticket(forged)); k.State != desk.TicketNew || k.Unread == 0 {
			t.Errorf("back from spam it is %s, with %d unread", k.State, k.Unread)
		}
	})
	if next := s.receiveMail(bea, desk.AuthNone, nil).Ticket; next == forged {
		t.Error("the sender is still taken for a spammer")
	}

	// A blocked sender's replies in other threads are still accepted.
	other := s.receiveMail("col@patron.test", desk.AuthPass, nil).Ticket
	s.do(ana, &desk.MarkSpam{Ticket: other})
	if result := s.receiveMail("col@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: thread}); result.Ticket != thread {
		t.Errorf("their answer is in ticket %d", result.Ticket)
	}
	// A reply by staff unblocks the sender.
	s.do(ana, &desk.ReplyTicket{Ticket: other, Text: "Sorry, we took you for a robot."})
	s.expectOn(desk.ListSpam)
	if next := s.receiveMail("col@patron.test", desk.AuthPass, nil).Ticket; next == other {
		t.Error("somebody who was answered is still taken for a spammer")
	}
}

// TestSpamExemptions: the ticket is marked as spam, but its sender is not blocked if they are staff or
// only forwarded the email.
func TestSpamExemptions(t *testing.T) {
	s := newTestStore(t)
	staff := ""
	s.view(node, func(r desk.Reader) { staff = must1(r.StaffMember("ana")).Email })

	for i, x := range []desk.IngestMail{{From: staff}, {From: "director@university.test", PassedOn: true}} {
		send := func() uint64 {
			s.mail++
			x.Group, x.Department, x.DedupeKey, x.Text, x.Kind, x.Auth = "help", "reference", fmt.Sprint(s.mail), fmt.Sprint("Win ", s.mail), desk.MailHuman, desk.AuthPass
			return s.do(node, &x).Ticket
		}

		n := send()
		s.do(ana, &desk.MarkSpam{Ticket: n})
		s.view(ana, func(r desk.Reader) {
			if k := must1(r.Ticket(n)); !k.Spam || r.SpamSender(k) != "" {
				t.Errorf("%d: spam: %v, remembered: %s", i, k.Spam, r.SpamSender(k))
			}
		})

		if next := send(); next == n {
			t.Errorf("%d: what they write next is taken for spam", i)
		}
	}
}
