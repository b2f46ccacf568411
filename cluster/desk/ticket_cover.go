// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// A ticket keeps its owner while they are out of office. If it needs a reply meanwhile, their
// deputy or department covers for them: the ticket is reassigned until no one is waiting, and
// Ticket.KeptFor records the owner.

// Values of Event.N for automatic TicketAssigned events.
const (
	TicketCovered  = 1 // its owner is out of office
	TicketReturned = 2 // returned to its owner
)

// coveredKey is the byAssignee prefix of the tickets that others are covering for an account.
func coveredKey(account string) key { return key("").word(account).word("kept") }

// MaxOutOfOffice is the longest out-of-office period.
const MaxOutOfOffice = 366 * 24 * time.Hour

// OutOfOffice holds a staff member's out-of-office settings.
type OutOfOffice struct {
	Until  Time   `rewind:"keep"`    // return date; 0 = not set
	Deputy string `departure:"skip"` // account that covers for them, also on rota days off; "" = their department
}

// Overlaps reports whether part of a shift lies between now and the return date.
func (a OutOfOffice) Overlaps(shift Interval, now Time) bool {
	return max(shift.From, now) < min(shift.To, a.Until)
}

// SetOutOfOffice sets a staff member's return date and deputy. Tickets that are assigned to them and need a
// reply are reassigned immediately, and are returned if the period is ended early.
type SetOutOfOffice struct {
	OutOfOffice OutOfOffice
	Account     string `since:"15"` // "" = the actor
}

func (x *SetOutOfOffice) apply(s *state) (Result, error) {
	account := cmp.Or(x.Account, s.staffActor())
	a := x.OutOfOffice
	if !maySetOutOfOffice(s.tx, subjectOf(s.tx, s.env.Actor), get[Staff](s, staffKey(account))) {
		return Result{}, refuse(NotAllowed)
	}
	if a.Until != 0 && (a.Until <= s.now || a.Until.Sub(s.now) > MaxOutOfOffice) {
		return Result{}, refuseField(Invalid, FieldUntil)
	}
	if p := get[Staff](s, staffKey(a.Deputy)); a.Deputy != "" && (!p.worksAs(RoleOperator) || a.Deputy == account) {
		return Result{}, refuseField(NotFound, "deputy")
	}

	duty := loadDuty(s.tx, account)
	back := duty.OutOfOffice.Until > s.now && a.Until == 0
	duty.OutOfOffice = a
	put(s, duty)
	if account != s.staffActor() {
		s.auditChange("out of office of " + account)
	}
	if duty.Standby != Unavailable {
		s.updateDuty(account)
	}

	if back {
		for _, t := range find[Ticket](s, Range{Index: byAssignee, Prefix: string(coveredKey(account))}) {
			s.endCover(s.loadTicket(t.Number))
		}
	}

	if a.Until != 0 {
		s.coverWaiting(account)
	}
	return Result{Seq: s.meta.Seq, Staff: account}, nil
}

// coverWaiting covers an account's tickets that need a reply.
func (s *state) coverWaiting(account string) {
	for _, list := range []TicketState{TicketNew, TicketOpen, ListAnswerCheck} {
		for _, t := range find[Ticket](s, Range{Index: byAssignee, Prefix: string(key("").word(account).word(string(list)))}) {
			s.cover(s.loadTicket(t.Number))
		}
	}
}

// maySetOutOfOffice reports whether who may set the out-of-office period of p, which may be nil. Besides
// p, admins may, and so may the leads of p's departments who work for the same library.
func maySetOutOfOffice(src ReadTx, who AccessSubject, p *Staff) bool {
	switch {
	case !p.worksAs(RoleOperator):
		return false
	case who.Kind == StaffKind && who.ID == p.Account:
		return true
	case Can(who, ManageStaff, AccessObject{}):
		return true
	case !Can(who, ManageDepartment, AccessObject{Departments: p.Departments}):
		return false
	}

	// A department outside every library can have members from several.
	ours := employers(src, who.Departments)
	theirs := employers(src, p.Departments)
	return overlap(ours, theirs) || len(ours)+len(theirs) == 0
}

// employers returns the IDs of the libraries that the departments belong to.
func employers(src ReadTx, departments []string) (ids []string) {
	for _, department := range departments {
		if l := libraryOf(src, department); l != nil {
			ids = append(ids, l.ID)
		}
	}
	return ids
}

// MaySetOutOfOffice reports whether the actor may set a staff member's out-of-office settings.
func (r Reader) MaySetOutOfOffice(p *Staff) bool { return maySetOutOfOffice(r.src, *r.who, p) }

// OutOfOffice returns an account's out-of-office settings. Until is 0 if it has passed.
func (r Reader) OutOfOffice(account string, now Time) OutOfOffice {
	if !r.require(ReadDirectory) {
		return OutOfOffice{}
	}
	duty := loadDuty(r.src, account)
	if duty.OutOfOffice.Until <= now {
		duty.OutOfOffice.Until = 0
	}
	return duty.OutOfOffice
}

// isOutOfOffice reports whether p is out of office: either until a date that they set, or because a rota
// gives them the day off, no other rota gives them a shift, and they are not at work anyway.
func (s *state) isOutOfOffice(p *Staff, duty *Duty) bool {
	if duty.OutOfOffice.Until > s.now {
		return true
	}

	var day *RotaDay
	var calendars []*Calendar
	for _, id := range p.Departments {
		if c := dutyCalendar(s.tx, id); c != nil {
			calendars = append(calendars, c)
			if d := c.dayAt(s.now); d != nil && slices.Contains(d.Off, p.Account) {
				day = d
			}
		}
	}

	return day != nil && !onDuty(duty.State) && !s.worksWithoutShifts(p, duty) &&
		!slices.ContainsFunc(calendars, func(c *Calendar) bool { return c.hasShift(p.Account, day.Interval) })
}

