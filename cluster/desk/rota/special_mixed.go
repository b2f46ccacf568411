// SPDX-License-Identifier: Apache-2.0

package rota

import "refdesk/cluster/desk"

// MixedRange is a line of special days with a date range that covers both normally open days and days that
// only it opens. Its author probably meant the open days only.
type MixedRange struct {
	Line  string   // as typed
	First desk.Day // the first normally closed day that it opens
}

// MixedRanges returns the lines of special days that are mixed ranges, and that open a normally closed day
// today or later. A line without a year is judged by the coming year.
func MixedRanges(d desk.Department, text string, today desk.Day) (out []MixedRange) {
	if d.TicketsOnly {
		d.Hours = WorkingHours(d)
	}

	var special []SpecialHours
	var lines []string // the source of each of special
	for _, line := range specialLines(text) {
		for _, s := range ParseStoredSpecialHours(line) {
			special = append(special, s)
			lines = append(lines, line)
		}
	}

	for i, line := range lines {
		day, found := firstOpenedDay(d, special, &special[i], today)
		reported := len(out) > 0 && out[len(out)-1].Line == line
		if found && !reported && coversOpenDay(d, &special[i], day) {
			out = append(out, MixedRange{Line: line, First: day})
		}
	}
	return out
}

// firstOpenedDay returns the first day from today on that only s opens, if s is a range. s must be one of
// special.
func firstOpenedDay(d desk.Department, special []SpecialHours, s *SpecialHours, today desk.Day) (_ desk.Day, found bool) {
	if len(s.Hours) == 0 || s.First.Equal(s.Last) {
		return 0, false
	}

	first := today
	last := today + 365
	if s.First.Year() != 0 {
		first = max(today, desk.DayOf(s.First))
		last = desk.DayOf(s.Last)
	}

	for day := first; day <= last; day++ {
		if s.On(DateOf(day)) && len(ScheduleOn(d, nil, day).Hours) == 0 && specialOn(special, day) == s {
			return day, true
		}
	}
	return 0, false
}

// coversOpenDay reports whether the dates of s include a normally open day within a year of day, which
// must be one of them.
func coversOpenDay(d desk.Department, s *SpecialHours, day desk.Day) bool {
	for _, direction := range []int{1, -1} {
		for distance := range 366 {
			other := desk.Day(int(day) + direction*distance)
			if !s.On(DateOf(other)) {
				break
			}
			if len(ScheduleOn(d, nil, other).Hours) > 0 {
				return true
			}
		}
	}
	return false
}
