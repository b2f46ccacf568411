// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// In a department without a rota, all staff are on shift during opening hours. When it gets its
// first rota, that continues until the first shift begins. Staff who are on duty then get a grace
// period, so that the rota does not interrupt their chats: they stay on until they go off duty or
// disconnect, or the department closes. All of this is written into the calendar, so no other code
// has to know about it.

// graceLeadTime is how long before the first shift the desk checks who is on duty.
const graceLeadTime = time.Millisecond

// maxGrace caps the grace period, for departments that never close.
const maxGrace = 24 * time.Hour

// RotaGrace lists the staff who stay on duty without a shift after a department's first rota has
// begun, and for how long.
type RotaGrace struct {
	Department string   `departure:"own"`
	Staff      []string `departure:"release"` // see endGrace
	Interval
}

func (g *RotaGrace) table() Table { return "rotastay" }
func (g *RotaGrace) key() key     { return departmentKey(g.Department) }

// CalendarTransition describes a department's switch to a new calendar.
type CalendarTransition struct {
	Calendar Calendar
	Grace    *RotaGrace // nil = no grace period
	First    Time       // start of the first shift, if in the future; all staff are on until then
	On       []string   // accounts on shift right after the switch; set only by PreviewCalendar
}

// planTransition computes the transition to a calendar at now.
func planTransition(src ReadTx, calendar Calendar, clocks *timeoutTable, now Time) CalendarTransition {
	out := CalendarTransition{Calendar: calendar}
	old := load[Calendar](src, departmentKey(calendar.Department))
	grace := load[RotaGrace](src, departmentKey(calendar.Department))
	first := calendar.firstShift()

	switch {
	case first == 0:
		return out
	case grace != nil && grace.Contains(now):
		out.Grace = grace
	case old == nil || !old.needsNoShift(now):
		return out
	case first > now:
		out.First = first
		out.Calendar.staffAllUntil(first, now)
		return out
	default:
		out.Grace = newRotaGrace(src, old, clocks, now, now)
	}

	out.Calendar.addGrace(out.Grace)
	return out
}

// newRotaGrace returns a grace period, starting at begins, for the staff on duty at now. It returns nil
// if there are none or the department is closed.
func newRotaGrace(src ReadTx, old *Calendar, clocks *timeoutTable, begins, now Time) *RotaGrace {
	end := old.closingTime(begins)
	if end == 0 {
		return nil
	}

	out := &RotaGrace{Department: old.Department, Interval: Interval{begins, min(end, begins.Add(maxGrace))}}
	for _, p := range membersOf(src, old.Department) {
		if !p.worksAs(RoleTrainee) {
			continue
		}

		duty := loadDuty(src, p.Account)
		reach := availabilityOf(src, p.Account, clocks, now)
		reconnecting := duty.State == DutyGone && !duty.absent(clocks, now) && onDuty(duty.Notified)
		if (reach != Unavailable || reconnecting) && duty.effectiveOverride(now) != DutyOff {
			out.Staff = append(out.Staff, p.Account)
		}
	}

	if len(out.Staff) == 0 {
		return nil
	}
	return out
}

// absent reports whether the staff member has been disconnected for at least TimeoutOperatorGrace.
func (d *Duty) absent(clocks *timeoutTable, now Time) bool {
	return d.State == DutyGone && now.Sub(d.Since) >= clocks[TimeoutOperatorGrace]
}

// changeCalendar stores a new calendar and its grace period, and sets the timer for the rota's
// first shift.
func (s *state) changeCalendar(calendar Calendar) {
	transition := planTransition(s.tx, calendar, s.timeoutTable(), s.now)
	putOrRemove(s, cmp.Or(transition.Grace, &RotaGrace{Department: calendar.Department}), transition.Grace != nil)
	putOrRemove(s, &Timer{
		Kind: TimerRota,
		Name: calendar.Department,
		At:   transition.First.Add(-graceLeadTime),
	}, transition.First != 0)

	put(s, &transition.Calendar)
}

// rotaDue starts the grace period of a department's first rota. It fires just before staff without
// a shift would go off duty.
func (s *state) rotaDue(department string, at Time) Result {
	calendar := get[Calendar](s, departmentKey(department))
	if calendar == nil || !calendar.OpenAt(at) {
		return Result{}
	}

	grace := newRotaGrace(s.tx, calendar, s.timeoutTable(), at.Add(graceLeadTime), s.now)
	if grace == nil {
		return Result{}
	}

	put(s, grace)
	calendar.addGrace(grace)
	result := s.putCalendar(calendar)
	s.updateDutyOf(department)
	return result
}

