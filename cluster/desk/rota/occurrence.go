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
	Index    int      // of the shift within its rota
	Day      desk.Day // on which it begins
	From, To time.Time
}

// OpenOccurrences lists the shifts that begin on the days from first to last, in order of time, without the days on which the department is
// closed. An unknown time zone is an error.
func OpenOccurrences(d desk.Department, special []Special, shifts []desk.Shift, first, last desk.Day) ([]Occurrence, error) {
	zone, err := zoneOf(d)
	if err != nil {
		return nil, err
	}
	var out []Occurrence
	for i := range shifts {
		shift := &shifts[i]
		for day := max(first, shift.First); day <= last && (shift.Last == 0 || day <= shift.Last); day++ {
			if !shift.On(day) || ClosedOn(d, special, day) {
				continue
			}
			t := Occurrence{Shift: shift, Index: i, Day: day, From: wall(zone, day, shift.From), To: wall(zone, day, shift.To)}
			if t.From.Before(t.To) {
				out = append(out, t)
			}
		}
	}
	slices.SortStableFunc(out, func(a, b Occurrence) int { return cmp.Or(a.From.Compare(b.From), a.To.Compare(b.To)) })
	return out, nil
}

// ClosedOn reports whether a department is closed on a day, so that nobody works, whatever the rota says. A department without opening
// hours of its own never counts as closed: its staff answer for other departments.
func ClosedOn(d desk.Department, special []Special, day desk.Day) bool {
	return len(d.Hours) > 0 && len(hoursOn(d, special, DateOf(day))) == 0
}

func zoneOf(d desk.Department) (*time.Location, error) {
	zone, err := time.LoadLocation(d.TimeZone)
	if err != nil {
		return nil, fmt.Errorf("department %s: time zone %q: %w", d.ID, d.TimeZone, err)
	}
	return zone, nil
}

// Zone returns a department's time zone. The program contains all zones; without a department, or for an unknown name, it is UTC.
func Zone(d *desk.Department) *time.Location {
	if d != nil {
		if zone, err := zoneOf(*d); err == nil {
			return zone
		}
	}
	return time.UTC
}

// Today is the date in a department at a moment.
func Today(d desk.Department, now time.Time) desk.Day { return desk.DayOf(now.In(Zone(&d))) }

// DateOf is a day as a time: its midnight in UTC.
func DateOf(d desk.Day) time.Time { return time.Unix(int64(d)*86400, 0).UTC() }

// wall is the moment at which the clocks of a time zone show so many minutes after a day's midnight. Where they show it twice it
// is the first time (RFC 5545 §3.3.5); where they skip it, the moment at which they jump. So one shift ends when the next
// begins, whatever the clocks do.
func wall(zone *time.Location, day desk.Day, minutes uint16) time.Time {
	want := DateOf(day).Add(time.Duration(minutes) * time.Minute)
	y, m, d := want.Date()
	t := time.Date(y, m, d, want.Hour(), want.Minute(), 0, 0, zone)
	start, end := t.ZoneBounds()
	switch shown := t.Add(offset(t)).UTC(); {
	case shown.After(want): // skipped: it lies behind the jump
		return start
	case shown.Before(want):
		return end
	}
	if !start.IsZero() {
		if before := want.Add(-offset(start.Add(-time.Second))); before.Before(start) {
			return before.In(zone)
		}
	}
	return t
}

// offset is how far a time's clocks are ahead of UTC.
func offset(t time.Time) time.Duration {
	_, seconds := t.Zone()
	return time.Duration(seconds) * time.Second
}
