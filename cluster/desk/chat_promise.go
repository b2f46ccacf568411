// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// WaitPromise is a commitment that staff will attend to a patron by a certain time. It moves with the
// chat: it has no holder while the chat is back in the queue, and the next owner inherits it.
type WaitPromise struct {
	By       string `departure:"history"` // account; "" = no holder, or no promise
	Until    Time   // 0 = there is no promise
	Reminded bool
	Replied  bool `since:"7"` // staff have replied since, so it ends without an apology
}

// MaxPromiseMinutes is the longest wait that can be promised, in minutes.
const MaxPromiseMinutes = 60

// PromiseWait promises the patron that the actor will be with them within Minutes (!wait).
// Colleagues see the promise too. Meanwhile a waiting chat doesn't ring, and others need Force to
// claim it.
//
// The actor keeps the promise by claiming the chat or, if it is already claimed, by replying with
// text, and is reminded shortly before the deadline. If the promise lapses, both sides are
// notified, a waiting chat rings again, and a claimed one is offered to a free colleague. A reply may only say that
// the search goes on, so the wait keeps running until its deadline or EndPromise.
type PromiseWait struct {
	Chat    uint64
	Minutes uint64
	Text    string `since:"7"` // announces the wait in the conversation, in the patron's language
}

func (x *PromiseWait) apply(s *state) (Result, error) {
	me := s.env.Actor.ID
	action := ClaimWaiting
	if chat := get[Chat](s, chatKey(x.Chat)); chat != nil && chat.Owner == me {
		action = HandleChat
	}

	chat, err := s.chat(x.Chat, action)
	if err != nil {
		return Result{}, err
	}

	switch at, over := chat.ended(); {
	case s.env.Actor.Kind != StaffKind:
		return Result{}, refuse(NotAllowed)
	case x.Minutes == 0 || x.Minutes > MaxPromiseMinutes:
		return Result{}, refuseField(Invalid, FieldMinutes)
	case checkShort(x.Text, FieldText, 500) != nil:
		return Result{}, refuseField(Invalid, FieldText)
	case over:
		return Result{}, &Error{Code: Ended, Staff: chat.ClosedBy, At: at, Chat: chat.Number}
	case chat.State == Claimed && chat.Owner != me:
		return Result{}, chat.refuseTaken()
	case chat.State == Waiting && chat.Promise.By != "" && chat.Promise.By != me:
		return Result{}, &Error{
			Code:  Conflict,
			Field: FieldPromise,
			Staff: chat.Promise.By,
			At:    chat.Promise.Until,
			Chat:  chat.Number,
		}
	}

	wait := time.Duration(x.Minutes) * time.Minute
	chat.Promise = WaitPromise{By: me, Until: s.now.Add(wait)}
	s.stopTimers(chat.Number, TimerRing, TimerRingAck)
	s.stopSilenceTimer(chat)
	chat.Owed = true
	if x.Text != "" {
		s.addChatMessage(chat, ChatMessage{From: FromSystem, Kind: TextMessage, Text: x.Text})
	}
	put(s, chat)

	s.startTimer(TimerPromise, chat.Number, wait-remindBefore(wait))

	return s.emitChat(chat, true, Event{
		Kind:  WaitPromised,
		Staff: me,
		N:     x.Minutes,
		Ref:   uint64(chat.Promise.Until),
	}), nil
}

// EndPromise ends the promised wait in the actor's chat before its deadline.
type EndPromise struct{ Chat uint64 }

func (x *EndPromise) apply(s *state) (Result, error) {
	chat, err := s.ownedChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	if chat.Promise.Until == 0 {
		return Result{Chat: chat.Number}, nil
	}
	return s.endPromise(chat), nil
}

// endPromise ends a promise that was kept.
func (s *state) endPromise(chat *Chat) Result {
	s.clearPromise(chat)
	s.restartSilence(chat)
	put(s, chat)
	return s.emitChat(chat, true, Event{Kind: WaitEnded, Staff: s.staffActor()})
}

