// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// AttachPatron records that the patron is connected to a node, or polled it recently. Front ends
// propose it only when that changes. If the patron has ended or cleared the chat, it is refused with
// Ended (Field "left"): a page that still shows the chat doesn't mean that they are back.
type AttachPatron struct {
	Chat uint64
	Node string
}

func (x *AttachPatron) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}
	if !isPlainText(x.Node, 64) {
		return Result{}, refuseField(Invalid, FieldNode)
	}

	at, over := chat.ended()
	if chat.Left() || chat.Cleared() {
		return Result{}, &Error{Code: Ended, Field: FieldLeft, At: at, Chat: chat.Number}
	}

	result := s.attach(chat, x.Node)
	if over && chat.EndedWaiting() && s.now.Sub(at) < s.timeout(TimeoutResumable) {
		result = result.and(s.requeueEnded(chat))
	}
	return result, nil
}

// attach records that the patron is connected to a node.
func (s *state) attach(chat *Chat, node string) Result {
	if node == "" || slices.Contains(chat.Attached, node) {
		return Result{}
	}

	connections := len(chat.Attached)
	left := hasLeft(s.tx, chat)
	chat.Attached = unique(append(chat.Attached, node))
	chat.Detached = 0
	s.markReached(chat)
	s.stopTimers(chat.Number, TimerPatronGone, TimerAnswer) // the widget delivers the unread messages instead
	put(s, chat)
	if connections > 0 {
		return Result{}
	}

	e := Event{Kind: PatronAttached}
	if left {
		e.Value = ValueBack
	}

	result := s.emitChat(chat, false, e)
	switch {
	case chat.State == Waiting && chat.Rings == 0:
		result = result.and(s.ring(chat))
	case chat.State == Waiting && !hasTimer(s.tx, TimerRing, chat.Number):
		result = result.and(s.escalate(chat))
	}
	return result
}

// DetachPatron undoes AttachPatron.
type DetachPatron struct {
	Chat uint64
	Node string
}

func (x *DetachPatron) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}
	return s.detach(chat, x.Node), nil
}

func (s *state) detach(chat *Chat, node string) Result {
	i := slices.Index(chat.Attached, node)
	if i < 0 {
		return Result{}
	}

	chat.Attached = slices.Delete(chat.Attached, i, i+1)
	if len(chat.Attached) > 0 {
		put(s, chat)
		return Result{}
	}

	chat.Detached = s.now
	put(s, chat)
	result := s.emitChat(chat, false, Event{Kind: PatronDetached})
	if chat.State == Waiting || chat.State == Claimed {
		s.startTimer(TimerPatronGone, chat.Number, s.timeout(TimeoutPatronGone))
		return result
	}
	return result.and(s.scheduleAnswerMail(chat))
}

// LeaveChat records that the patron ended the chat. An unclaimed chat becomes missed; otherwise the
// owner is notified.
type LeaveChat struct {
	Chat   uint64
	Helped bool   `since:"5"`  // the patron found the answer, so a waiting chat needs no follow-up
	Seen   uint64 `since:"18"` // as PostChatMessage.Seen, when they ended the chat
}

func (x *LeaveChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}
	if _, over := chat.ended(); !over || chat.State == Missed {
		chat.CloseReason = EndedLeft
	}

	seen := min(cmp.Or(x.Seen, s.meta.Seq), s.meta.Seq)
	chat.LeftSeq = max(chat.LeftSeq, seen)
	if x.Seen != 0 || len(chat.Attached) > 0 { // even if the widget has not acknowledged it yet
		chat.Received = max(chat.Received, seen)
	}
	put(s, chat)

	if x.Helped && chat.State == Waiting {
		chat.FollowUp = WaitNowhere
		chat.Helped = true
	}

	if len(chat.Attached) > 0 {
		chat.Attached = nil
		chat.Detached = s.now
		put(s, chat)
	}

	result := s.patronGone(chat, ValueLeft)
	if x.Seen != 0 && chat.EndTime() != 0 && !hasTimer(s.tx, TimerAnswer, chat.Number) {
		result = result.and(s.scheduleAnswerMail(chat))
	}
	return result, nil
}

