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

// Describe says in words when a shift is worked: "mon-fri 9:00-13:00 until 2027-01-29".
func Describe(shift *desk.Shift) string {
	out := days(shift) + " " + Clock(shift.From) + "-" + Clock(shift.To)
	if single := shift.First == shift.Last; !single && shift.First != 0 {
		out += " from " + date(shift.First)
	}
	if shift.Last != 0 && shift.Last != shift.First {
		out += " until " + date(shift.Last)
	}
	if len(shift.Except) > 0 {
		out += ", not on"
	}
	for _, d := range shift.Except {
		out += " " + date(d)
	}
	return out
}

func days(shift *desk.Shift) string {
	switch {
	case shift.First == shift.Last && shift.First != 0:
		return dayNames()[shift.First.Weekday()] + " " + date(shift.First)
	case shift.Days == 0 && shift.Every == 1 || shift.Days == 127 && shift.Every == 1:
		return "every day"
	case shift.Days == 0:
		return fmt.Sprintf("every %d days", shift.Every)
	case shift.Every > 1:
		return fmt.Sprintf("every %d weeks on %s", shift.Every, Weekdays(shift.Days))
	}
	return Weekdays(shift.Days)
}

// Weekdays writes a set of weekdays, bit 0 = Sunday, so that ParseWeekdays reads the same: "mon-wed,fri".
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

// ParseWeekdays reads "mon-fri", "mon,wed" or "sat sun" as a set, bit 0 = Sunday.
func ParseWeekdays(text string) (set uint8, err error) {
	for word := range ranges(text) {
		named, err := parseDays(word)
		if err != nil {
			return 0, err
		}
		for _, d := range named {
			set |= 1 << d
		}
	}
	if set == 0 {
		return 0, fmt.Errorf("%q has no day; write mon-fri, or a date such as 2026-12-24", text)
	}
	return set, nil
}

// Clock writes minutes after midnight as "9:05"; those of the next day start at 0:00 again.
func Clock(minutes uint16) string {
	if minutes > 1440 {
		minutes -= 1440
	}
	return fmt.Sprintf("%d:%02d", minutes/60, minutes%60)
}

// ParseTimes reads the beginning and the end of a shift, "9:00" and "13:00". One that ends before it begins goes on into the
// next day.
func ParseTimes(from, to string) (a, b uint16, err error) {
	x, y, err := parseSpan(strings.TrimSpace(from) + "-" + strings.TrimSpace(to))
	if y < x {
		y += 1440
	}
	return uint16(x), uint16(y), err
}

func date(d desk.Day) string { return DateOf(d).Format(time.DateOnly) }

// Summary is a shift in one line: who, when and where.
func Summary(shift *desk.Shift) string {
	return strings.TrimSpace(shift.Staff + " " + Describe(shift) + " " + shift.Place)
}

// Changes lists what a rota has that the one before had not, and the other way round.
func Changes(before, after []desk.Shift) (added, gone []string) {
	more := map[string]int{}
	for i := range after {
		more[Summary(&after[i])]++
	}
	for i := range before {
		more[Summary(&before[i])]--
	}
	for _, line := range slices.Sorted(maps.Keys(more)) {
		for range more[line] {
			added = append(added, line)
		}
		for range -more[line] {
			gone = append(gone, line)
		}
	}
	return added, gone
}
