// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// Describe formats a shift's schedule, such as "mon-fri 9:00-13:00 until 2027-01-29".
func Describe(shift *desk.Shift) string {
	out := describeDays(shift) + " " + FormatTimeOfDay(shift.From) + "-" + FormatTimeOfDay(shift.To)
	if single := shift.First == shift.Last; !single && shift.First != 0 {
		out += " from " + FormatISODate(shift.First)
	}
	if shift.Last != 0 && shift.Last != shift.First {
		out += " until " + FormatISODate(shift.Last)
	}
	if len(shift.Except) > 0 {
		out += ", not on"
	}

	for _, d := range shift.Except {
		out += " " + FormatISODate(d)
	}
	return out
}

func describeDays(shift *desk.Shift) string {
	switch {
	case shift.First == shift.Last && shift.First != 0:
		return dayNames()[shift.First.Weekday()] + " " + FormatISODate(shift.First)
	case (shift.Days == 0 && shift.Every == 1) || (shift.Days == 127 && shift.Every == 1):
		return "every day"
	case shift.Days == 0:
		return fmt.Sprintf("every %d days", shift.Every)
	case shift.Every > 1:
		return fmt.Sprintf("every %d weeks on %s", shift.Every, Weekdays(shift.Days))
	}
	return Weekdays(shift.Days)
}

// Weekdays formats a weekday bit set (bit 0 is Sunday) as, for example, "mon-wed,fri". It is the
// inverse of ParseWeekdays.
func Weekdays(set uint8) string {
	var out []string
	for i := 1; i <= 7; { // Monday first
		if set>>(i%7)&1 == 0 {
			i++
			continue
		}

		j := i
		for j < 7 && set>>((j+1)%7)&1 == 1 {
			j++
		}

		switch names := dayNames(); {
		case j > i+1:
			out = append(out, names[i]+"-"+names[j%7])
		case j == i+1:
			out = append(out, names[i], names[j%7])
		default:
			out = append(out, names[i%7])
		}

		i = j + 1
	}

	return strings.Join(out, ",")
}

// ParseWeekdays parses "mon-fri", "mon,wed" or "sat sun" into a bit set in which bit 0 is Sunday.
func ParseWeekdays(text string) (set uint8, err error) {
	for word := range scheduleTokens(text) {
		named, err := parseDays(word)
		if err != nil {
			return 0, err
		}
		for _, d := range named {
			set |= 1 << d
		}
	}

	if set == 0 {
		return 0, fmt.Errorf("%q has no day; use mon-fri, or a date such as 2026-12-24", text)
	}
	return set, nil
}

// FormatTimeOfDay formats minutes since midnight as "9:05". Values past 24:00 wrap around.
func FormatTimeOfDay(minutes uint16) string {
	if minutes > 1440 {
		minutes -= 1440
	}
	return fmt.Sprintf("%d:%02d", minutes/60, minutes%60)
}

// ParseTimes is like ParseShiftTimes, but takes night hours such as 1:00-4:00 literally.
func ParseTimes(from, to string) (start, end uint16, err error) {
	times, err := ParseShiftTimes(from, to)
	if IsNightHours(err) {
		err = nil
	}
	return times.From, times.To, err
}

// FormatISODate formats a day as "2027-01-31".
func FormatISODate(d desk.Day) string { return DateOf(d).Format(time.DateOnly) }

// Summary formats a shift's account, schedule and location on one line.
func Summary(shift *desk.Shift) string {
	return strings.TrimSpace(shift.Staff + " " + Describe(shift) + " " + shift.Location)
}

// DiffShifts compares two rotas and returns summaries of the added and removed shifts.
func DiffShifts(before, after []desk.Shift) (added, removed []string) {
	delta := map[string]int{}
	for i := range after {
		delta[Summary(&after[i])]++
	}

	for i := range before {
		delta[Summary(&before[i])]--
	}

	for _, line := range slices.Sorted(maps.Keys(delta)) {
		for range delta[line] {
			added = append(added, line)
		}
		for range -delta[line] {
			removed = append(removed, line)
		}
	}

	return added, removed
}
