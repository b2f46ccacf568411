// SPDX-License-Identifier: Apache-2.0

package desk

// RequestContact makes the widget ask the patron for an email address. The request lasts for
// ClockAddress, even if the chat ends. The answer arrives as SetContact.
type RequestContact struct{ Chat uint64 }

func (*RequestContact) loggedAs() string { return "WantContact" }

func (x *RequestContact) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}

	switch {
	case s.env.Actor.Kind == PatronKind:
		return Reply{}, refuse(NotAllowed)
	case chat.Masked:
		return Reply{}, chat.refuseOver()
	}

	s.askContact(chat)
	return s.emitChat(chat, true, Event{Kind: ContactWanted, Staff: s.staffActor()}), nil
}

// askContact records that the widget should ask for an email address.
func (s *state) askContact(chat *Chat) {
	chat.ContactUntil = s.now.Add(s.timeout(ClockAddress))
	put(s, chat)
}

// TicketAddress is the email address that a chat shares with the ticket promised to its patron.
type TicketAddress struct {
	Email       string
	Elsewhere   bool // another chat or ticket has it too
	Correctable bool // it can be changed through the chat, though staff may have to approve
}

// TicketAddressOf returns the zero value if there is no such address. Only nodes may read it.
func (r Reader) TicketAddressOf(number uint64) TicketAddress {
	chat := load[Chat](r.src, chatKey(number))
	t := ticketOf(r.src, number)
	if r.who.Kind != NodeKind || chat == nil || t == nil || !t.promised() || !SameAddress(t.Email, chat.Email) {
		return TicketAddress{}
	}

	withAddress := Range{Index: byEmail, Prefix: string(key("").word(lower(t.Email))), Limit: 2}
	return TicketAddress{
		Email:       t.Email,
		Elsewhere:   len(scan[Chat](r.src, withAddress)) > 1 || len(scan[Ticket](r.src, withAddress)) > 1,
		Correctable: chatControls(r.src, t, chat.Email),
	}
}
