// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"
)

// dawn is the earliest likely opening time, in minutes since midnight.
const dawn = 6 * 60

// TimeRange is a start and an end time that were typed into a form or a command.
type TimeRange struct {
	From, To uint16 // minutes since midnight; To is above 1,440 on the next day
	Warning  string // set if the times probably lack am or pm
}

// NightHoursError refuses a range such as 9:30-5:00, which means the daytime on the 12-hour clock and
// the night on the 24-hour clock.
type NightHoursError struct {
	Typed   string
	Daytime string // how to write the likely meaning, such as "9:30am-5pm or 9:30-17:00"
	Night   string // how to write the literal meaning
}

func (e *NightHoursError) Error() string {
	return fmt.Sprintf("%s needs am or pm: write %s; for night hours, write %s", e.Typed, e.Daytime, e.Night)
}

// IsNightHours reports whether err is a *NightHoursError.
func IsNightHours(err error) bool {
	_, ok := errors.AsType[*NightHoursError](err)
	return ok
}

// ParseShiftTimes parses a shift's times. In "7-9pm", pm applies to both. Times without any am or
// pm are on the 24-hour clock, and an end before the start falls on the next day.
//
// With a *NightHoursError it also returns the literal range, so that the caller can accept hours that
// are already stored.
func ParseShiftTimes(from, to string) (TimeRange, error) { return parseTimeRange(from, to, false) }

// ParseOpeningTimes is like ParseShiftTimes, but allows for long days: "8-10pm" starts in the
// morning and "6-10pm" in the evening, both with a warning.
func ParseOpeningTimes(from, to string) (TimeRange, error) { return parseTimeRange(from, to, true) }

func parseTimeRange(from, to string, longDay bool) (TimeRange, error) {
	from = NormalizeClockTime(strings.TrimSpace(from))
	to = NormalizeClockTime(strings.TrimSpace(to))
	start, end, err := parseSpan(from + "-" + to)
	if err != nil {
		return TimeRange{}, err
	}

	a := ParseClockTime(from)
	b := ParseClockTime(to)
	likelyStart, likelyEnd := likelyTimes(a, b, longDay)
	if b.HasMeridiem && (start < EarliestShiftStart || !longDay) {
		start = likelyStart
	}
	// Opening hours of 8-9 may also be meant differently, but are not at night.
	atNight := !b.HasMeridiem && (likelyStart != start || (end < start && likelyEnd != cmp.Or(end, 2*MinutesPerHalfDay)))
	if longDay && start != a.Minute && a.Minute >= dawn { // the library may also open that early
		likelyStart = a.Minute
	}
	if end < start {
		end += 2 * MinutesPerHalfDay
	}

	out := TimeRange{From: uint16(start), To: uint16(end)}
	read := twelveHourRange(start, end)
	likely := twelveHourRange(likelyStart, likelyEnd)
	switch {
	case atNight:
		daytime := likely + " or " + FormatTimeOfDay(uint16(likelyStart)) + "-" + FormatTimeOfDay(uint16(likelyEnd))
		return out, &NightHoursError{Typed: from + "-" + to, Daytime: daytime, Night: nightSpellings(start, end)}
	case read != likely:
		out.Warning = fmt.Sprintf("%s-%s was read as %s. If you meant %s, write it that way.", from, to, read, likely)
	}
	return out, nil
}

// nightSpellings formats a range with am and pm and, if that makes it clear, with leading zeros.
func nightSpellings(start, end int) string {
	const firstUnpadded = 10 * 60

	out := twelveHourRange(start, end)
	if end <= 2*MinutesPerHalfDay || end-2*MinutesPerHalfDay < firstUnpadded {
		out += fmt.Sprintf(" or %05s-%05s", FormatTimeOfDay(uint16(start)), FormatTimeOfDay(uint16(end)))
	}
	return out
}

// likelyTimes returns what a user of the 12-hour clock would mean by a range.
func likelyTimes(a, b ClockTime, longDay bool) (start, end int) {
	const midMorning = 10 * 60
	start = a.Minute
	end = cmp.Or(b.Minute, 2*MinutesPerHalfDay)

	switch {
	case a.Is24Hour():
	case a.CouldBePM() && start+MinutesPerHalfDay < end && (b.HasMeridiem || start < dawn): // 1-5pm, 1:00-17:00
		start += MinutesPerHalfDay
	case !b.CouldBePM():
	case end < start && start < end+MinutesPerHalfDay: // 9-5
		end += MinutesPerHalfDay
	case a.CouldBePM() && start < EarliestShiftStart && end <= MinutesPerHalfDay: // 1-5
		start += MinutesPerHalfDay
		end += MinutesPerHalfDay
	case longDay && !a.padded && start < end && end <= midMorning: // 8-9
		end += MinutesPerHalfDay
	}
	return start, end
}

// twelveHourRange formats minutes since midnight as "9am-5:30pm".
func twelveHourRange(start, end int) string {
	format := func(minute int) string { return time.Time{}.Add(time.Duration(minute) * time.Minute).Format("3:04pm") }
	return strings.ReplaceAll(format(start)+"-"+format(end), ":00", "")
}
