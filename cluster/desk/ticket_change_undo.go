// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"hash/crc32"
	"slices"
)

// undoPoint records a ticket's latest change of assignee, status, snooze or spam flag, for
// UndoTicketChange. It holds no text and no address.
type undoPoint struct {
	From, To uint64 // the change emitted the events after From, up to To
	Undone   bool

	Assignment    bool // the change was an AssignTicket
	Before, After handlingValues

	// Who was out of office before the change.
	AssigneeAway, OwnerAway bool

	// What it changed in the merged tickets and forwards, as well as in the ticket itself.
	EndedReasons, AddedReasons []OpenReason
	Answers                    []answerTime
}

// handlingValues are the fields of a ticket that such a change can affect.
type handlingValues struct {
	Owner          ownerValues
	HandedOverFrom string `departure:"history"`
	Status         statusValues
	Snooze         snoozeValues
	Spam           bool
	ClosedAt       Time
	Unread         uint64
	ReadMarks      []TicketReadMarker

	// These are only compared, never restored.
	List         TicketState
	Parts, Waits uint64
}

// answerTime is an earlier value of Ticket.AnsweredAt.
type answerTime struct {
	Ticket uint64
	At     Time
}

func (s *state) handlingOf(t *Ticket) handlingValues {
	v := valuesOf(t)
	return handlingValues{
		Owner:          v.Owner,
		HandedOverFrom: t.HandedOverFrom,
		Status:         v.Status,
		Snooze:         v.Snooze,
		Spam:           v.Spam,
		ClosedAt:       t.ClosedAt,
		Unread:         v.Unread,
		ReadMarks:      v.ReadMarks,
		List:           t.List(),
		Parts:          uint64(len(t.Parts)),
		Waits:          uint64(len(s.waitingAddresses(t))),
	}
}

func (v handlingValues) needsStaff() bool { return v.List == TicketNew || v.List == TicketOpen }

// pendingUndo is an undoPoint whose command is still running.
type pendingUndo struct {
	undoPoint
	ticket  uint64
	reasons []OpenReason
}

// beginChange is called before a command changes t in a way that UndoTicketChange can reverse.
func (s *state) beginChange(t *Ticket, isAssignment bool) {
	p := pendingUndo{ticket: t.Number, reasons: openReasons(s.tx, s.withMerged(t))}
	p.From = s.meta.Seq
	p.Assignment = isAssignment
	p.Before = s.handlingOf(t)
	_, p.AssigneeAway = s.outOfOfficeOf(t.Assignee)
	_, p.OwnerAway = s.outOfOfficeOf(t.KeptFor)
	for _, part := range s.withMerged(t) {
		p.Answers = append(p.Answers, answerTime{part.Number, part.AnsweredAt})
	}
	s.pendingUndos = append(s.pendingUndos, p)
}

// storeUndoPoints runs after a command and the rules that follow from it, so that it sees their effects.
func (s *state) storeUndoPoints() {
	without := func(reasons, others []OpenReason) []OpenReason {
		return slices.DeleteFunc(slices.Clone(reasons), func(r OpenReason) bool { return slices.Contains(others, r) })
	}

	for _, p := range s.pendingUndos {
		t := s.loadTicket(p.ticket)
		reasons := openReasons(s.tx, s.withMerged(t))

		p.To = s.meta.Seq
		p.After = s.handlingOf(t)
		p.EndedReasons = without(p.reasons, reasons)
		p.AddedReasons = without(reasons, p.reasons)
		p.Answers = slices.DeleteFunc(p.Answers, func(a answerTime) bool { return s.loadTicket(a.Ticket).AnsweredAt == a.At })

		t.LastChange = p.undoPoint
		put(s, t)
	}
}

// IsLastChange reports whether seq is the Result.Seq of the change that UndoTicketChange would reverse.
func (t *Ticket) IsLastChange(seq uint64) bool {
	return t.LastChange.From < seq && seq <= t.LastChange.To
}

