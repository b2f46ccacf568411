// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"slices"

	"refdesk/cluster/desk"
)

// DaySchedule holds a department's opening hours on one day, and where they come from.
type DaySchedule struct {
	Hours   []Hours      // empty means closed
	Special *Special     // the holiday or special day that sets Hours, or nil
	Period  *desk.Period // the period that applies, even if Special overrides it, or nil

	// Week has the weekly hours that apply: those of Period, or else the regular ones.
	Week []desk.Opening

	// NormallyClosed means that only Special opens the day.
	NormallyClosed bool
}

// ScheduleOn returns a department's hours on a day. A special day overrides a period, which overrides the
// regular hours. The last matching special day wins.
//
// Periods need regular hours, so that removing those closes the chat. See WorkingHours.
func ScheduleOn(d desk.Department, special []Special, day desk.Day) DaySchedule {
	x := DaySchedule{Week: d.Hours}
	if p := d.PeriodOn(day); p != nil && len(d.Hours) > 0 {
		x.Period = p
		x.Week = p.Hours
	}

	x.Hours = WeekdayHours(x.Week, day.Weekday())
	date := DateOf(day)
	for i, s := range slices.Backward(special) {
		if s.On(date) {
			x.NormallyClosed = len(x.Hours) == 0 && len(s.Hours) > 0
			x.Special = &special[i]
			x.Hours = s.Hours
			break
		}
	}
	return x
}

// WeekdayHours returns the part of weekly hours that falls on one weekday, where 0 is Sunday.
func WeekdayHours(week []desk.Opening, weekday uint8) (out []Hours) {
	for _, o := range week {
		if o.Weekday == weekday {
			out = append(out, Hours{o.From, o.To})
		}
	}
	return out
}

// MixedRange is a line of special days with a date range that covers both normally open days and days that
// only it opens. Its author probably meant the open days only.
type MixedRange struct {
	Line  string   // as typed
	First desk.Day // the first normally closed day that it opens
}

// MixedRanges returns the lines of a department's stored special days that are mixed ranges, and that open
// a normally closed day from first to last inclusive.
func MixedRanges(d desk.Department, text string, first, last desk.Day) (out []MixedRange) {
	var special []Special
	var lines []string // the source of each of special
	for _, line := range specialLines(text) {
		for _, s := range parseStoredSpecial(line) {
			special = append(special, s)
			lines = append(lines, line)
		}
	}

	opened := map[*Special]desk.Day{}
	for day := first; day <= last; day++ {
		if x := ScheduleOn(d, special, day); x.NormallyClosed && opened[x.Special] == 0 {
			opened[x.Special] = day
		}
	}

	for i, line := range lines {
		day, found := opened[&special[i]]
		reported := len(out) > 0 && out[len(out)-1].Line == line
		if found && !reported && coversOpenDay(d, &special[i], day) {
			out = append(out, MixedRange{Line: line, First: day})
		}
	}
	return out
}

// coversOpenDay reports whether the dates of s include a normally open day within a year of day, which
// must be one of them.
func coversOpenDay(d desk.Department, s *Special, day desk.Day) bool {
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
