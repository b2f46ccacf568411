// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestCopiedReplyKeepsFileUntilLastPatronIsErased(t *testing.T) {
	const friendAddress = "friend@patron.example"
	s := newTestStore(t)
	mia := s.receiveWithFile(0, miaAddress, "", "thesis", tutorAddress, friendAddress).Ticket
	tutor := s.ingest(tutorAddress, "reference")
	friend := s.ingest(friendAddress, "reference")
	s.do(ana, &desk.MergeTickets{Ticket: tutor, Into: mia})
	s.do(ana, &desk.MergeTickets{Ticket: friend, Into: mia})
	file := s.upload(ana, "handout.pdf", 100)
	s.deliver(s.do(ana, &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: mia, Text: "Here."}, Files: []string{file}}))

	s.erasePersonFully(desk.Person{Email: miaAddress})
	copied := s.ticketNumber(friend).Entries
	s.erasePersonFully(desk.Person{Email: tutorAddress})
	if got := s.attached(friend, copied); len(got) != 1 {
		t.Errorf("got files %q for the last patron, want one", got)
	}

	s.erasePersonFully(desk.Person{Email: friendAddress})
	s.assertKept(false, "handout")
}

func TestCopiedUnsureReplyWaitsForConfirmation(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	mia := s.receiveWithFile(0, miaAddress, "", "thesis", tutorAddress).Ticket
	tutor := s.ingest(tutorAddress, "reference")
	s.do(ana, &desk.MergeTickets{Ticket: tutor, Into: mia})
	entry := s.do(ana, &desk.ReplyTicket{Ticket: mia, Text: "Yes.", State: desk.TicketPending}).Entry
	id := s.do(node, &desk.ComposeMail{Ticket: mia, Entry: entry, MessageID: "<1@desk.test>", Body: []byte("x")}).Mail
	s.advance(time.Hour)
	s.do(node, &desk.ClaimMail{ID: id})
	s.do(node, &desk.MailDataSent{ID: id})
	s.do(node, &desk.MailOutcomeUnknown{ID: id, Why: "connection lost"})

	s.erasePersonFully(desk.Person{Email: miaAddress})
	s.expectOn(desk.TicketOpen, tutor)

	confirm := &desk.ConfirmMailArrived{Ticket: tutor, Entry: s.ticketNumber(tutor).Entries}
	s.do(ana, confirm)
	s.expectOn(desk.TicketPending, tutor)
	s.assertRefused(ana, confirm, desk.Conflict)
}
