// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestTicketRedactionReachesCopies(t *testing.T) {
	const secret = "PIN swordfish"
	for name, c := range map[string]struct {
		redact     desk.RedactTicket
		gone, kept []string
	}{
		"word":       {desk.RedactTicket{Word: "SwordFish"}, []string{"swordfish", markerHash("later")}, []string{savedHash(secret)}},
		"message":    {desk.RedactTicket{Entry: 1}, []string{"swordfish", savedHash(secret)}, []string{savedHash("later")}},
		"attachment": {desk.RedactTicket{Entry: 1, File: 1}, []string{"swordfish.pdf", savedHash(secret)}, []string{secret}},
		"original":   {desk.RedactTicket{Entry: 1, Original: true}, nil, []string{savedHash(secret), markerHash("later")}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			ticket := s.receiveWithFile(0, miaAddress, "", secret).Ticket
			s.do(ana, &desk.SetTicketSubject{Ticket: ticket, Subject: secret})
			s.receiveWithFile(ticket, miaAddress, "", "later")
			sent := s.forwardAll(ticket)
			s.do(node, &desk.ComposeMail{Ticket: sent.Ticket, Entry: sent.Entry, MessageID: "<1@desk.test>", Body: []byte(secret + ".pdf")})
			s.do(ana, &desk.ProposeFAQ{Number: ticket, Question: secret, Answer: "No"})
			s.do(ana, &desk.AddDraftLine{Ticket: ticket, Text: "> " + secret + "\nChange it"})
			s.do(ana, &desk.SendDraft{Ticket: ticket})
			s.do(ana, &desk.AddDraftLine{Ticket: ticket, Text: secret})

			c.redact.Ticket = ticket
			s.do(ana, &c.redact)
			s.saveAttachments()

			s.assertKept(false, append(c.gone, markerHash(secret))...)
			s.assertKept(true, append(c.kept, "Change it", "later.pdf")...)
			s.deliver(sent)
		})
	}
}

func TestTicketRedactionReachesItsChat(t *testing.T) {
	s := newShift(t)
	chat := s.claimNewChat(miaAddress)
	s.postChatMessage(ana, chat, "Your password is swordfish.")
	ticket := s.ticketNumber(s.do(ana, &desk.OpenTicket{Chat: chat}).Ticket)
	s.forwardAll(ticket.Number)

	s.do(ana, &desk.RedactTicket{Ticket: ticket.Number, Word: "swordfish"})
	s.do(ana, &desk.RedactTicket{Ticket: ticket.Number, Entry: 1})

	s.assertKept(false, "swordfish", ticket.Subject)
	s.assertRefused(ana, &desk.RedactTicket{Ticket: ticket.Number, Word: "swordfish"}, desk.NotFound)
}

func TestTicketRedactionReachesForwardDraft(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	ticket := s.receiveWithFile(0, miaAddress, "", "swordfish").Ticket
	copied := &desk.AddFile{File: markerHash("id"), Hash: markerHash("copy"), Name: "swordfish.pdf", Size: 9}
	s.do(ana, copied)
	form := desk.ForwardDraft{Text: "Try swordfish", Files: []string{copied.File}}
	form.Version = s.do(ana, &desk.SaveForwardDraft{Ticket: ticket, Draft: form}).Seq

	s.do(ana, &desk.RedactTicket{Ticket: ticket, Entry: 1, File: 1})
	s.do(ana, &desk.RedactTicket{Ticket: ticket, Word: "swordfish"})

	s.assertKept(false, "swordfish", copied.Hash)
	s.assertRefused(ana, &desk.SaveForwardDraft{Ticket: ticket, Draft: form}, desk.Conflict)
}
