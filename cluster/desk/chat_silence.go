// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// The stages of a patron's silence in a claimed chat.
const (
	notSilent      uint64 = iota
	silentNotified        // the owner was notified; the chat doesn't count against their limit
	silentWarned          // the widget asks whether the patron is still there
)

// startSilenceTimer starts timing the patron's silence, typically after a staff reply.
func (s *state) startSilenceTimer(chat *Chat) {
	chat.Silent = notSilent
	s.startTimer(TimerSilent, chat.Number, s.timeout(TimeoutSilentNotify))
}

// restartSilence resets the silence timer of a claimed chat, unless a promise is pending. The
// caller stores the chat.
func (s *state) restartSilence(chat *Chat) {
	if chat.State == Claimed && chat.Promise.Until == 0 {
		s.startSilenceTimer(chat)
	}
}

// silenceCounts reports whether the silence timeout applies to a chat. It never does to an urgent
// chat. Nor does it while a connected patron awaits a reply, unless they were asked whether they
// are still there.
func (s *state) silenceCounts(chat *Chat) bool {
	left := hasLeft(s.tx, chat)
	waits := chat.Owed || lastExchange(s.tx, chat).waits
	return s.urgent(chat.Number) == nil && (left || chat.Silent == silentWarned || !waits)
}

// stopSilenceTimer cancels the silence timer and resets the stage.
func (s *state) stopSilenceTimer(chat *Chat) {
	chat.Silent = notSilent
	s.stopTimers(chat.Number, TimerSilent)
}

// silenceDue moves on to the next stage of a patron's silence.
func (s *state) silenceDue(chat *Chat) Result {
	if chat.State != Claimed {
		return Result{}
	}

	if !s.silenceCounts(chat) {
		s.stopSilenceTimer(chat)
		put(s, chat)
		return Result{}
	}

	switch chat.Silent {
	case notSilent:
		chat.Silent = silentNotified
		put(s, chat)
		result := s.emitChat(chat, false, Event{
			Kind:  PatronSilent,
			Staff: chat.Owner,
			N:     uint64(s.timeout(TimeoutSilentNotify) / time.Second),
		})

		s.startTimer(TimerSilent, chat.Number, max(0, s.timeout(TimeoutSilentWarn)-s.timeout(TimeoutSilentNotify)))
		s.ringIfFreed(chat.Owner)
		return result
	case silentNotified:
		return s.askStillThere(chat)
	}

	return s.endSilent(chat)
}

// askStillThere makes the widget ask whether the patron is still there.
func (s *state) askStillThere(chat *Chat) Result {
	chat.Silent = silentWarned
	put(s, chat)
	left := max(0, s.timeout(TimeoutSilentEnd)-s.timeout(TimeoutSilentWarn))
	s.startTimer(TimerSilent, chat.Number, left)
	return s.emitChat(chat, true, Event{Kind: StillThere, Staff: chat.Owner, Ref: uint64(s.now.Add(left))})
}

// endSilent ends a chat whose patron has stopped writing. They can continue it for as long as any
// other ended chat.
func (s *state) endSilent(chat *Chat) Result {
	owner := chat.Owner

	// A practice chat is closed instead. As a missed chat, it would never be purged.
	if !s.answered(chat) && chat.MissedAt == 0 && !chat.Practice() {
		return s.markUnanswered(chat, "")
	}

	chat.CloseReason = EndedSilent
	s.endChat(chat, Closed, "")
	result := s.emitChat(chat, true, Event{Kind: ChatClosed, Value: string(EndedSilent)})
	s.scheduleAnswerMail(chat)
	s.ringIfFreed(owner)
	return result
}

// IsPatronNearlySilent reports whether a chat's patron counts as silent, or is at least halfway there. Only
// then is their typing worth a PatronIsHere.
func (r Reader) IsPatronNearlySilent(chat *Chat, now Time) bool {
	if chat.State != Claimed || chat.Left() {
		return false
	}
	if chat.Silent != notSilent {
		return true
	}

	due := loadOr(r.src, &Timer{Kind: TimerSilent, Chat: chat.Number}).At
	return due != 0 && due.Sub(now) <= r.Timeout(TimeoutSilentNotify)/2
}

// PatronIsHere records that the patron is typing, confirmed that they are still there, or chose to
// return to a chat that they had ended.
type PatronIsHere struct{ Chat uint64 }

func (x *PatronIsHere) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}

	at, over := chat.ended()
	if chat.Left() && (!over || (chat.EndedWaiting() && !chat.Masked && s.now.Sub(at) < s.timeout(TimeoutResumable))) {
		return s.resumeLeftChat(chat), nil
	}
	if over {
		return Result{}, &Error{Code: Ended, Staff: chat.ClosedBy, At: at, Chat: chat.Number}
	}
	if chat.State != Claimed || chat.Silent == notSilent {
		if hasTimer(s.tx, TimerSilent, chat.Number) {
			s.startSilenceTimer(chat)
		}
		return Result{Chat: chat.Number}, nil
	}

	s.startSilenceTimer(chat)
	put(s, chat)
	return s.emitChat(chat, true, Event{Kind: PatronHere}), nil
}

// resumeLeftChat resumes a chat that its patron had ended. It is requeued if it ended in the queue;
// otherwise the owner is notified.
func (s *state) resumeLeftChat(chat *Chat) Result {
	queue := chat.EndedWaiting()
	chat.patronReturns(s.now)
	if queue {
		return s.requeueEnded(chat)
	}
	if chat.State == Claimed && chat.Silent != notSilent {
		s.startSilenceTimer(chat)
	}

	put(s, chat)
	return s.emitChat(chat, true, Event{Kind: PatronHere})
}

// AskStillThere makes the widget ask now whether the patron is still there (!still). Without an
// answer the chat ends by silence, so the command is refused in an urgent chat.
type AskStillThere struct{ Chat uint64 }

func (x *AskStillThere) apply(s *state) (Result, error) {
	chat, err := s.ownedChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	if s.urgent(chat.Number) != nil {
		return Result{}, &Error{Code: NotAllowed, Field: FieldStill, Chat: chat.Number}
	}

	result := s.askStillThere(chat)
	s.ringIfFreed(chat.Owner)
	return result, nil
}
