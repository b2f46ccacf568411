// SPDX-License-Identifier: Apache-2.0

package desk

// Left reports whether the patron has ended the chat and not come back since. Losing the connection
// isn't leaving.
func (c *Chat) Left() bool { return c.CloseReason == EndedLeft }

// patronReturns records that the patron is back in a chat that they had ended. If it ended in the
// queue, their wait restarts. The caller stores the chat.
func (c *Chat) patronReturns(now Time) {
	if !c.Left() {
		return
	}
	if c.EndedWaiting() {
		c.Since = now
	}
	c.CloseReason = ""
}

// ReopenChat continues a chat that ended recently, with the actor as its owner (!reopen).
type ReopenChat struct{ Chat uint64 }

func (x *ReopenChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	switch {
	case s.env.Actor.Kind != StaffKind || s.actor().Role < RoleTrainee:
		return Result{}, refuse(NotAllowed)
	case chat.State == Claimed:
		return Result{}, chat.refuseTaken()
	case chat.State != Closed:
		return Result{}, &Error{Code: NotAllowed, Field: FieldClosed, Chat: chat.Number}
	case chat.Masked || s.now.Sub(chat.ClosedAt) >= s.timeout(TimeoutResumable):
		return Result{}, chat.refuseOver()
	}

	if chat.List() == Missed {
		s.markOutOfReach(chat)
	}

	chat.Owner = s.env.Actor.ID
	return s.reopenChat(chat), nil
}

// writableUntil returns the deadline for the patron to reopen an ended chat by writing. It is
// earlier if staff closed the chat than if it ended by silence or in the queue. It is 0 if the chat
// is open or cannot be reopened.
func (c *Chat) writableUntil(clocks *timeoutTable) Time {
	switch {
	case c.Masked, c.CloseReason == EndedBanned:
		return 0
	case c.State == Missed:
		return c.MissedAt.Add(clocks[TimeoutResumable])
	case c.State == Closed && (c.CloseReason == EndedSilent || c.EndedWaiting()):
		return c.ClosedAt.Add(clocks[TimeoutResumable])
	case c.State == Closed:
		return c.ClosedAt.Add(clocks[TimeoutReopen])
	}
	return 0
}

// WritableUntil returns the deadline for the patron to reopen an ended chat by writing, or 0 if the
// chat is open or cannot be reopened.
func (r Reader) WritableUntil(number uint64) (Time, error) {
	chat, err := r.Chat(number)
	if err != nil {
		return 0, err
	}
	return chat.writableUntil(loadTimeouts(r.src)), nil
}
