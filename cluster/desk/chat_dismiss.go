// SPDX-License-Identifier: Apache-2.0

package desk

// DismissChat marks a missed chat as needing no follow-up. UndoChat reverses it.
type DismissChat struct {
	Chat uint64
	Why  string
}

func (x *DismissChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	switch {
	case !isPlainText(x.Why, 500):
		return Result{}, refuseField(Invalid, FieldWhy)
	case chat.State != Missed && chat.List() != Missed:
		return Result{}, &Error{Code: NotAllowed, Field: FieldMissed, Chat: chat.Number}
	}

	me := s.env.Actor.ID
	undoable := chat.List() == Missed
	wait := s.settleUndoably(chat, undoable, func() { s.endChat(chat, Dismissed, me) })
	if undoable {
		s.recordUndo(chat, undoDismiss, nil)
		chat.Undo.Wait = wait
	}

	result := s.addChatMessage(chat, ChatMessage{From: FromStaff, By: me, Kind: NoteMessage, Text: x.Why})
	put(s, chat)
	return result.and(s.emitChat(chat, false, Event{Kind: ChatDismissed, Staff: me})), nil
}

// ResultDismiss is the Value of a result if UndoChat returned a chat to the missed list.
const ResultDismiss = "dismiss"

// staysDismissed reports whether a dismissed chat has not been continued, masked or banned since.
func (c *Chat) staysDismissed() bool {
	settled := (c.State == Dismissed || c.State == Closed) && c.FollowUp == "" && c.PatronSeq <= c.Settled
	return settled && !c.Masked && c.CloseReason != EndedBanned
}

// Restorable reports whether UndoChat returns the chat to the missed list, until Reader.UndoDeadline.
func (c *Chat) Restorable() bool { return c.Undo.What == undoDismiss && c.staysDismissed() }

// DismissedChats lists up to limit chats that can still be restored, latest dismissal first. An empty
// department means all.
func (r Reader) DismissedChats(department string, limit int, now Time) (out []*Chat) {
	for chat := range each[Chat](r.src, Range{Index: byTime, Desc: true}) {
		if len(out) == limit || r.UndoDeadline(chat) < now {
			break
		}
		if chat.Restorable() && r.readable(chat) && (department == "" || chat.Department == department) {
			out = append(out, chat)
		}
	}
	return out
}

// restoreMissed returns a dismissed chat to its place on the missed list.
func (s *state) restoreMissed(chat *Chat, wait settledWait) (Result, error) {
	if err := s.authorize(AnnotateChat, s.chatObject(chat)); err != nil {
		return Result{}, err
	}

	if !chat.staysDismissed() {
		return Result{}, refuseField(NotFound, FieldUndo)
	}

	s.resumeChatWait(chat, wait)

	me := s.env.Actor.ID
	s.addChatMessage(chat, ChatMessage{From: FromStaff, By: me, Kind: NoteMessage, Text: "Dismissal undone."})
	return s.saveWrapUp(chat, me), nil
}
