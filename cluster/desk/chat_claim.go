// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ClaimChat makes the actor the owner of a waiting or missed chat. The first claim in the log wins;
// the refusal of a later one says who won and when. If a colleague has promised to take the chat,
// claiming it needs Force; otherwise the refusal is a Conflict with Field "promise", and At is the
// time they promised.
type ClaimChat struct {
	Chat  uint64
	Force bool
}

func (x *ClaimChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, ClaimWaiting)
	if err != nil {
		return Result{}, err
	}

	me := s.env.Actor.ID
	if chat.List() == Missed {
		s.markOutOfReach(chat)
	}
	if chat.State == Closed && chat.List() == Missed {
		chat.State = Missed
		chat.Owner = ""
		chat.ClosedAt = 0
		chat.ClosedBy = ""
		if !chat.Left() {
			chat.CloseReason = ""
		}
	}

	switch chat.State {
	case Claimed:
		if chat.Owner == me {
			return Result{Chat: chat.Number, Staff: me}, nil
		}
		return Result{}, chat.refuseTaken()
	case Closed, Dismissed, Ticketed:
		return Result{}, chat.refuseOver()
	}

	if by := chat.Promise.By; chat.State == Waiting && by != "" && by != me && !x.Force {
		return Result{}, &Error{Code: Conflict, Field: FieldPromise, Staff: by, At: chat.Promise.Until, Chat: chat.Number}
	}
	return s.setOwner(chat, me, ""), nil
}

// setOwner makes account the only owner of a chat.
func (s *state) setOwner(chat *Chat, account, value string) Result {
	before := chat.Owner
	promised := chat.Promise.By
	if chat.State == Waiting && value != ValueUndo {
		s.countWait(chat)
	}
	if chat.State == Claimed {
		s.restartWait(chat)
		chat.Owed = true
	}
	if chat.State == Waiting && chat.Owed && lastExchange(s.tx, chat).writer == account {
		chat.Owed = false // it is back with the account that wrote last, so nothing was handed over
	}

	s.stopTimers(chat.Number, TimerRing, TimerRingAck, TimerTransfer, TimerGrace, TimerRering, TimerPurge)
	s.passPromise(chat, account)
	chat.ToTag = false
	if chat.Undo.What != undoRelease || chat.Undo.By == account { // kept, so that UndoChat can say who owns it now
		chat.Undo = ChatUndo{}
	}

	chat.State = Claimed
	chat.Owner = account
	chat.ReleasedBy = ""
	chat.ClaimedAt = s.now
	chat.Offer = TransferOffer{}
	chat.LostAt = 0
	chat.OwnerLossNotified = false
	chat.Joined = withoutString(chat.Joined, account)
	chat.Watching = withoutString(chat.Watching, account)
	chat.Partner = s.partnerOf(chat, account)
	chat.With = ""
	s.restartSilence(chat)
	put(s, chat)
	concerned := withoutString(append(s.rungFallbacks(chat), before, promised), "")

	result := s.emitChat(chat, true, Event{
		Kind:     ChatClaimed,
		Staff:    account,
		To:       before,
		Value:    value,
		Audience: toStaff(concerned...),
	})

	result.Staff = account
	s.helpAnswered(chat, account)
	if before != "" && before != account {
		s.ringIfFreed(before)
	}
	return result
}

func withoutString(words []string, w string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(x string) bool { return x == w })
}

// ReleaseChat returns a chat to the queue.
type ReleaseChat struct{ Chat uint64 }

func (x *ReleaseChat) apply(s *state) (Result, error) {
	chat, err := s.ownedChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	s.recordUndo(chat, undoRelease, nil)
	return s.requeue(chat, released, ""), nil
}

// JoinChat lets the actor write in a colleague's chat or, with Watch, only read it.
type JoinChat struct {
	Chat  uint64
	Watch bool
}

func (x *JoinChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	me := s.env.Actor.ID
	switch {
	case s.env.Actor.Kind != StaffKind:
		return Result{}, refuse(NotAllowed)
	case chat.State != Claimed:
		return Result{}, chat.refuseUnclaimed()
	case chat.Owner == me || (slices.Contains(chat.Joined, me) && !x.Watch):
		return Result{Chat: chat.Number}, nil
	}

	s.auditRead(AuditChat, chat.Number)

	chat.Joined = withoutString(chat.Joined, me)
	chat.Watching = withoutString(chat.Watching, me)
	if x.Watch {
		chat.Watching = append(chat.Watching, me)
	} else {
		chat.Joined = append(chat.Joined, me)
	}

	put(s, chat)
	result := s.emitChat(chat, true, Event{Kind: StaffJoined, Staff: me})
	s.helpAnswered(chat, me)
	return result, nil
}

// UnjoinChat undoes JoinChat.
type UnjoinChat struct{ Chat uint64 }

func (x *UnjoinChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}
	if !slices.Contains(chat.Helpers(), s.env.Actor.ID) {
		return Result{}, refuseField(NotFound, FieldJoined)
	}
	return s.partChat(chat, ""), nil
}

// partChat removes the actor from a colleague's chat. In an urgent chat, the patron is not notified
// when a watcher leaves.
func (s *state) partChat(chat *Chat, value string) Result {
	me := s.env.Actor.ID
	notifyPatron := slices.Contains(chat.Joined, me) || s.urgent(chat.Number) == nil
	chat.Joined = withoutString(chat.Joined, me)
	chat.Watching = withoutString(chat.Watching, me)
	put(s, chat)
	s.freeHelpers(chat)
	return s.emitChat(chat, notifyPatron, Event{Kind: StaffLeft, Staff: me, Value: value, Audience: toStaff(me)})
}