// NoAnswerChange returns the UndoTicketChange.Seq that reverses "no answer needed", or 0 if there is none.
func (t *Ticket) NoAnswerChange() uint64 {
	p := t.LastChange
	if !t.NeedsNoAnswer() || p.Before.Status.NoAnswer == t.NoAnswer || t.hasChangedSince(p.After) {
		return 0
	}
	return p.To
}

// hasChangedSince reports whether the ticket's owner, status or snooze differs from v, or it has been merged
// or masked.
func (t *Ticket) hasChangedSince(v handlingValues) bool {
	now := valuesOf(t)
	now.Owner.HandedOverBy = v.Owner.HandedOverBy
	same := now.Owner == v.Owner && now.Status == v.Status && t.List() == v.List && t.SnoozedUntil == v.Snooze.Until
	return !same || uint64(len(t.Parts)) != v.Parts || (t.Masked() && v.ClosedAt != 0)
}

// AssignmentUndone is the What of the entry that follows a hand-over which was undone. TicketEntry.Target is
// the account that has the ticket again, if any.
const AssignmentUndone = "assignment-undone"

// UndoTicketChange reverses a ticket's latest AssignTicket, SetTicketState, SnoozeTicket or MarkSpam. It
// fails with Conflict if the ticket has changed again.
//
// A ticket with newer messages is not taken off the open list. An assignment is then reversed alone, and
// any other change fails with NewerMessage.
type UndoTicketChange struct {
	Ticket uint64
	Seq    uint64 // the change's Result.Seq
}

func (x *UndoTicketChange) apply(s *state) (Result, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	p := t.LastChange
	switch {
	case t.Number != x.Ticket || !t.IsLastChange(x.Seq):
		return Result{}, refuseField(Conflict, FieldTicket)
	case p.Undone:
		return Result{Ticket: t.Number}, nil
	case t.hasChangedSince(p.After):
		return Result{}, refuseField(Conflict, FieldTicket)
	}

	news := unseenEntries(s.tx, s.withMerged(t), s.staffActor(), p.To, false)
	patronWrote := slices.ContainsFunc(news, (*TicketEntry).isIncoming) || uint64(len(s.waitingAddresses(t))) > p.After.Waits
	staysOpen := (patronWrote || len(news) > 0) && p.After.needsStaff() && !p.Before.needsStaff()
	if staysOpen && !p.Assignment {
		return Result{}, refuseField(NewerMessage, FieldEntry)
	}

	t.LastChange = undoPoint{From: p.From, To: p.To, Undone: true}
	if err := s.restoreOwner(t, p); err != nil {
		return Result{}, err
	}
	if !staysOpen {
		s.restoreStatus(t, p, patronWrote)
	}

	s.addUndoEntries(t, p.From)
	if wasDue := p.Before.needsStaff() || t.AsksIfAnswered(); wasDue && p.AssigneeAway {
		s.skipCover(t) // they had it in spite of their absence
	} else {
		s.coverIfDue(t)
	}
	return s.updateState(t).and(s.saveTicket(t, ValueUndone, "")), nil
}

// ValueUndone is the Value of the TicketChanged event of UndoTicketChange.
const ValueUndone = "undone"

// restoreOwner restores a ticket's assignee and department. An owner who has come back meanwhile gets the
// ticket instead of their deputy.
func (s *state) restoreOwner(t *Ticket, p undoPoint) error {
	owner := p.Before.Owner
	if !s.mayKeepTicket(owner.KeptFor, t) || s.checkAssignee(owner.KeptFor, t.Department) != nil {
		owner.KeptFor = ""
	} else if _, away := s.outOfOfficeOf(owner.KeptFor); p.OwnerAway && !away {
		owner.Assignee = owner.KeptFor
		owner.KeptFor = ""
	}

	queue := cmp.Or(owner.With, owner.Department)
	for _, department := range []string{queue, owner.Department} {
		if department == t.Queue() || department == t.Department {
			continue
		}
		if get[Department](s, departmentKey(department)) == nil {
			return refuseField(NotFound, FieldDepartment)
		}
		if err := s.checkTransferTarget(t.Department, "", department); err != nil {
			return err
		}
	}

	hasLeft := s.checkAssignee(owner.Assignee, t.Department) != nil || s.lockedOut(owner.Assignee, t)
	if owner.Assignee != t.Assignee && hasLeft {
		if p.Assignment {
			return refuseField(NotFound, FieldTo)
		}
		owner.Assignee = ""
	}

	var reason uint64
	switch {
	case p.Assignment:
	case owner.KeptFor != "":
		reason = TicketCovered
	case t.KeptFor != "":
		reason = TicketReturned
	}

	t.KeptFor = owner.KeptFor
	if owner.Assignee != t.Assignee || queue != t.Queue() {
		s.reassign(t, owner.Assignee, queue, reason)
	}

	s.setDepartment(t, owner.Department)
	t.With = owner.With
	t.CarriedOwner = owner.Carried
	t.HandedOverBy = owner.HandedOverBy
	t.HandedOverFrom = p.Before.HandedOverFrom
	put(s, t)
	return nil
}

