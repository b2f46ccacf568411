// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// Occurrence is one shift on one day.
type Occurrence struct {
	*desk.Shift
	Index    int      // index of Shift in the rota
	Day      desk.Day // start date
	From, To time.Time
}

// OpenOccurrences lists, chronologically, the occurrences of shifts that start between first and
// last inclusive, skipping days when the department is closed. It fails if the time zone is
// unknown.
func OpenOccurrences(
	d desk.Department, special []SpecialHours, shifts []desk.Shift, first, last desk.Day,
) ([]Occurrence, error) {
	zone, err := LoadZone(d)
	if err != nil {
		return nil, err
	}

	var out []Occurrence
	for i := range shifts {
		shift := &shifts[i]
		for day := max(first, shift.First); day <= last && (shift.Last == 0 || day <= shift.Last); day++ {
			if !shift.On(day) || (ClosedOn(d, special, day) && !endsPreviousNight(d, special, day, shift)) {
				continue
			}

			t := Occurrence{
				Shift: shift,
				Index: i,
				Day:   day,
				From:  WallTime(zone, day, shift.From),
				To:    WallTime(zone, day, shift.To),
			}
			if t.From.Before(t.To) {
				out = append(out, t)
			}
		}
	}

	slices.SortStableFunc(out, func(a, b Occurrence) int { return cmp.Or(a.From.Compare(b.From), a.To.Compare(b.To)) })
	return out, nil
}

// ClosedOn reports whether a department has no hours that begin on a day, which cancels that day's shifts. A
// department without opening hours never counts as closed, because its staff answer for other
// departments.
func ClosedOn(d desk.Department, special []SpecialHours, day desk.Day) bool {
	return len(d.Hours) > 0 && len(hoursOn(d, special, DateOf(day))) == 0
}

// endsPreviousNight reports whether a shift on day begins during opening hours that began the day before.
func endsPreviousNight(d desk.Department, special []SpecialHours, day desk.Day, shift *desk.Shift) bool {
	return slices.ContainsFunc(ScheduleOn(d, special, day-1).Hours, func(h Hours) bool { return h.To > minutesPerDay+shift.From })
}

// LoadZone returns a department's time zone, or an error if its name is unknown.
func LoadZone(d desk.Department) (*time.Location, error) {
	zone, err := loadLocation(d.TimeZone)
	if err != nil {
		return nil, fmt.Errorf("department %s: time zone %q: %w", d.ID, d.TimeZone, err)
	}
	return zone, nil
}

// Zone returns a department's time zone, or UTC if d is nil or the name is unknown. The binary
// embeds the tz database.
func Zone(d *desk.Department) *time.Location {
	if d != nil {
		if zone, err := LoadZone(*d); err == nil {
			return zone
		}
	}
	return time.UTC
}

// Today returns the date of now in the department's time zone.
func Today(d desk.Department, now time.Time) desk.Day { return desk.DayOf(now.In(Zone(&d))) }

// DateOf returns midnight UTC on d.
func DateOf(d desk.Day) time.Time { return time.Unix(int64(d)*86400, 0).UTC() }

// WallTime converts a wall-clock time, given as a day and minutes since midnight, to an instant. An
// ambiguous time resolves to its first occurrence (RFC 5545 §3.3.5), and a time in a DST gap to the
// transition. Consecutive shifts therefore always meet.
func WallTime(zone *time.Location, day desk.Day, minutes uint16) time.Time {
	want := DateOf(day).Add(time.Duration(minutes) * time.Minute)
	y, m, d := want.Date()
	t := time.Date(y, m, d, want.Hour(), want.Minute(), 0, 0, zone)
	start, end := t.ZoneBounds()

	switch shown := t.Add(UTCOffsetOf(t)).UTC(); {
	case shown.After(want): // in a gap, and time.Date chose the later side
		return start
	case shown.Before(want):
		return end
	}

	if !start.IsZero() {
		if before := want.Add(-UTCOffsetOf(start.Add(-time.Second))); before.Before(start) {
			return before.In(zone)
		}
	}
	return t
}

// UTCOffsetOf returns t's offset east of UTC.
func UTCOffsetOf(t time.Time) time.Duration {
	_, seconds := t.Zone()
	return time.Duration(seconds) * time.Second
}

// WorkedOccurrences is like OpenOccurrences with the department's stored special hours, but leaves out
// the shifts of staff who have left. See desk.Reader.ShiftSkipFunc.
func WorkedOccurrences(rd desk.Reader, d desk.Department, shifts []desk.Shift, first, last desk.Day) ([]Occurrence, error) {
	skips := rd.ShiftSkipFunc(d.ID)
	all, err := OpenOccurrences(d, SpecialHoursOf(rd, d.ID), shifts, first, last)
	return slices.DeleteFunc(all, func(o Occurrence) bool { return skips(o.Staff) }), err
}
