// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

// addressGenerators turn chats into tickets, and change their addresses from both sides.
func (s *simulation) addressGenerators() []generator {
	return []generator{
		action(3, s.openChatTicket),
		{4, byPatron, func() desk.Command { return &desk.SetContact{Chat: s.ticketedChat(), Email: s.email()} }},
		{2, byStaff, func() desk.Command { return &desk.SetContact{Chat: s.ticketedChat(), Email: s.email()} }},
		{1, byStaff, func() desk.Command { return &desk.OpenTicket{Chat: s.ticketedChat(), Email: s.email()} }},
		{1, byStaff, func() desk.Command { return &desk.SetTicketRequester{Ticket: s.ticket(), Email: s.email()} }},
		{2, byPatron, func() desk.Command { return &desk.SetTranscriptAddress{Chat: s.ticketedChat(), Email: s.email()} }},
		{1, byStaff, func() desk.Command { return &desk.SetContact{Chat: s.ticketedChat(), RemoveEmail: true} }},
		{1, byStaff, func() desk.Command { return &desk.OpenTicket{Chat: s.chat(), RemoveEmail: true} }},
		{1, byStaff, func() desk.Command { return &desk.SetTicketRequester{Ticket: s.ticket(), RemoveEmail: true} }},
		{3, byStaff, s.acceptProposal},
		{3, byStaff, s.replyWithCc},
		{2, byStaff, s.removeCc},
	}
}

// openChatTicket has an operator or a trainee create the ticket of a new chat.
func (s *simulation) openChatTicket() {
	open := &desk.OpenChat{ID: s.newID(), Department: departments[0], Question: s.question(), Email: s.email(), Node: s.node()}
	opened, refusal := s.do(s.actor(byPatron), open)
	if refusal != nil {
		return
	}

	s.account = oneOf(s, "ana", "tom")
	s.do(s.actor(byStaff), &desk.ClaimChat{Chat: opened.Chat})
	s.do(s.actor(byStaff), &desk.OpenTicket{Chat: opened.Chat})
}

// ticketedChat picks a chat that has a ticket. Its patron or owner becomes the actor.
func (s *simulation) ticketedChat() uint64 {
	return s.chatAs(func(c *desk.Chat) string {
		if s.ticketOfChat(c.Number).Number == 0 {
			return ""
		}
		return lastOwner(c)
	})
}

func (s *simulation) acceptProposal() desk.Command {
	t := pick(s, func(t *desk.Ticket) bool { return len(s.reader().AddressProposals(t)) > 0 })
	proposals := s.reader().AddressProposals(&t)
	if len(proposals) == 0 {
		return nil
	}

	p := oneOf(s, proposals...)
	accept := &desk.SetTicketRequester{Ticket: p.Ticket, Email: p.Email, Accept: true}
	for _, e := range p.Replies {
		accept.Resend = append(accept.Resend, e.N)
	}
	return accept
}

// replyWithCc answers a chat's ticket, so that later corrections meet emails with several recipients.
func (s *simulation) replyWithCc() desk.Command {
	t := pick(s, func(t *desk.Ticket) bool { return t.Chat != 0 })
	return &desk.ReplyTicket{Ticket: t.Number, Text: s.text(), State: desk.TicketPending, Cc: append(s.emails(), s.email())}
}

func (s *simulation) removeCc() desk.Command {
	t := pick(s, func(t *desk.Ticket) bool { return len(t.Cc) > 0 })
	if len(t.Cc) == 0 {
		return nil
	}
	return &desk.SetTicketRequester{Ticket: t.Number, RemoveCc: []string{oneOf(s, t.Cc...)}}
}
