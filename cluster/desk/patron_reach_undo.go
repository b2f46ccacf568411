// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// undoReach reverses the ReachPatron whose email e was withdrawn. It returns the chat's number if it
// needs follow-up again, and otherwise 0.
func (s *state) undoReach(u *sendUndo, e *TicketEntry) uint64 {
	for _, address := range e.Recipients {
		s.refundStaffMail(address, e.At)
	}

	t := s.hostTicket(e.Ticket)
	unused := t.List() == TicketPending && len(s.laterMessages(t, e.Seq)) == 0 && !s.regroupedSince(t, u)
	if unused {
		s.setRestingState(t, TicketClosed)
		s.updateState(t)
	}

	chat := get[Chat](s, chatKey(u.Reach.Chat))
	if chat == nil || chat.Masked || chat.Erased() {
		return 0
	}

	note := fmt.Sprintf("The email in ticket %d was cancelled before sending.", e.Ticket)
	s.addLine(chat, Line{From: FromStaff, By: s.staffActor(), Kind: NoteLine, Text: note})

	tookOver := chat.State == Ticketed && s.ownTicket(chat) != nil
	decidedSince := chat.Settled != u.Reach.SettledAfter || chat.State == Dismissed || tookOver
	if !decidedSince {
		s.resumeChatWait(chat, u.Reach)
	}
	put(s, chat)

	if !chat.Unreached() || chat.Email != "" {
		return 0
	}
	return chat.Number
}
