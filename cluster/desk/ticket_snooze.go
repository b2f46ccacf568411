// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"strconv"
	"time"
)

// maxSnooze is the longest time for which a ticket can be snoozed.
const maxSnooze = 366 * 24 * time.Hour

// SnoozeTicket snoozes a ticket until a given time, or until its patron writes. A zero Until ends
// the snooze. An unassigned ticket is assigned to the actor. It fails with NewerMessage if the ticket
// has entries that the actor hasn't seen.
type SnoozeTicket struct {
	Ticket uint64
	Until  Time
	Seen   uint64 // as SetTicketState.Seen
}

func (x *SnoozeTicket) apply(s *state) (Result, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if x.Until != 0 && (x.Until <= s.now || x.Until.Sub(s.now) > maxSnooze) {
		return Result{}, refuseField(Invalid, FieldUntil)
	}
	if err := s.checkSeen(t, x.Seen); err != nil {
		return Result{}, err
	}

	s.beginChange(t, false)
	s.endSnooze(t)
	if x.Until != 0 {
		s.unmarkSpam(t)
		t.SnoozedUntil = x.Until
		t.SnoozedBy = s.staffActor()
		put(s, snoozeTimer(t))
		if t.Assignee == "" && s.mayKeepTicket(t.SnoozedBy, t) {
			s.assignByStaff(t, t.SnoozedBy, "")
		}
	}
	return s.updateState(t).and(s.saveTicket(t, ValueSnoozed, "")), nil
}

// snoozeTimer returns the timer that ends a ticket's snooze.
func snoozeTimer(t *Ticket) *Timer {
	return &Timer{Kind: TimerSnooze, At: t.SnoozedUntil, Name: strconv.FormatUint(t.Number, 10)}
}

// endSnooze clears a ticket's snooze and its Back flag. The caller stores it.
func (s *state) endSnooze(t *Ticket) {
	if t.SnoozedUntil != 0 {
		remove(s, snoozeTimer(t))
	}
	t.SnoozedUntil = 0
	t.SnoozedBy = ""
	t.Back = false
}

// unsnooze ends a ticket's snooze and sets Back. An unassigned ticket goes to the account that
// snoozed it. The caller stores it.
func (s *state) unsnooze(t *Ticket) {
	if p := get[Staff](s, staffKey(t.SnoozedBy)); t.Assignee == "" && p != nil && !p.Disabled && s.mayAnswer(p, t) {
		t.Assignee = p.Account
	}
	s.endSnooze(t)
	t.Back = true
	s.keepTicketOpen(t) // even if what ended the snooze is dealt with
}

// snoozeDue handles the end of a snooze. The ticket reopens regardless of who wrote last.
func (s *state) snoozeDue(name string) Result {
	number, _ := strconv.ParseUint(name, 10, 64)
	t := s.loadTicket(number)
	if t == nil || t.SnoozedUntil == 0 || t.SnoozedUntil > s.now {
		return Result{}
	}

	by := t.SnoozedBy
	s.unsnooze(t)
	s.cover(t)
	t.Unread++
	s.setRestingState(t, TicketOpen)
	s.addEntry(t, TicketEntry{Kind: EntrySystem, From: FromSystem, By: by, What: "back"})
	s.notifyAssignee(t, StaffSnoozeEnded, 0)
	return s.saveTicket(t, ValueBack, "")
}

// Values of TicketEntry.What that record what happened to a snooze. TicketEntry.SnoozedUntil is its date.
const (
	SnoozeEndedEarly = "snooze-ended-early"
	SnoozeRestored   = "snooze-restored"
)

// recordSnoozeChanges runs after each command. It adds an entry for each snooze that the command has ended
// early, so that its date is not lost, and for each that an undo has brought back.
func (s *state) recordSnoozeChanges() {
	var undoes, undoesSnooze bool
	switch s.env.Command.(type) {
	case *UndoTicketChange:
		undoes = true
		undoesSnooze = true
	case *UnmergeTicket, *UndoReply:
		undoes = true
	}

	for _, c := range s.ticketChanges {
		if c.before == nil || (c.before.SnoozedUntil == 0 && !undoes) {
			continue
		}

		e := TicketEntry{Kind: EntrySystem, From: FromSystem, By: s.staffActor()}
		switch t := get[Ticket](s, ticketKey(c.number)); {
		case t == nil || t.Masked():
			continue
		case c.before.SnoozedUntil == 0 && t.SnoozedUntil != 0:
			e.What = SnoozeRestored
			e.SnoozedUntil = t.SnoozedUntil
		case c.before.SnoozedUntil > s.now && t.SnoozedUntil == 0 && !undoesSnooze:
			e.What = SnoozeEndedEarly
			e.SnoozedUntil = c.before.SnoozedUntil
			s.snoozeEnded = min(cmp.Or(s.snoozeEnded, e.SnoozedUntil), e.SnoozedUntil)
		default:
			continue
		}
		s.addEntry(s.loadTicket(c.number), e)
	}
}