// endGrace ends p's grace period in all their departments.
func (s *state) endGrace(p *Staff) {
	for _, id := range p.Departments {
		grace := get[RotaGrace](s, departmentKey(id))
		if grace == nil || !slices.Contains(grace.Staff, p.Account) {
			continue
		}

		ended := ShiftInterval{Staff: p.Account, Interval: grace.Interval}
		grace.Staff = withoutString(grace.Staff, p.Account)
		putOrRemove(s, grace, len(grace.Staff) > 0)
		if calendar := get[Calendar](s, departmentKey(id)); calendar != nil {
			calendar.Shifts = slices.DeleteFunc(calendar.Shifts, func(shift ShiftInterval) bool { return shift == ended })
			s.putCalendar(calendar)
		}
	}
}

// putCalendar stores a calendar that Apply itself has changed, and emits CalendarSet.
func (s *state) putCalendar(calendar *Calendar) Result {
	put(s, calendar)
	return s.emit(Event{
		Kind:       CalendarSet,
		Department: calendar.Department,
		Audience:   Audience{Departments: s.answeringDepartments(calendar.Department)},
	})
}

// firstShift returns when the first shift begins or began; 0 if there are none.
func (c *Calendar) firstShift() Time {
	var first Time
	for _, shift := range c.Shifts {
		if shift.Staff != "" && (first == 0 || shift.From < first) {
			first = shift.From
		}
	}
	return first
}

// needsNoShift reports whether all staff count as on shift at the first open time from t on.
func (c *Calendar) needsNoShift(t Time) bool {
	at := max(t, c.NextOpen(t))
	allStaff := func(shift ShiftInterval) bool { return shift.Staff == "" && shift.Contains(at) }
	return len(c.Shifts) == 0 || slices.ContainsFunc(c.Shifts, allStaff)
}

// staffAllUntil puts all staff on shift during opening hours, from now until first.
func (c *Calendar) staffAllUntil(first, now Time) {
	shifts := slices.DeleteFunc(slices.Clone(c.Shifts), func(shift ShiftInterval) bool {
		return shift.Staff == "" && shift.From < first
	})

	for _, i := range c.Open {
		i.To = min(i.To, first)
		if i.From < i.To && i.To > now {
			shifts = append(shifts, ShiftInterval{Interval: i})
		}
	}
	c.setShifts(shifts)
}

// addGrace adds a shift for each staff member in a grace period, which may be nil.
func (c *Calendar) addGrace(grace *RotaGrace) {
	if grace == nil {
		return
	}
	shifts := slices.Clone(c.Shifts)
	for _, account := range grace.Staff {
		shifts = append(shifts, ShiftInterval{Staff: account, Interval: grace.Interval})
	}
	c.setShifts(shifts)
}

func (c *Calendar) setShifts(shifts []ShiftInterval) {
	slices.SortStableFunc(shifts, func(a, b ShiftInterval) int { return cmp.Compare(a.From, b.From) })
	c.Shifts = shifts
}

// closingTime returns when the department closes after t; 0 if it is closed at t.
func (c *Calendar) closingTime(t Time) Time {
	for _, i := range c.Open {
		if i.Contains(t) {
			return i.To
		}
	}
	return 0
}

// RotaGrace returns the department's grace period at now, or an empty one.
func (r Reader) RotaGrace(department string, now Time) (*RotaGrace, error) {
	grace, err := readDepartmentRecord(r, department, &RotaGrace{Department: department})
	if err == nil && !grace.Contains(now) {
		grace = &RotaGrace{Department: department}
	}
	return grace, err
}

// PreviewCalendar returns the transition to a calendar at now, without applying it.
func (r Reader) PreviewCalendar(calendar Calendar, now Time) (CalendarTransition, error) {
	d, err := r.Department(calendar.Department)
	if err = firstError(r.authorize(ReadDirectory, AccessObject{}), err); err != nil {
		return CalendarTransition{Calendar: calendar}, err
	}

	clocks := loadTimeouts(r.src)
	transition := planTransition(r.src, calendar, clocks, now)
	transition.On = departmentStaffAt(calendarOverlay{r.src, &transition.Calendar}, d, clocks, now).onShift
	transition.Calendar = r.withoutSkippedShifts(transition.Calendar)
	return transition, nil
}

// calendarOverlay is a ReadTx that overrides one department's calendar.
type calendarOverlay struct {
	ReadTx
	calendar *Calendar
}

func (src calendarOverlay) Get(t Table, k string) ([]byte, bool) {
	if t == calendarTable && k == string(src.calendar.key()) {
		return encode(nil, src.calendar), true
	}
	return src.ReadTx.Get(t, k)
}
