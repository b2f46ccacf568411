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

// MaxAbsence is the longest out-of-office period.
const MaxAbsence = 366 * 24 * time.Hour

// Absence holds a staff member's out-of-office settings.
type Absence struct {
	Until  Time   `rewind:"keep"`    // return date; 0 = not set
	Deputy string `departure:"skip"` // account that covers for them, also on rota days off; "" = their department
}

// Overlaps reports whether part of a shift lies between now and the return date.
func (a Absence) Overlaps(shift Interval, now Time) bool {
	return max(shift.From, now) < min(shift.To, a.Until)
}

// SetAbsence sets a staff member's return date and deputy. Tickets that are assigned to them and need a
// reply are reassigned immediately, and are returned if the absence is ended early.
type SetAbsence struct {
	Absence Absence
	Account string `since:"15"` // "" = the actor
}

func (x *SetAbsence) apply(s *state) (Result, error) {
	account := cmp.Or(x.Account, s.staffActor())
	a := x.Absence
	if !maySetAbsence(s.tx, subjectOf(s.tx, s.env.Actor), get[Staff](s, staffKey(account))) {
		return Result{}, refuse(NotAllowed)
	}
	if a.Until != 0 && (a.Until <= s.now || a.Until.Sub(s.now) > MaxAbsence) {
		return Result{}, refuseField(Invalid, FieldUntil)
	}
	if p := get[Staff](s, staffKey(a.Deputy)); a.Deputy != "" && (!p.worksAs(RoleOperator) || a.Deputy == account) {
		return Result{}, refuseField(NotFound, "deputy")
	}

	duty := loadDuty(s.tx, account)
	back := duty.Absence.Until > s.now && a.Until == 0
	duty.Absence = a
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

// maySetAbsence reports whether who may set the absence of p, which may be nil. Besides p, admins
// may, and so may the leads of p's departments who work for the same library.
func maySetAbsence(src ReadTx, who AccessSubject, p *Staff) bool {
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

// MaySetAbsence reports whether the actor may set a staff member's out-of-office settings.
func (r Reader) MaySetAbsence(p *Staff) bool { return maySetAbsence(r.src, *r.who, p) }

// Absence returns an account's out-of-office settings. Until is 0 if it has passed.
func (r Reader) Absence(account string, now Time) Absence {
	if !r.require(ReadDirectory) {
		return Absence{}
	}
	duty := loadDuty(r.src, account)
	if duty.Absence.Until <= now {
		duty.Absence.Until = 0
	}
	return duty.Absence
}

// isOutOfOffice reports whether p is out of office: either until a date that they set, or because a rota
// gives them the day off, no other rota gives them a shift, and they are not at work anyway.
func (s *state) isOutOfOffice(p *Staff, duty *Duty) bool {
	if duty.Absence.Until > s.now {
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

// absenceOf returns an account's out-of-office settings, and whether they are out of office now.
func (s *state) absenceOf(account string) (Absence, bool) {
	p := get[Staff](s, staffKey(account))
	if p == nil {
		return Absence{}, false
	}
	duty := loadDuty(s.tx, account)
	return duty.Absence, s.isOutOfOffice(p, duty)
}

// cover reassigns a ticket whose assignee is out of office to their deputy or, if the deputy is
// also away or lacks access, to its department. If the assignee was covering for an owner who is
// back, the ticket returns to that owner.
func (s *state) cover(t *Ticket) {
	if t.Assignee == "" || t.Spam {
		return
	}

	absence, away := s.absenceOf(t.Assignee)
	if !away {
		return
	}
	if _, away := s.absenceOf(t.KeptFor); !away && t.KeptFor != "" && s.mayKeepTicket(t.KeptFor, t) {
		s.endCover(t)
		return
	}

	to := absence.Deputy
	if _, away := s.absenceOf(to); away || !s.mayKeepTicket(to, t) || !s.mayAnswer(get[Staff](s, staffKey(to)), t) {
		to = ""
	}

	t.KeptFor = cmp.Or(t.KeptFor, t.Assignee)
	s.reassign(t, to, "", TicketCovered)
}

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
// out-of-office owner. If the new assignee has set an absence and the ticket needs a reply, it is
// covered immediately.
func (s *state) assignByStaff(t *Ticket, to, department string) Result {
	me := s.staffActor()
	covers := to == "" || (to == me && t.Assignee == "")
	changesDepartment := department != "" && department != t.Department
	if !covers || changesDepartment {
		t.KeptFor = ""
	}

	assignee := t.Assignee
	queue := t.Queue()
	result := s.assign(t, to, department)
	s.recordHandOver(t, assignee, queue)

	if absence, _ := s.absenceOf(to); absence.Until > s.now && t.WaitingSince != 0 && to != me {
		s.cover(t)
	}
	return result
}
