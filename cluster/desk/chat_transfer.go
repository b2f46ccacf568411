// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// TransferChat offers a chat to a colleague, who has to accept it, or moves it to the front of a
// department's queue. Exactly one of To and Department is set. Outside its library, a chat can go
// only to partners, and it still belongs to that library.
type TransferChat struct {
	Chat       uint64
	To         string // account
	Department string
	Why        string // added as a note for the recipient; at most 500 bytes
}

func (x *TransferChat) apply(s *state) (Result, error) {
	chat, err := s.ownedChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	if err := firstError(checkShort(x.Why, FieldWhy, 500), chat.checkNotPractice()); err != nil {
		return Result{}, err
	}
	if (x.To == "") == (x.Department == "") {
		return Result{}, refuseField(Invalid, FieldTo)
	}

	// A colleague who is already in the chat may take it over, whatever their library.
	inChat := slices.Contains(chat.parties(), x.To)
	if err := s.checkTransferTarget(chat.Department, x.To, x.Department); err != nil && !inChat {
		return Result{}, err
	}
	if x.Department != "" {
		return s.transferToDepartment(chat, x.Department, x.Why)
	}

	p := get[Staff](s, staffKey(x.To))
	switch {
	case !p.worksAs(RoleTrainee):
		return Result{}, refuseField(NotFound, FieldTo)
	case x.To == chat.Owner:
		return Result{}, refuseField(Invalid, FieldTo)
	}

	if err := s.checkFree(chat, x.To); err != nil {
		return Result{}, err
	}

	s.addTransferNote(chat, p.PublicName, x.Why)
	return s.offer(chat, TransferOffer{To: x.To, By: s.env.Actor.ID, At: s.now, Why: x.Why}), nil
}

// offer offers a chat to a colleague.
func (s *state) offer(chat *Chat, o TransferOffer) Result {
	chat.Offer = o
	put(s, chat)
	s.startTimer(TimerTransfer, chat.Number, s.timeout(TimeoutTransfer))
	result := s.emitChat(chat, false, Event{Kind: TransferOffered, Staff: o.By, To: o.To, Audience: toStaff(o.To)})
	result.Staff = o.To
	return result
}

// addTransferNote adds a note with the recipient and reason of a transfer. The caller stores the chat.
func (s *state) addTransferNote(chat *Chat, to, why string) {
	if why != "" {
		s.addChatMessage(chat, ChatMessage{From: FromStaff, By: s.env.Actor.ID, Kind: NoteMessage, Text: "For " + to + ": " + why})
	}
}

// transferToDepartment moves a chat to the front of a department's queue. It refuses a department
// without staff online.
func (s *state) transferToDepartment(chat *Chat, id, why string) (Result, error) {
	d := get[Department](s, departmentKey(id))
	toPartner := s.leavesLibrary(chat.Department, id)
	switch {
	case d == nil:
		return Result{}, refuseField(NotFound, FieldDepartment)
	case id == chat.Department:
		return Result{}, refuseField(Invalid, FieldDepartment)
	case d.TicketsOnly:
		return Result{}, refuseField(Offline, FieldTicketsOnly)
	case s.staffOf(d).state() == StateClosed, toPartner && s.ownStaffOf(d).state() == StateClosed:
		return Result{}, &Error{Code: Offline, Field: FieldDepartment, Chat: chat.Number}
	}

	s.addTransferNote(chat, d.Name, why)
	before := Audience{Staff: []string{chat.Owner}, Departments: s.answeringDepartments(chat.Department)}
	owner := chat.Owner
	s.releaseFromOwner(chat)
	chat.Owed = true

	if toPartner {
		chat.With = id
	} else {
		chat.Tags = s.movedTags(chat.Tags, chat.Department, id)
		chat.Department = id
		chat.NoStore = chat.NoStore || d.NoStore
	}

	chat.Queued = s.frontOfQueue(chat.Department, chat.Queued)
	chat.Undo = ChatUndo{}
	put(s, chat)
	result := s.emitChat(chat, true, Event{Kind: ChatTransferred, Staff: owner, Value: chat.With, Audience: before})
	s.ring(chat)
	if len(chat.Attached) == 0 {
		s.startTimer(TimerPatronGone, chat.Number, s.timeout(TimeoutPatronGone))
	}

	s.ringIfFreed(owner)
	return result, nil
}

// frontOfQueue returns a Chat.Queued value, no later than since, that sorts first in a department's
// queue.
func (s *state) frontOfQueue(department string, since Time) Time {
	if chat := scanFirst[Chat](s.tx, chatsIn(Waiting, department)); chat != nil {
		return min(since, chat.Queued-1)
	}
	return since
}

// AcceptTransfer accepts a chat that a colleague offered.
type AcceptTransfer struct{ Chat uint64 }

func (x *AcceptTransfer) apply(s *state) (Result, error) {
	chat, err := s.offeredChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	return s.setOwner(chat, s.env.Actor.ID, ValueTransfer), nil
}

// DeclineTransfer gives an offered chat back to its owner.
type DeclineTransfer struct{ Chat uint64 }

func (x *DeclineTransfer) apply(s *state) (Result, error) {
	chat, err := s.offeredChat(x.Chat)
	if err != nil {
		return Result{}, err
	}
	return s.endOffer(chat, TransferDeclined, ""), nil
}

// offeredChat loads a chat that is offered to the actor.
func (s *state) offeredChat(number uint64) (*Chat, error) {
	chat, allowed := s.visibleChat(number, AnswerOffer)
	if !allowed {
		return nil, refuseField(NotFound, FieldOffer)
	}
	return chat, nil
}

// answeredByOwner is the event Value for an automatic offer (TransferOffer.Late) that was withdrawn because
// the owner replied.
const answeredByOwner = "answered"

// manualOffer is the N of TransferDeclined and TransferLapsed if staff made the offer.
const manualOffer = 1

// IsFailedTransfer reports whether a transfer that staff offered was declined or not answered. It is
// false for automatic offers.
func (e *Event) IsFailedTransfer() bool {
	return (e.Kind == TransferDeclined || e.Kind == TransferLapsed) && e.N == manualOffer
}

// endOffer ends a chat's transfer offer. An automatic offer moves on to the next free colleague,
// unless the owner has replied.
func (s *state) endOffer(chat *Chat, kind EventKind, value string) Result {
	o := chat.Offer
	if o.To == "" {
		return Result{}
	}

	s.stopTimers(chat.Number, TimerTransfer)
	chat.Offer = TransferOffer{}
	if o.Late {
		chat.Declined = unique(append(chat.Declined, o.To))
	}

	e := Event{Kind: kind, Staff: o.By, To: o.To, Value: value, Audience: toStaff(o.To)}
	if !o.Late {
		e.N = manualOffer
		s.oweAfterFailedTransfer(chat, o.At)
	}

	put(s, chat)
	result := s.emitChat(chat, false, e)
	if o.Late && value != answeredByOwner {
		result = result.and(s.offerToFree(chat))
	}
	return result
}

// oweAfterFailedTransfer makes the patron wait for the owner, whose last reply before the offer may
// only have announced the transfer. The caller stores the chat.
func (s *state) oweAfterFailedTransfer(chat *Chat, offered Time) {
	answer := lastExchange(s.tx, chat).answer
	repliedSince := answer != nil && answer.At > offered
	if chat.Owed || repliedSince {
		return
	}

	s.restartWait(chat)
	chat.Owed = true
	if chat.Silent == silentNotified { // a patron who was asked whether they are there must still answer
		s.restartSilence(chat)
	}
}
