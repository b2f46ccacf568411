// SPDX-License-Identifier: Apache-2.0

package desk

// settledWait holds what is needed to return a chat to the missed list after DismissChat, ContactPatron
// or a late answer.
type settledWait struct {
	Chat         uint64
	SettledAfter uint64 // Chat.Settled as the command left it
	OwedTicket   bool   // see owesTicket

	// The chat's values from before.
	State      ChatState
	ClosedAt   Time
	FollowUp   WaitChannel
	Settled    uint64
	OutOfReach bool
	Owed       bool
	Undecided  bool
	HadEmail   bool `since:"18"`
}

// settleUndoably calls end, which ends a missed chat, and settles the chat's wait. If undoable is set,
// resumeChatWait can reverse both.
func (s *state) settleUndoably(chat *Chat, undoable bool, end func()) settledWait {
	pending := get[PendingTicket](s, chatKey(chat.Number))
	wait := settledWait{
		Chat:       chat.Number,
		OwedTicket: s.owesTicket(chat),
		State:      chat.State,
		ClosedAt:   chat.ClosedAt,
		FollowUp:   chat.FollowUp,
		Settled:    chat.Settled,
		OutOfReach: chat.OutOfReach,
		Owed:       chat.Owed,
		Undecided:  chat.Undecided,
		HadEmail:   chat.Email != "",
	}

	if chat.State == Missed {
		end()
	}
	s.settleWait(chat)
	wait.SettledAfter = chat.Settled

	if undoable && pending != nil && pending.Lapsed { // settleWait has removed it
		pending.Waived = true
		put(s, pending)
		s.startTimer(TimerAddress, chat.Number, max(undoTimeout(undoDismiss, s.timeout), s.timeout(TimeoutMailHold)))
	}
	return wait
}

// resumeChatWait reverses settleUndoably. It does not emit ChatMissed, which would notify the patron and
// call the webhooks again. The caller stores the chat.
func (s *state) resumeChatWait(chat *Chat, before settledWait) {
	returned := len(chat.Attached) > 0 || chat.PatronSeq > before.SettledAfter
	chat.OutOfReach = chat.OutOfReach || (before.OutOfReach && !returned)
	chat.Settled = before.Settled

	if p := get[PendingTicket](s, chatKey(chat.Number)); p != nil && before.OwedTicket {
		p.Waived = false
		put(s, p)
		if p.Lapsed {
			s.stopTimers(chat.Number, TimerAddress)
		}
	}
	if answer := lastExchange(s.tx, chat).answer; answer == nil || answer.Seq <= before.SettledAfter {
		chat.Owed = chat.Owed || before.Owed
	}

	if (chat.State == Ticketed || chat.State == Dismissed) && before.State == Missed {
		chat.State = Missed
		chat.ClosedAt = before.ClosedAt
		chat.ClosedBy = ""
	}

	unchanged := chat.State == before.State && chat.ClosedAt == before.ClosedAt && chat.FollowUp == ""
	if unchanged {
		chat.FollowUp = before.FollowUp
		chat.Undecided = before.Undecided
	}

	// A chat that was listed although it had an address goes back there. Any other may have got one since.
	hadAddress := before.HadEmail && before.FollowUp == WaitInMissedList
	if !unchanged || (chat.Email != "" && !hadAddress) {
		s.markWaitMoved(chat)
	}
}

// restoreWaitAfterClose keeps takeFromTicket from settling the unanswered messages of a chat that was
// closed by mistake. Its ticket goes on waiting for the earlier question. The caller stores the chat.
func (s *state) restoreWaitAfterClose(chat *Chat) {
	if chat.FollowUp != WaitInTicket {
		return
	}

	t := s.ownTicket(chat)
	if t == nil || !t.promised() {
		return
	}
	if w := t.requesterWait(); w != nil && !w.InChat {
		chat.FollowUp = ""
	}
}