// outOfOfficeOf returns an account's out-of-office settings, and whether they are out of office now.
func (s *state) outOfOfficeOf(account string) (OutOfOffice, bool) {
	p := get[Staff](s, staffKey(account))
	if p == nil {
		return OutOfOffice{}, false
	}
	duty := loadDuty(s.tx, account)
	return duty.OutOfOffice, s.isOutOfOffice(p, duty)
}

// cover reassigns a ticket whose assignee is out of office to their deputy or, if the deputy is
// also away or lacks access, to its department. If the assignee was covering for an owner who is
// back, the ticket returns to that owner.
func (s *state) cover(t *Ticket) {
	if t.Assignee == "" || t.Spam {
		return
	}

	outOfOffice, away := s.outOfOfficeOf(t.Assignee)
	if !away {
		return
	}
	if _, away := s.outOfOfficeOf(t.KeptFor); !away && t.KeptFor != "" && s.mayKeepTicket(t.KeptFor, t) {
		s.endCover(t)
		return
	}

	to := outOfOffice.Deputy
	if _, away := s.outOfOfficeOf(to); away || !s.mayKeepTicket(to, t) || !s.mayAnswer(get[Staff](s, staffKey(to)), t) {
		to = ""
	}

	t.KeptFor = cmp.Or(t.KeptFor, t.Assignee)
	s.reassign(t, to, "", TicketCovered)
}

// isDue reports whether a ticket's assignee has to act. t may be nil.
func (t *Ticket) isDue() bool {
	return t.needsStaff() || (t != nil && t.Merged == 0 && t.AsksIfAnswered())
}

// coverNewlyDue runs after each command, so that none can leave a ticket with an absent assignee by putting
// it on their list.
func (s *state) coverNewlyDue() {
	for _, c := range s.ticketChanges {
		if c.before == nil || slices.Contains(s.uncovered, c.number) {
			continue
		}

		t := get[Ticket](s, ticketKey(c.number))
		if !t.isDue() {
			continue
		}
		assignedByMerge := t.CarriedOwner.From != 0 && t.CarriedOwner.From != c.before.CarriedOwner.From
		if !c.before.isDue() || assignedByMerge {
			s.coverIfDue(s.loadTicket(c.number))
		}
	}
}

// coverIfDue covers a ticket that is due, unless its assignee is the actor, and so evidently at work.
func (s *state) coverIfDue(t *Ticket) {
	if t.isDue() && t.Assignee != s.staffActor() {
		s.cover(t)
	}
}

// skipCover exempts a ticket from coverNewlyDue, because staff have chosen its assignee.
func (s *state) skipCover(t *Ticket) { s.uncovered = append(s.uncovered, t.Number) }

// unassignOrphaned unassigns a waiting ticket whose assignee can no longer answer it.
func (s *state) unassignOrphaned(t *Ticket) {
	if !t.Spam && t.Assignee != "" && s.assigneeDeparted(t) {
		s.assign(t, "", "")
	}
}

// endCover returns a covered ticket to its owner.
func (s *state) endCover(t *Ticket) {
	owner := t.KeptFor
	t.KeptFor = ""
	if owner != "" && owner != t.Assignee && s.mayKeepTicket(owner, t) {
		s.reassign(t, owner, "", TicketReturned)
	} else if owner != "" {
		put(s, t)
	}
}

// assignByStaff applies a manual assignment. Claiming an unassigned ticket, or unassigning one, keeps its
// out-of-office owner. If the new assignee has set an out-of-office period and the ticket needs a reply,
// it is covered immediately.
func (s *state) assignByStaff(t *Ticket, to, department string) Result {
	me := s.staffActor()
	covers := to == "" || (to == me && t.Assignee == "")
	changesDepartment := department != "" && department != t.Department
	ownerClaims := to == t.KeptFor
	if !covers || changesDepartment || ownerClaims {
		t.KeptFor = ""
	}

	assignee := t.Assignee
	queue := t.Queue()
	result := s.assign(t, to, department)
	s.recordHandOver(t, assignee, queue)
	s.skipCover(t) // a day off on the rota does not overrule them

	if outOfOffice, _ := s.outOfOfficeOf(to); outOfOffice.Until > s.now && t.WaitingSince != 0 && to != me {
		s.cover(t)
	}
	return result
}

// restoredOwner returns the assignee and the out-of-office owner that an undo gives a ticket. An owner
// who is back gets the ticket, and one who can no longer have it is dropped.
func (x *AssignTicket) restoredOwner(s *state, t *Ticket) (to, keptFor string) {
	if !x.Undo || !s.mayKeepTicket(x.KeptFor, t) || s.checkAssignee(x.KeptFor, t.Department) != nil {
		return x.To, ""
	}
	if _, away := s.outOfOfficeOf(x.KeptFor); !away {
		return x.KeptFor, ""
	}
	return x.To, x.KeptFor
}

// undoAssignment is like assignByStaff, but replaces the ticket's out-of-office owner with keptFor.
func (s *state) undoAssignment(t *Ticket, to, department, keptFor string) Result {
	staysWithOwner := keptFor == "" && to == cmp.Or(t.KeptFor, t.Assignee) && department == t.Queue()
	if staysWithOwner && t.SnoozedUntil != 0 { // a snoozed ticket needs no cover
		s.endCover(t)
		return Result{Ticket: t.Number}
	}

	t.KeptFor = ""
	result := s.assignByStaff(t, to, department)
	if keptFor == "" {
		return result
	}

	t.KeptFor = keptFor
	return result.and(s.updateState(t))
}