// patronGone handles a patron's departure. A waiting chat ends, as missed if it was unanswered. The
// owner of a claimed chat is notified.
func (s *state) patronGone(chat *Chat, why string) Result {
	if chat.Practice() && chat.State == Waiting {
		s.endChat(chat, Dismissed, "")
		return s.emitChat(chat, true, Event{Kind: ChatDismissed, Audience: Audience{Staff: chat.Rung}})
	}
	if len(chat.Attached) > 0 {
		return Result{}
	}

	s.stopTimers(chat.Number, TimerPatronGone)
	switch chat.State {
	case Waiting:
		if s.answered(chat) {
			return s.endAnswered(chat)
		}

		result := s.markMissed(chat)
		if s.hasOvertakenMessage(chat) {
			result = result.and(s.scheduleAnswerMail(chat))
		}
		return result
	case Claimed:
		result := s.emitChat(chat, false, Event{Kind: PatronGone, Value: why})
		if chat.Silent == notSilent && !hasTimer(s.tx, TimerSilent, chat.Number) {
			s.startSilenceTimer(chat)
		}
		s.freeHelpers(chat)
		return result.and(s.scheduleAnswerMail(chat))
	}

	return Result{}
}

// SetContact sets the patron's name and address as they gave them. Empty fields change nothing.
type SetContact struct {
	Chat        uint64
	Name, Email string

	// RemoveEmail removes the address; see chat_remove_email.go. It is only for staff, and Email must be
	// empty. The result's Ticket is set if the chat's ticket had an address, even if it keeps it.
	RemoveEmail bool `since:"18"`
}

func (x *SetContact) apply(s *state) (Result, error) {
	action := WriteOwnChat
	if s.env.Actor.Kind == StaffKind {
		action = AnnotateChat
	}

	chat, err := s.chat(x.Chat, action)
	if err != nil {
		return Result{}, err
	}
	if err := firstError(checkShort(x.Name, FieldName, 200), checkEmail(x.Email)); err != nil {
		return Result{}, err
	}
	switch {
	case chat.Erased():
		return Result{}, &Error{Code: Ended, At: chat.ClosedAt, Chat: chat.Number}
	case x.RemoveEmail && s.staffActor() == "":
		return Result{}, refuse(NotAllowed)
	case x.RemoveEmail && x.Email != "":
		return Result{}, refuseField(Invalid, FieldEmail)
	}

	same := (x.Name == "" || x.Name == chat.Name) && (x.Email == "" || x.Email == chat.Email)
	previous := chat.Email
	renamePatron(chat, cmp.Or(x.Name, chat.Name))
	if x.Email != "" {
		byPatron := s.env.Actor.Kind == PatronKind
		if byPatron {
			s.keepStaffAddress(chat, x.Email)
		}

		s.setChatEmail(chat, x.Email)
		chat.EmailFromPatron = chat.EmailFromPatron || byPatron
		s.noteStaffAddress(chat)
		chat.ContactUntil = 0
	}

	put(s, chat)
	result := Result{Chat: chat.Number}
	if !same { // the widget sends an address twice: when typed and when confirmed
		result = s.emitChat(chat, false, Event{Kind: ContactChanged, Staff: s.staffActor()})
	}

	if x.Email != "" {
		result = result.and(s.addressGiven(chat, previous))
		s.scheduleAnswerMail(chat)
	}
	if x.RemoveEmail {
		result = result.and(s.removeEmail(chat))
	}
	return result, nil
}

// MarkSeen records the seq up to which the widget has received messages or, with Shown, displayed
// them.
type MarkSeen struct {
	Chat  uint64
	Seq   uint64
	Shown bool
}

func (x *MarkSeen) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}
	if x.Seq > s.meta.Seq {
		return Result{}, refuseField(Invalid, "seq")
	}

	seq := chat.receivable(x.Seq)
	before := *chat
	value := ""
	if seq > chat.Received {
		chat.Received = seq
		value = ValueReceived
	}
	if x.Shown && seq > chat.Shown {
		chat.Shown = seq
		value = ValueShown
	}
	if value == "" {
		return Result{}, nil
	}

	if chat.OutOfReach {
		if answer := lastExchange(s.tx, chat).answer; answer != nil && answer.Seq <= seq {
			s.markReached(chat)
		}
	}

	if chat.FollowUp == WaitInMissedList && s.hasSeenWithheld(before, *chat) {
		s.markWaitMoved(chat)
	}

	put(s, chat)
	return s.emitChat(chat, false, Event{Kind: ChatMessageSeen, Ref: seq, Value: value}), nil
}
