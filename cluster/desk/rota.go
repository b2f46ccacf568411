// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// Day is a date, in days since 1 January 1970. When it begins depends on the time zone; see package rota.
type Day uint32

// DayOf returns the date of a time in the time's own location.
func DayOf(t time.Time) Day {
	y, m, d := t.Date()
	return Day(time.Date(y, m, d, 0, 0, 0, 0, time.UTC).Unix() / 86400)
}

// Weekday returns the day of the week, 0 = Sunday.
func (d Day) Weekday() uint8 { return uint8((d + 4) % 7) }

// week returns the number of the day's week. Weeks begin on Monday.
func (d Day) week() Day { return (d + 3) / 7 }

// Shift is a recurring or single entry of a department's rota, in the department's time zone.
type Shift struct {
	Staff    string `departure:"skip"`
	Location string `json:"Place"` // where, such as "Booking desk"; may be ""
	Days     uint8  // weekdays, bit 0 = Sunday; 0 = repeat by days, counted from First
	Every    uint16 // interval in weeks, or in days if Days is 0; at least 1
	First    Day    // 0 = no start date, which requires Every == 1 and Days != 0
	Last     Day    // 0 = no end; First for a single day
	From     uint16 // minutes after midnight
	To       uint16 // minutes after the same midnight; above 1,440 on the next day
	Except   []Day  // days without this shift

	// Archived marks an ended shift that an import kept for the record. Calendars show it, but it has no
	// effect on the dates to which the rota applies, or on days off.
	Archived bool `since:"18"`
}

// ActiveShifts returns the shifts that are not archived.
func ActiveShifts(shifts []Shift) []Shift {
	return slices.DeleteFunc(slices.Clone(shifts), func(s Shift) bool { return s.Archived })
}

// Limits on a rota, which has to fit into one command.
const (
	MaxShifts          = 1000
	MaxShiftExceptions = 366      // exceptions of a shift
	MaxRotaSize        = 40 << 10 // bytes
	maxShiftInterval   = 366
	maxShiftEndMinute  = 2 * 1440
)

// On reports whether the shift begins on a day.
func (s *Shift) On(d Day) bool {
	if d < s.First || (s.Last != 0 && d > s.Last) || slices.Contains(s.Except, d) {
		return false
	}
	every := Day(max(s.Every, 1))
	if s.Days == 0 {
		return (d-s.First)%every == 0
	}
	return s.Days>>d.Weekday()&1 == 1 && (d.week()-s.First.week())%every == 0
}

func (s *Shift) check() error {
	switch {
	case s.Location != "" && !isPlainText(s.Location, 100):
		return refuseField(Invalid, "place")
	case s.From >= 1440 || s.To <= s.From || s.To > maxShiftEndMinute || s.To-s.From > 1440:
		return refuseField(Invalid, FieldHours)
	case s.Days > 127 || s.Every == 0 || s.Every > maxShiftInterval || len(s.Except) > MaxShiftExceptions,
		s.First == 0 && (s.Every > 1 || s.Days == 0), s.Last != 0 && s.Last < s.First:
		return refuseField(Invalid, FieldDays)
	}
	return nil
}

// Rota holds all shifts of a department, in one record so that an import replaces them atomically.
// It applies from the day of its first active shift to that of its last. Outside that range, or if it
// has none, all of the department's staff are on shift during opening hours.
type Rota struct {
	Department string `departure:"own"`
	Version    uint64 // number of changes
	By         string `departure:"history"` // who changed it last; "" = the administrator
	At         Time
	Shifts     []Shift
}

func (r *Rota) table() Table { return "rota" }
func (r *Rota) key() key     { return departmentKey(r.Department) }

// WithinLimits reports whether the rota is within MaxShifts and MaxRotaSize.
func (r *Rota) WithinLimits() bool {
	return len(r.Shifts) <= MaxShifts && len(encode(nil, r)) <= MaxRotaSize
}

// SetRota replaces a department's shifts. Leads can do this for their own departments, admins for
// all. Version must match the stored rota's, or it fails with Conflict (Field "edition"). The
// caller must then replace the calendar with SetCalendar; package rota does both.
type SetRota struct {
	Department string
	Version    uint64
	Shifts     []Shift
}

func (x *SetRota) apply(s *state) (Result, error) {
	if err := s.authorize(WriteRota, AccessObject{Departments: []string{x.Department}}); err != nil {
		return Result{}, err
	}

	d := get[Department](s, departmentKey(x.Department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}

	old := loadOr(s.tx, &Rota{Department: d.ID})
	if old.Version != x.Version {
		return Result{}, &Error{Code: Conflict, Field: FieldStaleVersion, Staff: old.By, At: old.At}
	}
	if err := s.checkShifts(x.Shifts); err != nil {
		return Result{}, err
	}

	r := &Rota{Department: d.ID, Version: old.Version + 1, By: s.staffActor(), At: s.now, Shifts: x.Shifts}
	if !r.WithinLimits() {
		return Result{}, refuseField(Busy, FieldShifts)
	}

	put(s, r)
	return s.emit(Event{
		Kind:       RotaChanged,
		Department: d.ID,
		Staff:      r.By,
		Audience:   Audience{Departments: d.AnsweringDepartments()},
	}), nil
}

func (s *state) checkShifts(shifts []Shift) error {
	if len(shifts) > MaxShifts {
		return refuseField(Busy, FieldShifts)
	}

	known := map[string]bool{}
	for i := range shifts {
		shift := &shifts[i]
		if err := shift.check(); err != nil {
			return err
		}
		if !known[shift.Staff] && get[Staff](s, staffKey(shift.Staff)) == nil {
			return refuseField(NotFound, FieldStaff)
		}
		known[shift.Staff] = true
	}

	return nil
}

// shiftBegins reports whether one of the account's shifts starts exactly at at, without continuing
// another. It is false while an !on or !off override applies.
func (s *state) shiftBegins(account string, at Time) bool {
	p := get[Staff](s, staffKey(account))
	duty := loadDuty(s.tx, account)
	if p == nil || duty.override(s.now) != "" {
		return false
	}

	return slices.ContainsFunc(p.Departments, func(id string) bool {
		calendar := dutyCalendar(s.tx, id)
		if calendar == nil || calendar.On(account, at-1) {
			return false
		}
		return slices.ContainsFunc(calendar.Shifts, func(shift ShiftInterval) bool {
			return shift.Staff == account && shift.From == at
		})
	})
}

// Rota returns a department's rota; an empty one if there is none.
func (r Reader) Rota(department string) (*Rota, error) {
	return readDepartmentRecord(r, department, &Rota{Department: department})
}

// readDepartmentRecord reads a per-department record, or returns fallback if there is none.
func readDepartmentRecord[T any, P recordPointer[T]](r Reader, department string, fallback P) (P, error) {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return nil, err
	}
	if _, err := r.Department(department); err != nil {
		return nil, err
	}
	return loadOr(r.src, fallback), nil
}
