// SPDX-License-Identifier: Apache-2.0

package desk

// Somebody else may read the mailbox of a patron who is in danger, so their chat sends no message and no
// acknowledgement by itself. Replies in its ticket, transcripts and codes are sent, because a person
// chose each. The mark is often a false alarm, so a withheld message leaves the patron waiting until staff
// reply in the ticket, create one, or dismiss the chat.

// mayBeInDanger reports whether a chat is marked or urgent.
func mayBeInDanger(src ReadTx, chat *Chat) bool {
	return chat.Danger || load[UrgentChat](src, chatKey(chat.Number)) != nil
}

// isSensitive reports whether a chat's patron may not want its text in their mailbox. The chat may be nil.
func isSensitive(src ReadTx, chat *Chat) bool {
	return chat != nil && (chat.NoStore || mayBeInDanger(src, chat))
}

// withholdsAutomaticMail reports whether a chat and its ticket email only what a person chose to send. The
// chat may be nil.
func withholdsAutomaticMail(src ReadTx, chat *Chat) bool {
	return chat != nil && mayBeInDanger(src, chat)
}

// WithholdsAutomaticMail reports whether a chat emails no message and no acknowledgement, because its patron
// may be in danger.
func (r Reader) WithholdsAutomaticMail(chat *Chat) bool { return withholdsAutomaticMail(r.src, chat) }

// isAutomaticMail reports whether an entry's email is an acknowledgement or carries chat messages.
func (e *TicketEntry) isAutomaticMail() bool {
	return e.Purpose == MailAck || (e.Purpose == MailAnswer && e.Ref != 0)
}

// withholdsEntry reports whether e is one of t's automatic emails that must not be sent again.
func withholdsEntry(src ReadTx, t *Ticket, e *TicketEntry) bool {
	return e.isAutomaticMail() && withholdsAutomaticMail(src, load[Chat](src, chatKey(t.Chat)))
}

// withheldMessage returns the newest message that would have been emailed but for the danger, or nil. A
// later reply in the ticket supersedes it.
func withheldMessage(src ReadTx, chat *Chat) *ChatMessage {
	all := withholdsAutomaticMail(src, chat)
	if (!all && chat.WithheldSeq == 0) || len(chat.Attached) > 0 || chat.Masked || patronAddress(src, chat) == "" {
		return nil
	}

	read := seenUpTo(src, chat)
	var newest *ChatMessage
	for _, m := range unreadAfter(src, chat, max(read, lastTicketReply(src, chat, read))) {
		if all || m.Seq <= chat.WithheldSeq {
			newest = m
		}
	}
	return newest
}

// HasWithheldMessage reports whether a chat's absent patron has missed a message that was not emailed,
// because they may be in danger.
func (r Reader) HasWithheldMessage(chat *Chat) bool { return withheldMessage(r.src, chat) != nil }

// TicketHasWithheldMessage is HasWithheldMessage for the chat that a ticket came from.
func (r Reader) TicketHasWithheldMessage(t *Ticket) bool {
	chat := load[Chat](r.src, chatKey(t.Chat))
	return chat != nil && r.canReadTicket(t) && withheldMessage(r.src, chat) != nil
}

// awaitsWithheldMessage reports whether staff have yet to decide about a withheld message.
func (s *state) awaitsWithheldMessage(chat *Chat) bool {
	m := withheldMessage(s.tx, chat)
	return m != nil && m.Seq > chat.Settled
}

// hasSeenWithheld reports whether a receipt that changed a chat from before to after covers its withheld
// messages.
func (s *state) hasSeenWithheld(before, after Chat) bool {
	before.Attached = nil
	after.Attached = nil
	return s.awaitsWithheldMessage(&before) && !s.awaitsWithheldMessage(&after)
}

// listWithheld puts a closed chat on a list if it has a withheld message. It tells the author, unless they
// have just closed the chat.
func (s *state) listWithheld(chat *Chat) {
	isListed := chat.FollowUp != "" && chat.FollowUp != WaitInWrapUp
	if chat.State != Closed || isListed || !s.awaitsWithheldMessage(chat) {
		return
	}

	s.markWaitMoved(chat)
	if s.staffActor() == "" {
		s.emitWithheld(chat)
	}
}

// emitWithheld tells the author of a chat's withheld message, if it has one.
func (s *state) emitWithheld(chat *Chat) {
	if m := withheldMessage(s.tx, chat); m != nil {
		s.emitChat(chat, false, Event{Kind: AnswerWithheld, Staff: m.By})
	}
}

// markDanger sets Chat.Danger if the front end has flagged a patron's message. The caller stores the chat.
func (s *state) markDanger(chat *Chat, flagged bool) {
	if flagged && !chat.Danger {
		chat.Danger = true
		s.stopAutomaticMail(chat)
		if chat.ringsAlone() {
			s.ringFallbacks(chat)
		}
	}
}

// stopAutomaticMail cancels the automatic emails that were on their way when a chat was marked or became
// urgent.
func (s *state) stopAutomaticMail(chat *Chat) {
	if hasTimer(s.tx, TimerAnswer, chat.Number) {
		s.stopTimers(chat.Number, TimerAnswer)
		s.markWaitMoved(chat)
		s.emitWithheld(chat)
	}

	t := ticketOf(s.tx, chat.Number)
	if t == nil {
		return
	}
	for _, e := range find[TicketEntry](s, Range{Prefix: string(t.key())}) {
		if unsent := s.unsentRecipients(e); e.isAutomaticMail() && len(unsent) > 0 {
			s.failUnsentReply(e, unsent[0], dangerReason)
		}
	}
}

// OwesNoEmail reports whether a chat's patron must not be told to expect an email, although they gave an
// address: staff have removed it, or the patron may be in danger and nobody has chosen to continue by email.
// It is false unless a node asks.
func (r Reader) OwesNoEmail(chat *Chat) bool {
	if r.who.Kind != NodeKind {
		return false
	}

	t := ticketOf(r.src, chat.Number)
	if chat.EmailRemoved() && (t == nil || t.Email == "") {
		return true
	}
	return chat.Email != "" && withholdsAutomaticMail(r.src, chat) && (t == nil || !t.promised())
}