// restoreStatus restores everything that decides which list a ticket is on. A snooze is not restored if it
// has run out, or the patron has written; the ticket is then open.
func (s *state) restoreStatus(t *Ticket, p undoPoint, patronWrote bool) {
	before := p.Before
	unread := t.Unread
	marks := t.ReadMarks
	if before.Unread > p.After.Unread {
		unread += before.Unread - p.After.Unread
		marks = before.ReadMarks
	}

	t.LeftAs = before.Status.LeftAs
	t.LeftAt = before.Status.LeftAt
	if before.Spam && !t.Spam {
		s.markSpam(t)
	} else if !before.Spam {
		s.unmarkSpam(t)
	}

	s.setSnooze(t, before.Snooze)
	if t.SnoozedUntil != 0 && (t.SnoozedUntil <= s.now || patronWrote) {
		s.unsnooze(t)
	}

	for _, a := range p.Answers {
		if part := s.loadTicket(a.Ticket); part != nil {
			part.AnsweredAt = a.At
			put(s, part)
		}
	}

	s.endReasons(t.Number, func(r OpenReason) bool { return slices.Contains(p.AddedReasons, r) })
	for _, reason := range p.EndedReasons {
		s.storeReason(reason)
	}

	s.restoreNoAnswer(t, before.Status.NoAnswer)
	s.updateState(t)
	if before.Spam && p.After.List != TicketClosed && !p.After.Spam {
		s.notifyClosed(t, s.meta.Seq)
	}

	// These come last, because closing a ticket sets them.
	t.Unread = unread
	t.ReadMarks = marks
	if t.State == TicketClosed && before.ClosedAt != 0 && !patronWrote {
		t.ClosedAt = before.ClosedAt
	}
	put(s, t)
}

// restoreNoAnswer sets Ticket.NoAnswer back to an entry's number or 0, along with the waits that depend on
// it. The caller calls updateState.
func (s *state) restoreNoAnswer(t *Ticket, number uint64) {
	if t.NoAnswer != number {
		s.undoNoAnswer(t, 0)
	}

	t.NoAnswer = number
	if e := get[TicketEntry](s, entryKey(t.Number, number)); e != nil && e.What == noAnswerUndone {
		e.What = noAnswer
		put(s, e)
		s.restoreAnswer(e)
	}
}

// addUndoEntries says in the thread where a ticket is again, if the thread shows a move or an assignment
// after the event with a sequence number.
func (s *state) addUndoEntries(t *Ticket, seq uint64) {
	entries := newestEntries(s.tx, t)
	shows := func(what string) bool {
		return slices.ContainsFunc(entries, func(e *TicketEntry) bool { return e.Seq > seq && e.What == what })
	}

	moved := shows(MovedToDepartment)
	if moved {
		s.addMoveEntry(t, MovedToDepartment, t.Queue())
	}
	if shows(AssignedToStaff) || (moved && t.Assignee != "") {
		s.addMoveEntry(t, AssignmentUndone, t.Assignee)
	}
}

// tagChecksum returns the value of Ticket.Untagged for a tag.
func tagChecksum(tag string) uint64 { return 1 + uint64(crc32.ChecksumIEEE([]byte(tag))) }
