// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const seller = "sales@toner.test"

func (s *testStore) postQuestionForm(from, department string) uint64 {
	s.t.Helper()
	s.mail++
	return s.do(desk.Actor{}, &desk.AskQuestion{ID: fmt.Sprint(s.mail), Department: department, Email: from, Question: "Cheap cartridges"}).Ticket
}

func (s *testStore) assertSpam(what string, ticket uint64, want bool) {
	s.t.Helper()
	if got := s.ticketNumber(ticket).Spam; got != want {
		s.t.Errorf("%s: got spam = %t, want %t", what, got, want)
	}
}

func TestSpamTicketTakesNoEmailOfOtherDepartments(t *testing.T) {
	for name, x := range map[string]desk.IngestMail{
		"same Message-ID": {MessageID: "<1@toner.test>"},
		"same text":       {BodyHash: "same"},
		"same thread":     {Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}}},
	} {
		s := newStoreAtLevel(t, desk.Level)
		send := func(department string) uint64 {
			return s.do(node, &desk.IngestMail{
				Group: department, Department: department, DedupeKey: department, From: seller, Subject: "Offer", Text: "May I visit?",
				Kind: desk.MailHuman, Auth: desk.AuthPass, MessageID: x.MessageID, BodyHash: x.BodyHash, Candidates: x.Candidates,
			}).Ticket
		}

		s.do(ana, &desk.MarkSpam{Ticket: send("reference")})
		s.assertSpam(name, send("digital"), false)
	}

	s := newStoreAtLevel(t, desk.Level)
	for range 22 {
		s.ingest(seller, "reference")
	}
	s.do(ana, &desk.MarkSpam{Ticket: s.ingest(seller, "reference")})
	s.assertSpam("during a flood", s.ingest(seller, "digital"), false)
}

func TestBlockedFormSender(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.postQuestionForm(seller, "reference")
	s.do(ana, &desk.MarkTicketRead{Ticket: n})
	s.do(ana, &desk.MarkSpam{Ticket: n})
	before := s.ticketNumber(n).Entries

	s.expireAfterDays(29)
	s.assertSpam("day 29", s.postQuestionForm("Sales@Toner.test", "reference"), true)
	if got := s.ticketNumber(n); got.UnreadFor("ana") != 1 || got.Entries != before+1 {
		t.Errorf("got %d unread and %d new entries, want 1 and 1", got.UnreadFor("ana"), got.Entries-before)
	}
	s.assertSpam("another form", s.postQuestionForm(seller, "digital"), false)
	s.assertSpam("email", s.ingest(seller, "reference"), false)

	s.advance(day)
	n = s.postQuestionForm(seller, "reference")
	s.assertSpam("day 30", n, false)

	s.do(ana, &desk.MarkSpam{Ticket: n})
	s.do(ana, &desk.MarkSpam{Ticket: n, Not: true})
	if got := s.postQuestionForm(seller, "reference"); got == n {
		t.Errorf("after Not spam: got ticket %d again, want a new one", got)
	}
}

func TestFormBlockSparesAnsweredAddresses(t *testing.T) {
	for _, answerFirst := range []bool{true, false} {
		s := newStoreAtLevel(t, desk.Level)
		steps := []desk.Command{
			&desk.MarkSpam{Ticket: s.postQuestionForm("mia@patron.test", "reference")},
			&desk.ReplyTicket{Ticket: s.ingest("mia@patron.test", "reference"), Text: "Yes."},
		}
		if answerFirst {
			slices.Reverse(steps)
		}

		for _, step := range steps {
			s.do(ana, step)
		}
		s.assertSpam(fmt.Sprint("answered first: ", answerFirst), s.postQuestionForm("mia@patron.test", "reference"), false)
	}
}

func TestRetentionDeletesSpamText(t *testing.T) {
	s := newTestStore(t)
	n := s.postQuestionForm(seller, "reference")
	s.do(ana, &desk.MergeTickets{Ticket: s.postQuestionForm(seller, "reference"), Into: n})
	s.do(ana, &desk.MarkSpam{Ticket: n})
	s.do(ana, &desk.SetTicketState{Ticket: s.ingest("mia@patron.test", "reference"), State: desk.TicketClosed, NoAnswer: true})
	s.expireAfterDays(89)
	s.assertWordsStored(true, "cartridges")

	s.expireAfterDays(2)
	s.assertWordsStored(false, "cartridges", seller)
	s.assertWordsStored(true, "How?")
}

func TestSpamExpiresWhileItsSenderContinues(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	first := s.ingest(seller, "reference")
	s.do(ana, &desk.MarkSpam{Ticket: first})
	for range 7 {
		s.expireAfterDays(30)
		s.assertSpam("monthly email", s.ingest(seller, "reference"), true)
	}

	if got := s.ticketNumber(first).Entries; got != 0 {
		t.Errorf("got %d entries after seven months, want 0", got)
	}
}

func TestFormSpamDoesNotStopStaffEmail(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	must(t, s.Connect("ana"))
	var chats []uint64
	for i := range 4 {
		patron := desk.PatronActor(fmt.Sprint("patron-", i))
		chats = append(chats, s.openPatronChat(patron, ""))
		s.do(patron, &desk.LeaveChat{Chat: chats[i]})
	}
	s.advance(time.Hour)

	for i := range 200 {
		s.postQuestionForm(fmt.Sprintf("p%d@patron.test", i/3), "reference")
	}
	if s.ticketNumber(s.postQuestionForm(seller, "reference")).Acked {
		t.Fatal("got an acknowledgement, want the budget used up")
	}

	for _, chat := range chats[:3] {
		s.do(ana, &desk.ContactPatron{Chat: chat, Email: "p0@patron.test"})
	}
	s.assertRefused(ana, &desk.ContactPatron{Chat: chats[3], Email: "p0@patron.test"}, desk.Busy)

	created := s.do(ana, &desk.OpenTicket{Department: "reference", Subject: "Maps", Email: "mia@patron.test"})
	if !s.ticketNumber(created.Ticket).Acked {
		t.Error("got no acknowledgement for a ticket that staff created, want one")
	}
}

func TestAcknowledgeOnlyVerifiedAddresses(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	s.do(byAdmin, s.departmentChange("reference", func(d *desk.Department) { d.NoUnverifiedAck = true }))

	for ticket, want := range map[uint64]bool{
		s.postQuestionForm("a@patron.test", "reference"):          false,
		s.receiveMail("b@patron.test", desk.AuthNone, nil).Ticket: false,
		s.ingest("c@patron.test", "reference"):                    true,
		s.postQuestionForm("d@patron.test", "digital"):            true,
	} {
		if got := s.ticketNumber(ticket); got.Acked != want {
			t.Errorf("%s: got acknowledged = %t, want %t", got.Email, got.Acked, want)
		}
	}
}