// remindBefore returns how long before the end of a promised wait its reminder comes: early enough
// to finish a sentence elsewhere.
func remindBefore(wait time.Duration) time.Duration { return min(wait/4, time.Minute) }

// clearPromise removes a promise that was kept or no longer matters.
func (s *state) clearPromise(chat *Chat) {
	chat.Promise = WaitPromise{}
	s.stopTimers(chat.Number, TimerPromise)
}

// passPromise moves a chat's promise to its new owner ("" = the queue) and schedules a new
// reminder. A promise to claim a waiting chat is fulfilled by any claim. The caller stores the
// chat.
func (s *state) passPromise(chat *Chat, to string) {
	if chat.Promise.Until == 0 || (chat.State == Waiting && chat.Promise.By != "") {
		s.clearPromise(chat)
		return
	}

	chat.Promise.By = to
	if to != "" {
		left := max(0, chat.Promise.Until.Sub(s.now))
		chat.Promise.Reminded = false
		s.startTimer(TimerPromise, chat.Number, left-remindBefore(left))
	}
}

// promiseDue handles the promise timer. The first expiry reminds the holder, and the second lapses
// the promise.
func (s *state) promiseDue(chat *Chat) Result {
	p := chat.Promise
	switch {
	case p.Until == 0 || (chat.State != Waiting && chat.State != Claimed):
		return Result{}
	case p.Reminded && p.Replied && !chat.Owed:
		return s.endPromise(chat)
	case p.Reminded:
		return s.lapsePromise(chat)
	}

	chat.Promise.Reminded = true
	put(s, chat)

	left := max(0, p.Until.Sub(s.now))
	s.startTimer(TimerPromise, chat.Number, left)
	if p.By == "" {
		return Result{}
	}

	e := Event{Kind: WaitDue, Chat: chat.Number, Department: chat.Department, Staff: p.By, N: uint64(left / time.Second)}
	return s.emitTo(p.By, e)
}

// lapsePromise ends a broken promise and notifies the patron and the holder. A waiting chat rings
// again, and a claimed one is offered to a colleague.
func (s *state) lapsePromise(chat *Chat) Result {
	by := chat.Promise.By
	s.clearPromise(chat)
	if chat.State == Claimed {
		chat.Lapsed = s.now
	}

	put(s, chat)
	e := Event{Kind: WaitLapsed, Staff: by}
	if by != "" {
		e.Audience = toStaff(by)
	}

	result := s.emitChat(chat, true, e)
	switch {
	case chat.State == Claimed:
		chat.Declined = nil
		result = result.and(s.offerToFree(chat))
	case chat.State == Waiting && by != "": // else it is ringing already
		result = result.and(s.ring(chat))
	}

	return result
}

// offerToFree offers a claimed chat whose promise has lapsed to the free colleague with the fewest
// chats. No colleague gets the offer twice.
func (s *state) offerToFree(chat *Chat) Result {
	d := get[Department](s, departmentKey(chat.Department))
	if d == nil || chat.Offer.To != "" || chat.Practice() || s.urgent(chat.Number) != nil || len(chat.Attached) == 0 {
		return Result{}
	}

	free := slices.DeleteFunc(s.staffOf(d).free, func(a string) bool {
		return slices.Contains(chat.parties(), a) || slices.Contains(chat.Declined, a)
	})
	if len(free) == 0 {
		return Result{}
	}

	to := slices.MinFunc(free, func(a, b string) int {
		return cmp.Or(cmp.Compare(len(s.ownedBy(a)), len(s.ownedBy(b))), cmp.Compare(a, b))
	})
	return s.offer(chat, TransferOffer{To: to, By: chat.Owner, At: s.now, Late: true})
}

// withdrawLateOffer withdraws an offer made by offerToFree, because the owner has replied. The caller
// stores the chat.
func (s *state) withdrawLateOffer(chat *Chat) {
	if chat.Offer.Late {
		s.endOffer(chat, TransferLapsed, answeredByOwner)
	}
}
