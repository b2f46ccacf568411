// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// In a department without a rota, everybody is on shift while it is open. When it gets its first rota, this remains so until the
// first shift begins. Those who are on duty then stay on until they go off duty or disconnect, or the department closes, so that
// the rota takes nobody away from their chats. All of this is written into the calendar, so no other code has to know about it.

// justBefore is how long before the first shift the desk checks who is on duty.
const justBefore = time.Millisecond

// maxGrace is how long people can stay on in a department that never closes.
const maxGrace = 24 * time.Hour

// RotaGrace says who may stay on duty without a shift after a department's first rota has begun, and for how long.
type RotaGrace struct {
	Department string
	Staff      []string
	Interval
}

func (g *RotaGrace) table() Table { return "rotastay" }
func (g *RotaGrace) key() key     { return departmentKey(g.Department) }

// CalendarTransition says how a department changes to a new calendar.
type CalendarTransition struct {
	Calendar Calendar
	Grace    *RotaGrace // nil = nobody stays on without a shift
	First    Time       // when the rota's first shift begins; everybody is on until then; 0 = it has begun, or there is none
	On       []string   // accounts that are on shift immediately after the change; only set by PreviewCalendar
}

// planTransition returns how a department changes to a calendar at now.
func planTransition(src Source, calendar Calendar, clocks *clockTable, now Time) CalendarTransition {
	out := CalendarTransition{Calendar: calendar}
	was := load[Calendar](src, departmentKey(calendar.Department))
	stay := load[RotaGrace](src, departmentKey(calendar.Department))
	first := calendar.firstShift()
	switch {
	case first == 0:
		return out
	case stay != nil && stay.Contains(now):
		out.Grace = stay
	case was == nil || !was.needsNoShift(now):
		return out
	case first > now:
		out.First = first
		out.Calendar.openUntil(first, now)
		return out
	default:
		out.Grace = onDutyAt(src, was, clocks, now, now)
	}
	out.Calendar.addGrace(out.Grace)
	return out
}

// onDutyAt returns who is on duty at now, when the first shift of a rota begins or has just begun.
func onDutyAt(src Source, was *Calendar, clocks *clockTable, begins, now Time) *RotaGrace {
	end := was.closes(begins)
	if end == 0 {
		return nil
	}
	out := &RotaGrace{Department: was.Department, Interval: Interval{begins, min(end, begins.Add(maxGrace))}}
	for _, p := range membersOf(src, was.Department) {
		if !p.worksAs(RoleTrainee) {
			continue
		}
		duty := loadDuty(src, p.Account)
		reach := availabilityOf(src, p.Account, clocks, now)
		briefly := duty.State == DutyGone && !duty.absent(clocks, now) && onDuty(duty.Told)
		if (reach != Unavailable || briefly) && duty.override(now) != DutyOff {
			out.Staff = append(out.Staff, p.Account)
		}
	}
	if len(out.Staff) == 0 {
		return nil
	}
	return out
}

// absent reports whether somebody has been disconnected for longer than a dropped connection takes to come back.
func (d *Duty) absent(clocks *clockTable, now Time) bool {
	return d.State == DutyGone && now.Sub(d.Since) >= clocks[ClockOperatorGrace]
}

// changeCalendar changes to a new calendar: it stores the calendar and who stays on, and sets the timer for the rota's first shift.
func (s *state) changeCalendar(calendar Calendar) {
	start := CalendarTransition{Calendar: calendar}
	if s.meta.Level >= level3 {
		start = planTransition(s.tx, calendar, s.clockTable(), s.now)
		putOrRemove(s, cmp.Or(start.Grace, &RotaGrace{Department: calendar.Department}), start.Grace != nil)
		putOrRemove(s, &Due{Kind: DueRota, Name: calendar.Department, At: start.First.Add(-justBefore)}, start.First != 0)
	}
	put(s, &start.Calendar)
}

// rotaDue starts a department's first rota and lets those who are on duty stay on. It runs just before everybody without a shift
// would go off.
func (s *state) rotaDue(department string, at Time) Reply {
	calendar := get[Calendar](s, departmentKey(department))
	if calendar == nil || !calendar.OpenAt(at) {
		return Reply{}
	}
	stay := onDutyAt(s.tx, calendar, s.clockTable(), at.Add(justBefore), s.now)
	if stay == nil {
		return Reply{}
	}
	put(s, stay)
	calendar.addGrace(stay)
	reply := s.putCalendar(calendar)
	s.updateDutyOf(department)
	return reply
}

