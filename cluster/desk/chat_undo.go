// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"time"
)

// Actions that UndoChat can undo, for ChatUndo.What.
const (
	undoTag     = "tag"
	undoRelease = ResultRelease
	undoClose   = ResultClose
	undoAnswer  = ResultAnswer
	undoWrapUp  = ResultWrapUp
	undoDismiss = ResultDismiss
)

// ChatUndo is the last action on a chat that can be undone.
type ChatUndo struct {
	By   string `departure:"history"`
	What string
	At   Time
	Tags []string `text:"item"` // the tags that it added

	Wait settledWait `since:"9"` // for a dismissal
}

// recordUndo records what the actor did, so that UndoChat can undo it. The caller stores the chat.
func (s *state) recordUndo(chat *Chat, what string, tags []string) {
	if s.env.Actor.Kind == StaffKind {
		chat.Undo = ChatUndo{By: s.env.Actor.ID, What: what, At: s.now, Tags: tags}
	}
}

// undoTimeout returns how long an action can be undone. A wrong dismissal is often noticed only by the
// next shift.
func undoTimeout(what string, timeout func(Timeout) time.Duration) time.Duration {
	if what == undoDismiss {
		return 24 * time.Hour
	}
	return timeout(TimeoutUndo)
}

// UndoDeadline returns the time until which the action in Chat.Undo can be undone.
func (r Reader) UndoDeadline(chat *Chat) Time {
	return chat.Undo.At.Add(undoTimeout(chat.Undo.What, r.Timeout))
}

// UndoChat undoes the actor's last tag, release, close or dismissal of a chat, or withdraws what they
// wrote to a patron who has left as long as the mail is held. The result's Value says which: "tag",
// "release", "close", "wrap-up", "dismiss" or "answer". A release can't be undone once a colleague has
// claimed the chat. Colleagues can undo a dismissal too.
type UndoChat struct{ Chat uint64 }

func (x *UndoChat) apply(s *state) (Result, error) {
	if err := s.authorize(MessageStaff, AccessObject{}); err != nil {
		return Result{}, err
	}

	chat := get[Chat](s, chatKey(x.Chat))
	if chat == nil || s.env.Actor.Kind != StaffKind {
		return Result{}, refuseField(NotFound, FieldUndo)
	}

	mayUndo := chat.Undo.By == s.env.Actor.ID
	if chat.Restorable() && !mayUndo {
		_, mayUndo = s.visibleChat(chat.Number, AnnotateChat)
	}

	if !mayUndo || chat.Undo.What == undoAnswer || s.now.Sub(chat.Undo.At) > undoTimeout(chat.Undo.What, s.timeout) {
		result, ok := s.undoHeldAnswer(chat)
		if !ok {
			return Result{}, refuseField(NotFound, FieldUndo)
		}
		if chat.Undo.What == undoAnswer {
			chat.Undo = ChatUndo{}
			put(s, chat)
		}

		result.Chat = chat.Number
		result.Value = undoAnswer
		return result, nil
	}

	var result Result
	u := chat.Undo
	chat.Undo = ChatUndo{}
	switch u.What {
	case undoRelease:
		if chat.State != Waiting {
			return Result{}, chat.refuseTaken()
		}
		result = s.setOwner(chat, u.By, ValueUndo)
	case undoClose:
		switch chat.State {
		case Missed:
			chat.MissedAt = 0
		case Closed:
		case Waiting, Claimed:
			return Result{}, chat.refuseTaken()
		default:
			return Result{}, chat.refuseOver()
		}

		chat.Owner = u.By
		s.restoreWaitAfterClose(chat)
		result = s.reopenChat(chat)
		result = result.and(s.untag(chat, u.Tags))
	case undoWrapUp:
		s.untag(chat, u.Tags)
		result = s.restoreWrapUp(chat)
	case undoDismiss:
		var err error
		if result, err = s.restoreMissed(chat, u.Wait); err != nil {
			return Result{}, err
		}
	default:
		result = s.untag(chat, u.Tags)
		chat.ToTag = false
	}

	put(s, chat)
	result.Chat = chat.Number
	result.Value = u.What
	return result, nil
}

// untag removes tags, under all their names. The caller stores the chat.
func (s *state) untag(chat *Chat, tags []string) (result Result) {
	d := s.closingRules(chat)
	var names []string // the ticket may be in a department that does not know them as one tag
	for _, t := range tags {
		names = append(names, d.TagNames(t)...)
	}
	s.retagTicket(chat, nil, names)

	for _, t := range d.CurrentTags(tags) {
		if d.carriesTag(chat.Tags, t) {
			chat.Tags = d.withoutTag(chat.Tags, t)
			result = s.emitChat(chat, false, Event{Kind: ChatUntagged, Staff: s.env.Actor.ID, Value: t})
		}
	}
	return result
}
