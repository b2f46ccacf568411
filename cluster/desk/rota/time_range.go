// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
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

// ParseShiftTimes parses a shift's times. In "7-9pm", pm applies to both. Times without any am or
// pm are on the 24-hour clock, and an end before the start falls on the next day.
func ParseShiftTimes(from, to string) (TimeRange, error) { return parseTimeRange(from, to, false) }

// ParseOpeningTimes is like ParseShiftTimes, but allows for long days: "8-10pm" starts in the
// morning and "6-10pm" in the evening, both with a warning.
func ParseOpeningTimes(from, to string) (TimeRange, error) { return parseTimeRange(from, to, true) }

func parseTimeRange(from, to string, longDay bool) (TimeRange, error) {
	from = expandClock(strings.TrimSpace(from))
	to = expandClock(strings.TrimSpace(to))
	start, end, err := parseSpan(from + "-" + to)
	if err != nil {
		return TimeRange{}, err
	}

	a := parseClockTime(from)
	b := parseClockTime(to)
	likelyStart, likelyEnd := likelyTimes(a, b, longDay)
	if b.meridiem && (start < earliestStart || !longDay) {
		start = likelyStart
	}
	if longDay && start != a.minute && a.minute >= dawn { // the library may also open that early
		likelyStart = a.minute
	}
	if end < start {
		end += 2 * halfDay
	}

	out := TimeRange{From: uint16(start), To: uint16(end)}
	if read, likely := twelveHourRange(start, end), twelveHourRange(likelyStart, likelyEnd); read != likely {
		if end > 2*halfDay {
			read += ", past midnight"
		}
		out.Warning = fmt.Sprintf("%s-%s was read as %s. If you meant %s, write it that way.", from, to, read, likely)
	}
	return out, nil
}

// couldBePM reports whether the time may be an afternoon one that lacks its pm.
func (c clockTime) couldBePM() bool { return c.ambiguous() && !c.padded }

// likelyTimes returns what a user of the 12-hour clock would mean by a range.
func likelyTimes(a, b clockTime, longDay bool) (start, end int) {
	const midMorning = 10 * 60
	start = a.minute
	end = cmp.Or(b.minute, 2*halfDay)

	switch {
	case a.is24Hour():
	case a.couldBePM() && start+halfDay < end && (b.meridiem || start < dawn): // 1-5pm, 1:00-17:00
		start += halfDay
	case !b.couldBePM():
	case end < start && start < end+halfDay: // 9-5
		end += halfDay
	case a.couldBePM() && start < earliestStart && end <= halfDay: // 1-5
		start += halfDay
		end += halfDay
	case longDay && !a.padded && start < end && end <= midMorning: // 8-9
		end += halfDay
	}
	return start, end
}

// twelveHourRange formats minutes since midnight as "9am-5:30pm".
func twelveHourRange(start, end int) string {
	format := func(minute int) string { return time.Time{}.Add(time.Duration(minute) * time.Minute).Format("3:04pm") }
	return strings.ReplaceAll(format(start)+"-"+format(end), ":00", "")
}