// endGrace takes p off duty where they have no shift.
func (s *state) endGrace(p *Staff) {
	for _, id := range p.Departments {
		stay := get[RotaGrace](s, departmentKey(id))
		if stay == nil || !slices.Contains(stay.Staff, p.Account) {
			continue
		}
		over := ShiftInterval{Staff: p.Account, Interval: stay.Interval}
		stay.Staff = withoutString(stay.Staff, p.Account)
		putOrRemove(s, stay, len(stay.Staff) > 0)
		if calendar := get[Calendar](s, departmentKey(id)); calendar != nil {
			calendar.Shifts = slices.DeleteFunc(calendar.Shifts, func(shift ShiftInterval) bool { return shift == over })
			s.putCalendar(calendar)
		}
	}
}

// putCalendar stores a calendar after a change by the desk itself.
func (s *state) putCalendar(calendar *Calendar) Reply {
	put(s, calendar)
	return s.emit(Event{Kind: CalendarSet, Department: calendar.Department, Audience: Audience{Departments: s.answering(calendar.Department)}})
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

// needsNoShift reports whether everybody is on without a shift when the department is next open, from t on.
func (c *Calendar) needsNoShift(t Time) bool {
	at := max(t, c.NextOpen(t))
	return len(c.Shifts) == 0 || slices.ContainsFunc(c.Shifts, func(shift ShiftInterval) bool { return shift.Staff == "" && shift.Contains(at) })
}

// openUntil puts everybody on shift while the department is open, from now until first.
func (c *Calendar) openUntil(first, now Time) {
	shifts := slices.DeleteFunc(slices.Clone(c.Shifts), func(shift ShiftInterval) bool { return shift.Staff == "" && shift.From < first })
	for _, i := range c.Open {
		if i.To = min(i.To, first); i.From < i.To && i.To > now {
			shifts = append(shifts, ShiftInterval{Interval: i})
		}
	}
	c.setShifts(shifts)
}

// addGrace adds the time of those who stay on to the calendar.
func (c *Calendar) addGrace(stay *RotaGrace) {
	if stay == nil {
		return
	}
	shifts := slices.Clone(c.Shifts)
	for _, account := range stay.Staff {
		shifts = append(shifts, ShiftInterval{Staff: account, Interval: stay.Interval})
	}
	c.setShifts(shifts)
}

func (c *Calendar) setShifts(shifts []ShiftInterval) {
	slices.SortStableFunc(shifts, func(a, b ShiftInterval) int { return cmp.Compare(a.From, b.From) })
	c.Shifts = shifts
}

// closes returns when the department closes after t; 0 if it is closed at t.
func (c *Calendar) closes(t Time) Time {
	for _, i := range c.Open {
		if i.Contains(t) {
			return i.To
		}
	}
	return 0
}

// RotaGrace returns who stays on in a department without a shift at now, and until when.
func (r Reader) RotaGrace(department string, now Time) (*RotaGrace, error) {
	stay, err := ofDepartment(r, department, &RotaGrace{Department: department})
	if err == nil && !stay.Contains(now) {
		stay = &RotaGrace{Department: department}
	}
	return stay, err
}

// PreviewCalendar returns how a department would change to a calendar at now. It changes nothing.
func (r Reader) PreviewCalendar(calendar Calendar, now Time) (CalendarTransition, error) {
	start := CalendarTransition{Calendar: calendar}
	d, err := r.Department(calendar.Department)
	if err = firstError(r.can(ReadDirectory, Object{}), err); err != nil {
		return start, err
	}
	clocks := loadClocks(r.src)
	if loadMeta(r.src).Level >= level3 {
		start = planTransition(r.src, calendar, clocks, now)
	}
	start.On = departmentStaffAt(withCalendar{r.src, &start.Calendar}, d, clocks, now).onShift
	return start, nil
}

// withCalendar is a Source in which a department has another calendar.
type withCalendar struct {
	Source
	calendar *Calendar
}

func (src withCalendar) Get(t Table, k string) ([]byte, bool) {
	if t == calendarTable && k == string(src.calendar.key()) {
		return encode(nil, src.calendar), true
	}
	return src.Source.Get(t, k)
}
