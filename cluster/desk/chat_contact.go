// SPDX-License-Identifier: Apache-2.0

package desk

// RequestContact makes the widget ask the patron for an email address. The request lasts for
// TimeoutAddress, even if the chat ends. The answer arrives as SetContact.
type RequestContact struct{ Chat uint64 }

func (x *RequestContact) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	switch {
	case s.env.Actor.Kind == PatronKind:
		return Result{}, refuse(NotAllowed)
	case chat.Masked:
		return Result{}, chat.refuseOver()
	}

	s.askContact(chat)
	return s.emitChat(chat, true, Event{Kind: ContactWanted, Staff: s.staffActor()}), nil
}

// askContact records that the widget should ask for an email address.
func (s *state) askContact(chat *Chat) {
	chat.ContactUntil = s.now.Add(s.timeout(TimeoutAddress))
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

// ReplyAddress is where replies to a chat's patron are emailed.
type ReplyAddress struct {
	Email    string // "" = none, or it was set on a ticket that the actor may not read
	Ticket   uint64 // the chat's ticket, if its address differs from the chat's
	Proposed bool   // the chat's address is a proposal for Ticket
	Removed  bool   // Ticket has no address, because staff removed it

	SetOnTicket bool // the address did not come from the chat

	StopsChatReplies bool // the chat's unseen replies are not emailed while the proposal waits
}

// ReplyAddress returns the address of a chat's ticket, or else the chat's own. Only staff with access
// to the chat, and nodes, are told of a difference.
func (r Reader) ReplyAddress(chat *Chat) ReplyAddress {
	t := ticketOf(r.src, chat.Number)
	removed := t != nil && chat.Email != "" && lostAddress(r.src, t)
	differs := t != nil && (t.Email != "" || removed) && !chat.Masked && !sameAddress(t.Email, chat.Email)
	if !differs || (r.who.Kind != StaffKind && r.who.Kind != NodeKind) || !r.CanInChat(chat, ReadChat) {
		return ReplyAddress{Email: chat.Email}
	}

	address := ReplyAddress{Ticket: t.Number, Removed: removed, Proposed: proposedAddress(r.src, t) != ""}
	address.StopsChatReplies = stopsChatReplies(r.src, chat)
	address.SetOnTicket = lastEntryAbout(r.src, t, RequesterChanged) != 0
	if _, err := r.TicketOf(chat.Number); err == nil || !address.SetOnTicket {
		address.Email = t.Email
	}
	return address
}
