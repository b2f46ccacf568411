// SPDX-License-Identifier: Apache-2.0

package desk

// Reasons for which a chat returned to the queue: the Value of ChatReleased events.
const (
	released     = "released"        // by its owner
	signedOut    = "signed-out"      // its owner has signed out
	operatorLost = ValueOperatorLost // its owner is offline, or no longer works at the desk
	patronBack   = "patron-back"     // it had ended without an owner, and its patron is back
)

// requeue returns a claimed chat to the queue, positioned by its age. If first is set, the chat
// rings only for that account until the next escalation step. If both the owner and the patron are
// gone, the chat ends instead.
func (s *state) requeue(chat *Chat, why, first string) Result {
	before := chat.Owner
	left := hasLeft(s.tx, chat)
	ends := left && why != released
	s.releaseFromOwner(chat)
	if !ends {
		chat.Owed = true
	}

	put(s, chat)
	e := Event{Kind: ChatReleased, Staff: before, Value: why, To: first}
	e.Audience = toStaff(before)
	if first != "" {
		e.Audience.Staff = append(e.Audience.Staff, first)
	}

	result := s.emitChat(chat, true, e)
	if ends {
		result = result.and(s.patronGone(chat, ""))
	} else {
		s.ringFirst(chat, first)
		s.alertIfUnstaffed(chat)
		if len(chat.Attached) == 0 {
			s.startTimer(TimerPatronGone, chat.Number, s.timeout(TimeoutPatronGone))
		}
	}

	s.ringIfFreed(before)
	return result
}

// releaseFromOwner removes a chat's owner and sets it to Waiting. The caller stores the chat.
func (s *state) releaseFromOwner(chat *Chat) {
	s.stopTimers(chat.Number, TimerTransfer, TimerGrace, TimerRering)
	s.stopSilenceTimer(chat)
	s.passPromise(chat, "")
	s.enqueue(chat)
	chat.ReleasedBy = chat.Owner
	chat.Owner = ""
	chat.Offer = TransferOffer{}
	chat.LostAt = 0
	chat.OwnerLossNotified = false
}

// enqueue sets a chat to Waiting, with the wait counted from the start of the patron's last turn.
// The caller stores the chat.
func (s *state) enqueue(chat *Chat) {
	since := lastExchange(s.tx, chat).since
	chat.State = Waiting
	chat.Since = since
	chat.Queued = since
	s.restartWait(chat)
}

// EndedWaiting reports whether a chat ended in the queue: it is missed or, if it had been answered
// before, closed. Such a chat is requeued when the patron returns.
func (c *Chat) EndedWaiting() bool {
	return c.State == Missed || (c.State == Closed && c.ClosedBy == "" && (c.CloseReason == EndedAway || c.CloseReason == EndedLeft))
}

// endAnswered closes a waiting chat that was answered earlier and whose patron is gone. The author
// of the last reply becomes its owner, to wrap it up.
func (s *state) endAnswered(chat *Chat) Result {
	outsiders := s.rungFallbacks(chat)
	chat.Owner = lastExchange(s.tx, chat).writer
	if !chat.Left() {
		chat.CloseReason = EndedAway
	}

	s.endChat(chat, Closed, "")
	result := s.emitChat(chat, true, Event{
		Kind:     ChatClosed,
		Value:    string(chat.CloseReason),
		Audience: toStaff(outsiders...),
	})

	s.scheduleAnswerMail(chat)
	return result
}

// requeueEnded returns an ended chat to the queue because its patron is back.
func (s *state) requeueEnded(chat *Chat) Result {
	s.enqueue(chat)
	chat.Owed = true
	chat.MissedAt = 0
	chat.Helped = false
	chat.Owner = ""
	chat.ClosedAt = 0
	chat.ClosedBy = ""
	chat.ToTag = false
	chat.CloseReason = ""
	chat.Undo = ChatUndo{}
	s.stopTimers(chat.Number, TimerPurge)
	put(s, chat)
	result := s.emitChat(chat, true, Event{Kind: ChatReleased, Value: patronBack})

	if len(chat.Attached) == 0 { // the widget has not attached yet
		s.startTimer(TimerPatronGone, chat.Number, s.timeout(TimeoutPatronGone))
	}
	return result.and(s.ring(chat))
}
