// SPDX-License-Identifier: Apache-2.0

package desk

// DismissChat marks a missed chat as needing no follow-up. UndoChat reverses it.
type DismissChat struct {
	Chat uint64
	Why  string
}

func (x *DismissChat) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}

	switch {
	case !isPlainText(x.Why, 500):
		return Reply{}, refuseField(Invalid, FieldWhy)
	case chat.State != Missed && chat.List() != Missed:
		return Reply{}, &Error{Code: NotAllowed, Field: FieldMissed, Chat: chat.Number}
	}

	me := s.env.Actor.ID
	undoable := s.has(featureUndoDismiss) && chat.List() == Missed
	pending := get[PendingTicket](s, chatKey(chat.Number))
	wait := DismissedWait{
		Settled:    chat.Settled,
		Owed:       chat.Owed,
		OutOfReach: chat.OutOfReach,
		Undecided:  chat.Undecided,
		OwesTicket: s.owesTicket(chat),
	}

	if chat.State == Missed {
		s.endChat(chat, Dismissed, me)
	}

	s.settleWait(chat)
	if undoable {
		s.recordUndo(chat, undoDismiss, nil)
		chat.Undo.Wait = wait
		s.keepLapsedTicket(pending)
	}

	reply := s.addLine(chat, Line{From: FromStaff, By: me, Kind: NoteLine, Text: x.Why})
	put(s, chat)
	return reply.and(s.emitChat(chat, false, Event{Kind: ChatDismissed, Staff: me})), nil
}

// ResultDismiss is the Value of a reply if UndoChat returned a chat to the missed list.
const ResultDismiss = "dismiss"

// DismissedWait holds the values of a Chat that DismissChat overwrote.
type DismissedWait struct {
	Settled    uint64
	Owed       bool
	OutOfReach bool
	Undecided  bool
	OwesTicket bool // it had a PendingTicket that was not waived
}

// HasUndoDismiss reports whether the desk's feature level lets UndoChat reverse DismissChat.
func (r Reader) HasUndoDismiss() bool { return featureUndoDismiss.enabledAt(FeatureLevel(r.src)) }

// keepLapsedTicket keeps a pending ticket that settleWait has removed, for as long as the dismissal
// can be undone. p may be nil.
func (s *state) keepLapsedTicket(p *PendingTicket) {
	if p != nil && p.Lapsed {
		p.Waived = true
		put(s, p)
		s.startTimer(DueAddress, p.Chat, undoTimeout(undoDismiss, s.timeout))
	}
}

// restoreMissed returns a dismissed chat to its place on the missed list. It does not emit
// ChatMissed, which would notify the patron and call the webhooks again.
func (s *state) restoreMissed(chat *Chat, wait DismissedWait) (Reply, error) {
	if err := s.authorize(AnnotateChat, s.chatObject(chat)); err != nil {
		return Reply{}, err
	}

	settled := (chat.State == Dismissed || chat.State == Closed) && chat.FollowUp == "" && chat.PatronSeq <= chat.Settled
	if !settled || chat.Masked || chat.Ending == EndedBanned {
		return Reply{}, refuseField(NotFound, FieldUndo)
	}

	if chat.State == Dismissed {
		chat.State = Missed
		chat.ClosedAt = 0
		chat.ClosedBy = ""
		s.markWaitMoved(chat) // an email address may have been added since
	} else {
		chat.FollowUp = InMissed
	}

	chat.Settled = wait.Settled
	chat.Owed = wait.Owed
	chat.OutOfReach = wait.OutOfReach
	chat.Undecided = wait.Undecided

	if p := get[PendingTicket](s, chatKey(chat.Number)); p != nil && wait.OwesTicket {
		p.Waived = false
		put(s, p)
		if p.Lapsed {
			s.stopTimers(chat.Number, DueAddress)
		}
	}

	me := s.env.Actor.ID
	s.addLine(chat, Line{From: FromStaff, By: me, Kind: NoteLine, Text: "Dismissal undone."})
	return s.saveWrapUp(chat, me), nil
}
