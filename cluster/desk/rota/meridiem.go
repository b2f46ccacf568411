// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"regexp"
	"strings"
)

const (
	MinutesPerHalfDay = 12 * 60 // minutes
	// EarliestShiftStart is the earliest time that is taken to be in the morning if it lacks am or pm.
	EarliestShiftStart = 7 * 60
)

// ClockTime is a time of day as written in a table.
type ClockTime struct {
	Minute      int
	Valid       bool
	HasMeridiem bool // it has am or pm
	padded      bool // it has a leading zero
}

// ParseClockTime parses a time of day as written in a table.
func ParseClockTime(text string) ClockTime {
	minute, valid := parseMinute(text)
	_, offset := cutAMPM(strings.ToLower(strings.Join(strings.Fields(text), "")))
	return ClockTime{Minute: minute, Valid: valid, HasMeridiem: offset >= 0, padded: strings.HasPrefix(text, "0")}
}

var (
	wordedRange   = regexp.MustCompile(`(?i)^(?:(?:from|von|de) )?(.+) (?:to|till|until|bis|à|a|hasta) (.+)$`)
	shortMeridiem = regexp.MustCompile(`(?i)\d ?[ap]$`)
)

// SplitTimeRange splits "9-13" or "from 9 to 1".
func SplitTimeRange(text string) (from, to string) {
	text = wordedRange.ReplaceAllString(DashPattern.ReplaceAllString(text, "-"), "$1-$2")
	from, to, _ = strings.Cut(text, "-")
	return from, to
}

// ExpandClock rewrites "noon", "9a" and "0930" for parseMinute.
func ExpandClock(text string) string {
	switch strings.TrimPrefix(strings.ToLower(text), "12 ") {
	case "noon", "midday", "midi", "mittag", "mediodía":
		return "12pm"
	case "midnight", "minuit", "mitternacht", "medianoche":
		return "12am"
	}

	if shortMeridiem.MatchString(text) {
		return text + "m"
	}
	return compactClock.ReplaceAllString(text, "$1:$2")
}

// ambiguous reports whether the time could be on either side of noon.
func (c ClockTime) ambiguous() bool {
	return c.Valid && !c.HasMeridiem && c.Minute >= 60 && c.Minute < 13*60
}

func (c ClockTime) Is24Hour() bool { return c.Valid && !c.HasMeridiem && !c.ambiguous() }

// ResolveMeridiem interprets hours without am or pm, such as 9:00-1:00, as a daytime shift. If the
// file uses the 24-hour clock elsewhere, they are taken literally. Either way, doubtful hours
// produce a warning.
func ResolveMeridiem(from, to string, uses24Hour bool) (newFrom, newTo, warning string) {
	a := ParseClockTime(from)
	b := ParseClockTime(to)
	if !a.Valid || !b.Valid || a.Minute == b.Minute || a.Is24Hour() {
		return from, to, ""
	}

	start := a.Minute
	end := b.Minute
	early := start < EarliestShiftStart && b.ambiguous()
	if a.ambiguous() && (early || (b.HasMeridiem && start+MinutesPerHalfDay < end)) {
		start += MinutesPerHalfDay
	}
	if a.ambiguous() && b.HasMeridiem && end == 0 && start < MinutesPerHalfDay { // "8 to midnight"
		start += MinutesPerHalfDay
	}
	if b.ambiguous() && end < start && end+MinutesPerHalfDay > start {
		end += MinutesPerHalfDay
	}

	switch unchanged := start == a.Minute && end == b.Minute; {
	case unchanged:
		couldBeEvening := !uses24Hour && a.ambiguous() && b.ambiguous() && !a.padded && start < 9*60 && end <= 10*60
		if !couldBeEvening {
			return from, to, ""
		}
	case uses24Hour && !a.HasMeridiem && !b.HasMeridiem:
		start = a.Minute
		end = b.Minute
	}

	newFrom = fmt.Sprintf("%d:%02d", start/60, start%60)
	newTo = fmt.Sprintf("%d:%02d", end/60%24, end%60)
	return newFrom, newTo, fmt.Sprintf("%s-%s was read as %s-%s on the 24-hour clock; if that is wrong, add am and pm",
		from, to, newFrom, newTo)
}
