// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Removing a patron's address reaches as far as correcting it (ticket_requester.go), but resends nothing.
// The chat remembers which addresses staff have removed or replaced, as hashes, so that they are not
// offered again.

// AddressRemoved is the Value of the ContactChanged event after staff have removed a chat's address.
const AddressRemoved = "removed"

// EmailRemoved reports whether staff have removed the chat's address, and it has no new one.
func (c *Chat) EmailRemoved() bool { return c.Email == "" && len(c.RetiredEmails) > 0 }

func (c *Chat) hasRetired(address string) bool {
	return slices.Contains(c.RetiredEmails, addressID("retired", c, address))
}

// lostAddress reports whether staff have removed a ticket's address, and it has no new one.
func lostAddress(src ReadTx, t *Ticket) bool {
	if t.Address() != "" || t.Masked() {
		return false
	}
	return slices.ContainsFunc(scan[TicketEntry](src, Range{Prefix: string(t.key())}), (*TicketEntry).RemovesAddress)
}

// retireEmail records that the actor replaces an address, if they are staff. Either address may be "". The
// caller stores the chat.
func (s *state) retireEmail(chat *Chat, old, replacement string) {
	if s.staffActor() == "" || old == "" || chat.Masked {
		return
	}

	chat.RetiredEmails = withoutString(chat.RetiredEmails, addressID("retired", chat, replacement))
	rememberNames(&chat.RetiredEmails, "", addressID("retired", chat, old))
}

// removeEmail removes the address of a chat and, if the chat controls it, of its ticket. It stores the chat.
func (s *state) removeEmail(chat *Chat) Result {
	previous := chat.Email
	t := s.ownTicket(chat)
	if t != nil && t.Email == "" {
		t = nil
	}
	if previous == "" && t == nil {
		return Result{Chat: chat.Number}
	}

	if t != nil {
		s.retireEmail(chat, t.Email, "") // the chat's pages showed this one
	}
	result := s.clearChatEmail(chat)

	switch {
	case t == nil:
		return result
	case s.mayRedirect(t, chat, previous):
		s.redirectTicket(t, chat)
		s.deselectAllCc(t)
	default:
		s.addSystemEntry(t, RequesterRemovedInChat, "", chat.Number)
		s.stopEmailsToResend(t, addressChangedReason)
		s.openForProposal(t)
	}

	result.Seq = s.meta.Seq
	result.Ticket = t.Number
	return result
}

// deselectAllCc moves a ticket's Cc recipients to Listed after its requester's address was removed. A
// ticket without a requester has no Cc, but staff must still be able to select and answer them.
func (s *state) deselectAllCc(t *Ticket) {
	for _, part := range s.withOwnMerged(t) { // the patron's merged tickets have lost the address too
		cc := part.Cc
		part.Cc = nil
		part.addListed(cc)
		put(s, part)
	}
}

// clearChatEmail removes a chat's own address, and stores the chat. If messages were about to be emailed,
// the patron waits for them.
func (s *state) clearChatEmail(chat *Chat) Result {
	s.setChatEmail(chat, "")
	if hasTimer(s.tx, TimerAnswer, chat.Number) {
		s.stopTimers(chat.Number, TimerAnswer)
		s.markOutOfReach(chat)
		s.markWaitMoved(chat)
	}

	put(s, chat)
	return s.emitChat(chat, false, Event{Kind: ContactChanged, Staff: s.staffActor(), Value: AddressRemoved})
}

// followTicketAddress updates a ticket's chat after staff have changed or removed the address on the ticket.
func (s *state) followTicketAddress(t *Ticket, old string) {
	chat := get[Chat](s, chatKey(t.Chat))
	if chat == nil || sameAddress(old, t.Email) {
		return
	}

	s.withholdUnseen(chat)
	s.retireEmail(chat, old, t.Email)
	if t.Email == "" && old != "" && !chat.Masked {
		s.clearChatEmail(chat)
	}
	put(s, chat)
}
