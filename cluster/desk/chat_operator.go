// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// operatorOffline starts the disconnect timers of an account's chats after its last live session
// has ended.
func (s *state) operatorOffline(account string) {
	if s.connected(account) {
		return
	}
	for _, chat := range s.ownedBy(account) {
		if chat.LostAt == 0 && !s.ownerMaySleep(chat) {
			s.startOperatorTimers(chat)
			put(s, chat)
		}
	}
}

// operatorNodeDown is like operatorOffline, for when the last session's node went down. Clients fail
// over within seconds, so an operator who is not back by the end of the grace period is unlikely to
// return, and the chat rings again then. The time taken to detect the failure is deducted.
func (s *state) operatorNodeDown(account string) {
	if s.connected(account) || s.standbyOf(account) != Unavailable {
		s.operatorOffline(account)
		return
	}

	after := min(s.timeout(TimeoutOperatorGrace), s.timeout(TimeoutRering)) - s.timeout(TimeoutNodeDown)
	for _, chat := range s.ownedBy(account) {
		if chat.LostAt == 0 {
			chat.LostAt = s.now
			put(s, chat)
			s.startTimer(TimerRering, chat.Number, max(after, time.Second))
		}
	}
}

func (s *state) startOperatorTimers(chat *Chat) {
	chat.LostAt = s.now
	s.startTimer(TimerGrace, chat.Number, s.timeout(TimeoutOperatorGrace))
	s.startTimer(TimerRering, chat.Number, s.timeout(TimeoutRering))
}

// offlineGrace is how long operators keep their chats after their client goes offline, in case it
// is only restarting.
const offlineGrace = 10 * time.Second

// operatorLeaves is like operatorOffline, for an operator who went offline deliberately. Patrons
// are notified at once, and the chats ring again after offlineGrace.
func (s *state) operatorLeaves(account string) (result Result) {
	if s.connected(account) || s.standbyOf(account) != Unavailable { // some apps close the stream to sleep
		return Result{}
	}

	for _, chat := range s.ownedBy(account) {
		if chat.LostAt == 0 { // no session has ended since the claim
			chat.LostAt = s.now
			put(s, chat)
		}

		s.stopTimers(chat.Number, TimerGrace)
		s.startTimer(TimerRering, chat.Number, min(offlineGrace, s.timeout(TimeoutRering)))
		result = result.and(s.announceOperatorLost(chat))
	}
	return result
}

// requeueChatsOf requeues all chats that the account owns, and gives up those that it has to wrap up.
func (s *state) requeueChatsOf(account string) (result Result) {
	s.endWrapUps(account)
	for _, chat := range s.ownedBy(account) {
		result = result.and(s.requeue(chat, operatorLost, ""))
	}
	return result
}

// operatorOnline stops the timers of operatorOffline when the person is connected again.
func (s *state) operatorOnline(account string) (result Result) {
	if !s.connected(account) {
		return Result{}
	}

	for _, chat := range s.ownedBy(account) {
		if chat.LostAt == 0 {
			continue
		}

		told := chat.OwnerLossNotified
		chat.LostAt = 0
		chat.OwnerLossNotified = false
		s.stopTimers(chat.Number, TimerGrace, TimerRering)
		put(s, chat)
		if told {
			result = s.emitChat(chat, true, Event{Kind: OperatorBack, Staff: account})
		}
	}

	return result
}

// announceOperatorLost tells the patron that the operator has lost their connection and should be
// back soon.
func (s *state) announceOperatorLost(chat *Chat) Result {
	if chat.State != Claimed || chat.LostAt == 0 || chat.OwnerLossNotified {
		return Result{}
	}
	if s.ownerMaySleep(chat) { // their last acknowledgement was committed after they disconnected
		chat.LostAt = 0
		s.stopTimers(chat.Number, TimerRering)
		put(s, chat)
		return Result{}
	}

	chat.OwnerLossNotified = true
	put(s, chat)
	return s.emitChat(chat, true, Event{Kind: OperatorLost, Staff: chat.Owner})
}

// requeueLostOperator requeues a chat whose owner has not reconnected.
func (s *state) requeueLostOperator(chat *Chat) Result {
	if chat.State != Claimed || chat.LostAt == 0 {
		return Result{}
	}
	return s.requeue(chat, operatorLost, "")
}
