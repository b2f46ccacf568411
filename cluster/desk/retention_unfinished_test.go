// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestExpiryContinuesUntilAllTicketTextIsGone(t *testing.T) {
	s := newShift(t)
	for range 60 { // more than one batch
		n := s.do(ana, &desk.OpenTicket{Department: "reference", Text: "Quillwort atlas"}).Ticket
		s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})
	}

	s.expireAfterDays(9 * 365)
	s.assertWordsStored(true, "Quillwort")
	s.expireAfterDays(2 * 365)
	s.assertWordsStored(false, "Quillwort")
}

func TestRetentionKeepsTicketWhileItsChatIsOpen(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	ticket := s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket
	s.do(ana, &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})

	must(t, s.Admin(s.departmentChange("reference", func(d *desk.Department) { d.Retention = 1 })))
	for range 25 * 12 { // the conversation goes on for 25 hours
		s.postChatMessage(mia, chat, "And this one?")
		s.postChatMessage(ana, chat, "On the second floor.")
		s.advance(5 * time.Minute)
	}

	s.expireAfterDays(0)
	if got := s.chatNumber(chat).State; got != desk.Claimed && got != desk.Waiting {
		t.Fatalf("got a %s chat, want it still open", got)
	}
	if s.ticketNumber(ticket).Masked() {
		t.Error("got a masked ticket, want it kept until its chat ends")
	}
}

func TestRetentionKeepsChatWhileItsTicketHasAnUnsentReply(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	ticket := s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket
	s.closeChat(ana, chat)
	result := s.do(ana, &desk.ReplyTicket{Ticket: ticket, Text: "Yes.", State: desk.TicketClosed})

	s.expireAfterDays(100)
	if s.chatNumber(chat).Masked {
		t.Fatal("got a masked chat, want it kept until the reply has left")
	}

	s.deliver(result)
	s.expireAfterDays(100)
	if !s.chatNumber(chat).Masked {
		t.Error("got an unmasked chat, want it masked once the reply has left")
	}
}

func TestRetentionDeletesSubjectOfTicketWithoutMessages(t *testing.T) {
	s := newShift(t)
	n := s.do(ana, &desk.OpenTicket{Department: "reference", Subject: "Quillwort atlas"}).Ticket
	s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})

	s.expireAfterDays(80)
	s.assertWordsStored(true, "Quillwort")
	s.expireAfterDays(20)
	s.assertWordsStored(false, "Quillwort")
}

func TestAbandonedPracticeChatIsPurged(t *testing.T) {
	s := newShift(t)
	chat := s.do(ana, &desk.StartPractice{Name: "Robin", Question: "Quillwort atlas?"}).Chat
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.do(ana, &desk.AskStillThere{Chat: chat})
	s.assertWordsStored(true, "Quillwort")

	s.expireAfterDays(1)
	s.assertWordsStored(false, "Quillwort")
}
