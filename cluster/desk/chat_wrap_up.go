// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// A chat that ends without staff closing it may or may not have been answered, and its text cannot
// tell. Unless it already waits in a ticket or on the missed list, its owner has to wrap it up:
// CloseChat and TagChat mark it as answered, and FollowUpChat and OpenTicket keep the question open.
// If the owner does neither, it moves to the missed list, unless it has a late answer
// (chat_late_answer.go). It stays Closed there, so that statistics do not count it as missed.

// wrapUpTimeout is how long a chat waits for its owner's decision.
const wrapUpTimeout = 24 * time.Hour

// ResultWrapUp is the Value of a result if the command marked an ended chat as answered, or undid that.
const ResultWrapUp = "wrap-up"

// NeedsWrapUp reports whether a chat is on its owner's list of chats to wrap up.
func (c *Chat) NeedsWrapUp() bool {
	return c.State == Closed && (c.FollowUp == WaitInWrapUp || c.ToTag)
}

// ChatsToWrapUp lists the ended chats that await an account's decision, by number.
func (r Reader) ChatsToWrapUp(account string) []*Chat {
	return slices.DeleteFunc(chatsToWrapUp(r.src, account), func(chat *Chat) bool { return !r.readable(chat) })
}

func chatsToWrapUp(src ReadTx, account string) []*Chat {
	return scan[Chat](src, Range{Index: byToTag, Prefix: string(key("").word(account))})
}

// startWrapUp lists an undecided chat for its owner. The caller stores the chat.
func (s *state) startWrapUp(chat *Chat) {
	timeLeft := chat.ClosedAt.Add(wrapUpTimeout).Sub(s.now)
	switch {
	case !chat.Undecided:
	case chat.Practice() || chat.Masked || s.hasWaitingTicket(chat):
		chat.Undecided = false
	case timeLeft <= 0 || !s.ownerWorks(chat):
		s.decideWithoutOwner(chat)
	default:
		s.awaitWrapUp(chat, timeLeft)
	}
}

func (s *state) ownerWorks(chat *Chat) bool {
	return get[Staff](s, staffKey(chat.Owner)).worksAs(RoleTrainee)
}

// awaitWrapUp puts a chat on its owner's wrap-up list until timeout. The caller must save the chat.
func (s *state) awaitWrapUp(chat *Chat, timeout time.Duration) {
	chat.FollowUp = WaitInWrapUp
	s.startTimer(TimerWrapUp, chat.Number, timeout)
}

// decideWithoutOwner settles an undecided chat that has a late answer, and moves any other to the
// missed list. While that answer can be taken back, it defers the decision. The caller stores the
// chat.
func (s *state) decideWithoutOwner(chat *Chat) {
	delay := s.lateAnswerDelay(chat)
	switch {
	case delay > 0 && s.ownerWorks(chat):
		s.awaitWrapUp(chat, delay)
	case delay == 0 && s.lateAnswer(chat) != nil:
		s.settleWait(chat)
	default:
		s.moveToMissed(chat)
	}
}

// hasWaitingTicket reports whether a chat has a ticket on which staff have to act. A held email does not
// count, because staff can dismiss it without looking at the chat.
func (s *state) hasWaitingTicket(chat *Chat) bool {
	own := s.ownTicket(chat)
	if own == nil {
		return false
	}
	root := s.resolveTicket(own.Number)
	if root == nil || root.WaitingSince == 0 {
		return false
	}

	onlyHeldMail := !s.hasWaits(root) && root.LeftAs != TicketOpen && len(openReasons(s.tx, s.withMerged(root))) == 0
	return !onlyHeldMail
}

// leaveWrapUp takes a chat off its owner's list. The caller stores the chat.
func (s *state) leaveWrapUp(chat *Chat) {
	if chat.FollowUp == WaitInWrapUp {
		chat.FollowUp = ""
		s.stopTimers(chat.Number, TimerWrapUp)
	}
}

// actorWrapsUp reports whether a chat awaits the actor's decision.
func (s *state) actorWrapsUp(chat *Chat) bool {
	return chat.NeedsWrapUp() && chat.Owner == s.staffActor()
}

// wrapUpAsAnswered records the owner's decision that a chat was answered. added lists the tags that
// came with it.
func (s *state) wrapUpAsAnswered(chat *Chat, added []string) Result {
	chat.ToTag = false
	s.recordUndo(chat, undoWrapUp, added)
	if chat.FollowUp == WaitInWrapUp {
		s.settleWait(chat)
	}

	result := s.saveWrapUp(chat, chat.Owner)
	result.Value = ResultWrapUp
	return result
}

// restoreWrapUp undoes wrapUpAsAnswered.
func (s *state) restoreWrapUp(chat *Chat) Result {
	if chat.State == Closed && chat.FollowUp == "" {
		chat.Undecided = true
		s.startWrapUp(chat)
	}
	return s.saveWrapUp(chat, chat.Owner)
}

// saveWrapUp stores a chat and emits WrapUpChanged. by is "" if no person decided.
func (s *state) saveWrapUp(chat *Chat, by string) Result {
	put(s, chat)
	return s.emitChat(chat, false, Event{Kind: WrapUpChanged, Staff: by, Value: string(chat.FollowUp)})
}

// moveToMissed puts a closed chat on the missed list. The caller stores the chat.
func (s *state) moveToMissed(chat *Chat) {
	s.leaveWrapUp(chat)
	chat.ToTag = false
	chat.Owed = true
	chat.FollowUp = WaitInMissedList
	chat.Queued = chat.ClosedAt
}

// abandonWrapUp stops waiting for the owner's decision.
func (s *state) abandonWrapUp(chat *Chat) Result {
	if chat.FollowUp != WaitInWrapUp {
		return Result{}
	}
	s.decideWithoutOwner(chat)
	return s.saveWrapUp(chat, "")
}

// endWrapUps makes moveWaits abandon an account's undecided chats, including those that the current
// command ends.
func (s *state) endWrapUps(account string) {
	s.leavers = append(s.leavers, account)
}

// FollowUpChat records the owner's decision that a chat to wrap up still needs an answer. It reopens
// the chat's ticket, whose number is then in the result. A chat without one moves to the missed list.
// It also ends an open chat that is ClaimedWithoutPatron.
type FollowUpChat struct {
	Chat uint64
	Tags []string
}

func (x *FollowUpChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	early := chat.ClaimedWithoutPatron() && chat.Owner == s.staffActor()
	if !early && !s.actorWrapsUp(chat) {
		return Result{}, &Error{Code: NotAllowed, Field: FieldWrapUp, Chat: chat.Number}
	}
	if _, _, err := s.tag(chat, x.Tags); err != nil {
		return Result{}, err
	}

	if early {
		return s.closeForFollowUp(chat), nil
	}

	s.moveToMissed(chat)
	s.promiseMail(chat, false)

	result := s.saveWrapUp(chat, chat.Owner)
	result.Ticket = s.ownTicket(chat).number()
	return result, nil
}

// ClaimedWithoutPatron reports whether a chat is still claimed although its patron is not connected.
func (c *Chat) ClaimedWithoutPatron() bool {
	return c.State == Claimed && len(c.Attached) == 0 && !c.Practice()
}

// closeForFollowUp ends a claimed chat with an answer owed, which moves its question to a ticket or to
// the missed list.
func (s *state) closeForFollowUp(chat *Chat) Result {
	chat.Owed = true
	result := s.closeChat(chat)
	s.moveWait(chat) // now, so that the result can name the ticket

	result.Seq = s.meta.Seq
	result.Ticket = s.ownTicket(chat).number()
	return result
}
