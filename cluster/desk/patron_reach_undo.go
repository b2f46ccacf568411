// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// reachUndo holds what UndoReply needs to reverse ReachPatron.
type reachUndo struct {
	Chat         uint64
	Standard     bool   // as in ReachPatron
	SettledAfter uint64 // Chat.Settled as ReachPatron left it
	OwedTicket   bool   // see owesTicket

	// The chat's values from before.
	State      ChatState
	ClosedAt   Time
	FollowUp   Place
	Settled    uint64
	OutOfReach bool
	Owed       bool
	Undecided  bool
}

// UndoesFollowUps reports whether the desk's feature level includes ReachPatron.Standard.
func (r Reader) UndoesFollowUps() bool { return featureUndoReach.enabledAt(FeatureLevel(r.src)) }

// beginReach notes the values of a chat that ReachPatron changes.
func (s *state) beginReach(chat *Chat, standard bool) reachUndo {
	return reachUndo{
		Chat:       chat.Number,
		Standard:   standard,
		OwedTicket: s.owesTicket(chat),
		State:      chat.State,
		ClosedAt:   chat.ClosedAt,
		FollowUp:   chat.FollowUp,
		Settled:    chat.Settled,
		OutOfReach: chat.OutOfReach,
		Owed:       chat.Owed,
		Undecided:  chat.Undecided,
	}
}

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

// resumeChatWait reverses endMissed and settleWait. The caller stores the chat.
func (s *state) resumeChatWait(chat *Chat, before reachUndo) {
	returned := len(chat.Attached) > 0 || chat.PatronSeq > before.SettledAfter
	chat.OutOfReach = chat.OutOfReach || (before.OutOfReach && !returned)
	chat.Settled = before.Settled

	owed := before.Owed
	if p := get[PendingTicket](s, chatKey(chat.Number)); p != nil && before.OwedTicket {
		p.Waived = false
		put(s, p)
	} else if before.OwedTicket { // it had lapsed, so settleWait removed it
		owed = true
	}
	if answer := lastExchange(s.tx, chat).answer; answer == nil || answer.Seq <= before.SettledAfter {
		chat.Owed = chat.Owed || owed
	}

	if chat.State == Ticketed && before.State == Missed {
		chat.State = Missed
		chat.ClosedAt = before.ClosedAt
		chat.ClosedBy = ""
	}

	unchanged := chat.State == before.State && chat.ClosedAt == before.ClosedAt && chat.FollowUp == ""
	if unchanged {
		chat.FollowUp = before.FollowUp
		chat.Undecided = before.Undecided
	}
	if !unchanged || chat.Email != "" {
		s.markWaitMoved(chat)
	}
}
