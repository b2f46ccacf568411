// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// undoContact reverses the ContactPatron whose email e was withdrawn. It returns the chat's number if it
// needs follow-up again, and otherwise 0.
func (s *state) undoContact(u *sendUndo, e *TicketEntry) uint64 {
	for _, address := range e.Recipients {
		s.refundStaffMail(address, e.At)
	}

	t := s.hostTicket(e.Ticket)
	unused := t.List() == TicketPending && len(s.laterMessages(t, e.Seq)) == 0 && !s.regroupedSince(t, u)
	if unused {
		s.setRestingState(t, TicketClosed)
		s.updateState(t)
	}

	return s.returnReachedChat(u.BeforeContact, fmt.Sprintf("The email in ticket %d was cancelled before sending.", e.Ticket))
}

// returnReachedChat adds a note to a chat and resumes the wait that ContactPatron settled, unless the chat
// has been dealt with since. It returns the chat's number if it needs follow-up again, and otherwise 0.
func (s *state) returnReachedChat(wait settledWait, note string) uint64 {
	chat := get[Chat](s, chatKey(wait.Chat))
	if chat == nil || chat.Masked || chat.Erased() {
		return 0
	}

	s.addChatMessage(chat, ChatMessage{From: FromStaff, By: s.staffActor(), Kind: NoteMessage, Text: note})

	tookOver := chat.State == Ticketed && s.ownTicket(chat) != nil
	decidedSince := chat.Settled != wait.SettledAfter || chat.State == Dismissed || tookOver
	if !decidedSince {
		s.resumeChatWait(chat, wait)
	}
	put(s, chat)

	if !chat.Unreached() || chat.Email != "" {
		return 0
	}
	return chat.Number
}
