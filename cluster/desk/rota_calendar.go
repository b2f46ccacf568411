// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Interval is a span of time that excludes its end.
type Interval struct {
	From, To Time `rewind:"keep"`
}

// Contains reports whether t is within the interval.
func (i Interval) Contains(t Time) bool { return i.From <= t && t < i.To }

// Calendar holds a department's opening hours and shifts for the next weeks, as UTC intervals.
type Calendar struct {
	Department string `departure:"own"`
	Open       []Interval
	Shifts     []ShiftInterval // none = everyone is on shift while the department is open

	Days []RotaDay `since:"5"` // upcoming open days; empty without a rota
}

// RotaDay lists the staff who have no shift on a day. It runs from the previous closing time to
// that day's, because messages that arrive in between are answered on that day.
type RotaDay struct {
	Interval
	Off []string `departure:"skip"` // accounts that are on the rota on other days
}

// ShiftInterval is one person's time on the rota.
type ShiftInterval struct {
	Staff string `departure:"skip"` // "" = everyone in the department, where the rota doesn't apply
	Interval
}

const calendarTable Table = "calendar"

func (c *Calendar) table() Table { return calendarTable }
func (c *Calendar) key() key     { return departmentKey(c.Department) }

// OpenAt reports whether the department is open at t.
func (c *Calendar) OpenAt(t Time) bool {
	return slices.ContainsFunc(c.Open, func(i Interval) bool { return i.Contains(t) })
}

// covers reports whether the shift covers an account.
func (s *ShiftInterval) covers(account string) bool { return s.Staff == account || s.Staff == "" }

// On reports whether an account is on shift at t.
func (c *Calendar) On(account string, t Time) bool {
	if len(c.Shifts) == 0 {
		return c.OpenAt(t)
	}
	return slices.ContainsFunc(c.Shifts, func(shift ShiftInterval) bool { return shift.covers(account) && shift.Contains(t) })
}

// dayAt returns the day of the rota that t belongs to; nil if there is none.
func (c *Calendar) dayAt(t Time) *RotaDay {
	if i := slices.IndexFunc(c.Days, func(d RotaDay) bool { return d.Contains(t) }); i >= 0 {
		return &c.Days[i]
	}
	return nil
}

// hasShift reports whether the account has a shift of its own that overlaps the interval.
func (c *Calendar) hasShift(account string, in Interval) bool {
	return slices.ContainsFunc(c.Shifts, func(x ShiftInterval) bool {
		return x.Staff == account && x.From < in.To && in.From < x.To
	})
}

// NextOpen returns when the department is next open, from t on; 0 if that isn't known.
func (c *Calendar) NextOpen(t Time) Time {
	var next Time
	for _, i := range c.Open {
		if i.Contains(t) {
			return t
		}
		next = earliestAfter(next, i.From, t)
	}
	return next
}

// SetCalendar replaces a department's calendar. The leader proposes it daily and after each edit.
// When a department gets its first rota, people on duty may stay on; see RotaGrace.
type SetCalendar struct{ Calendar Calendar }

func (x *SetCalendar) apply(s *state) (Result, error) {
	d := get[Department](s, departmentKey(x.Calendar.Department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if slices.ContainsFunc(x.Calendar.Open, func(i Interval) bool { return i.From >= i.To }) {
		return Result{}, refuseField(Invalid, "open")
	}

	s.changeCalendar(x.Calendar)
	result := s.emit(Event{
		Kind:       CalendarSet,
		Department: d.ID,
		Audience:   Audience{Departments: d.AnsweringDepartments()},
	})

	s.updateDutyOf(d.ID)
	s.checkRepliesOf(d.ID)
	return result, nil
}

// nextChange returns when an account next goes on or off shift; 0 if never.
func (c *Calendar) nextChange(account string, now Time) Time {
	var next Time
	edges := func(i Interval) { next = earliestAfter(earliestAfter(next, i.From, now), i.To, now) }
	if len(c.Shifts) == 0 {
		for _, i := range c.Open {
			edges(i)
		}
		return next
	}

	for _, shift := range c.Shifts {
		if shift.covers(account) {
			edges(shift.Interval)
		}
	}
	return next
}

// earliestAfter returns the earlier of two times that lies after now; 0 if neither does.
func earliestAfter(a, b, now Time) Time {
	if b > now && (a <= now || b < a) {
		return b
	}
	return a
}

// Calendar returns a department's calendar, an empty one if it has none yet. It leaves out skipped
// shifts; see ShiftSkipFunc.
func (r Reader) Calendar(department string) (*Calendar, error) {
	c, err := readDepartmentRecord(r, department, &Calendar{Department: department})
	if err != nil {
		return nil, err
	}
	return new(r.withoutSkippedShifts(*c)), nil
}
