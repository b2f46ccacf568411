// SPDX-License-Identifier: Apache-2.0

package desk

// CloseChat ends a chat. The chat needs a tag, from this command or an earlier one, unless its
// department allows untagged chats. For a chat that the actor has to wrap up, it records that the
// question was answered, and the result's Value is ResultWrapUp.
type CloseChat struct {
	Chat uint64
	Tags []string
	// SeenMessage is the last seq that the actor's client received, or 0 if unknown. If the patron has
	// written since, the command fails with NewerMessage.
	SeenMessage uint64
	Force       bool // close despite SeenMessage and Typing

	// Fields holds the custom fields. A missing required field, or a value that is not one of the
	// choices, fails with Invalid (Field "field.NAME").
	Fields []FieldValue
	// Typing means that the patron was just typing. The command then fails with NewerMessage (Field
	// "typing").
	Typing bool
}

func (x *CloseChat) apply(s *state) (Result, error) {
	chat, err := s.closableChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	if x.SeenMessage != 0 && chat.PatronSeq > x.SeenMessage && !x.Force {
		return Result{}, &Error{Code: NewerMessage, Chat: chat.Number, MessageNumber: s.lineNumber(chat, chat.PatronSeq)}
	}
	if x.Typing && !x.Force {
		return Result{}, &Error{Code: NewerMessage, Field: FieldTyping, Chat: chat.Number}
	}

	added, _, err := s.tag(chat, x.Tags)
	if err != nil {
		return Result{}, err
	}
	if err := s.setFields(chat, x.Fields); err != nil {
		return Result{}, err
	}

	d := s.closingRules(chat)
	if len(chat.Tags) == 0 && (d == nil || !d.TagOptional) {
		return Result{}, &Error{Code: NeedsTag, Chat: chat.Number}
	}
	if err := checkRequired(d, chat); err != nil {
		return Result{}, err
	}

	if chat.State == Closed {
		return s.wrapUpAsAnswered(chat, added), nil
	}

	s.recordUndo(chat, undoClose, added)
	return s.closeChat(chat), nil
}

// closeChat ends a claimed chat on the actor's request.
func (s *state) closeChat(chat *Chat) Result {
	me := s.env.Actor.ID
	if !s.answered(chat) && chat.MissedAt == 0 && !chat.Practice() { // closed without an answer counts as missed
		return s.markUnanswered(chat, me)
	}

	s.endChat(chat, Closed, me)
	result := s.emitChat(chat, true, Event{Kind: ChatClosed, Staff: me})
	s.scheduleAnswerMail(chat)
	s.ringIfFreed(chat.Owner)
	return result
}

// closableChat loads a chat that the actor owns or has to wrap up.
func (s *state) closableChat(number uint64) (*Chat, error) {
	if chat, allowed := s.visibleChat(number, AnnotateChat); allowed && s.actorWrapsUp(chat) {
		return chat, nil
	}
	return s.ownedChat(number)
}

// endChat ends a chat and cancels its timers, transfer offer and promise.
func (s *state) endChat(chat *Chat, to ChatState, by string) {
	s.stopTimers(chat.Number, TimerRing, TimerRingAck, TimerPatronGone, TimerTransfer, TimerGrace, TimerRering)
	s.stopSilenceTimer(chat)
	s.clearPromise(chat)
	if chat.isBanned() {
		s.stopTimers(chat.Number, TimerAnswer)
	}

	chat.State = to
	chat.Offer = TransferOffer{}
	chat.LostAt = 0
	chat.OwnerLossNotified = false

	if to == Missed {
		chat.MissedAt = s.now
	} else {
		chat.ClosedAt = s.now
		chat.ClosedBy = by
		chat.Undecided = to == Closed && by == ""
		chat.ToTag = false
	}

	if chat.NoStore {
		s.startTimer(TimerPurge, chat.Number, s.timeout(TimeoutResumable))
	}
	put(s, chat)
}

// lineNumber returns the number of the message with a seq. It searches backwards from the newest.
func (s *state) lineNumber(chat *Chat, seq uint64) uint64 {
	r := Range{Prefix: string(key("").num(chat.Number)), Limit: 50, Desc: true}
	for _, m := range find[ChatMessage](s, r) {
		if m.Seq == seq {
			return m.Number
		}
	}
	return 0
}

// ClearChat records that the patron has removed the chat from their browser, so that pages on other
// sites forget it too. It changes neither the chat's state nor its retention.
//
// A page that still holds the chat no longer speaks for the patron: it cannot attach, and its receipts
// for later messages are ignored, so those messages are emailed.
type ClearChat struct{ Chat uint64 }

func (x *ClearChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}

	if !chat.Cleared() {
		chat.ClearedSeq = s.meta.Seq
		put(s, chat)
	}
	return Result{Chat: chat.Number}, nil
}

// Cleared reports whether the patron has removed the chat from their browser.
func (c *Chat) Cleared() bool { return c.ClearedSeq != 0 }

// receivable limits seq to what can have reached the patron in the widget. Receipts are committed
// late, so one for an earlier message can follow ClearChat.
func (c *Chat) receivable(seq uint64) uint64 {
	if c.Cleared() {
		return min(seq, c.ClearedSeq)
	}
	return seq
}
