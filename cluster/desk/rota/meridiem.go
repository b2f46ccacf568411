// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"regexp"
	"strings"
)

const (
	halfDay = 12 * 60 // minutes
	// earliestStart is the earliest time that is taken to be in the morning if it lacks am or pm.
	earliestStart = 7 * 60
)

// clockTime is a time of day as written in a table.
type clockTime struct {
	minute   int
	valid    bool
	meridiem bool // it has am or pm
	padded   bool // it has a leading zero
}

func parseClockTime(text string) clockTime {
	minute, valid := parseMinute(text)
	_, offset := cutAMPM(strings.ToLower(strings.Join(strings.Fields(text), "")))
	return clockTime{minute: minute, valid: valid, meridiem: offset >= 0, padded: strings.HasPrefix(text, "0")}
}

var (
	wordedRange   = regexp.MustCompile(`(?i)^(?:(?:from|von|de) )?(.+) (?:to|till|until|bis|à|a|hasta) (.+)$`)
	shortMeridiem = regexp.MustCompile(`(?i)\d ?[ap]$`)
)

// splitTimeRange splits "9-13" or "from 9 to 1".
func splitTimeRange(text string) (from, to string) {
	text = wordedRange.ReplaceAllString(dash.ReplaceAllString(text, "-"), "$1-$2")
	from, to, _ = strings.Cut(text, "-")
	return from, to
}

// expandClock rewrites "noon", "9a" and "0930" for parseMinute.
func expandClock(text string) string {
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
func (c clockTime) ambiguous() bool {
	return c.valid && !c.meridiem && c.minute >= 60 && c.minute < 13*60
}

func (c clockTime) is24Hour() bool { return c.valid && !c.meridiem && !c.ambiguous() }

// resolveMeridiem interprets hours without am or pm, such as 9:00-1:00, as a daytime shift. If the
// file uses the 24-hour clock elsewhere, they are taken literally. Either way, doubtful hours
// produce a warning.
func resolveMeridiem(from, to string, uses24Hour bool) (newFrom, newTo, warning string) {
	a := parseClockTime(from)
	b := parseClockTime(to)
	if !a.valid || !b.valid || a.minute == b.minute || a.is24Hour() {
		return from, to, ""
	}

	start := a.minute
	end := b.minute
	early := start < earliestStart && b.ambiguous()
	if a.ambiguous() && (early || (b.meridiem && start+halfDay < end)) {
		start += halfDay
	}
	if a.ambiguous() && b.meridiem && end == 0 && start < halfDay { // "8 to midnight"
		start += halfDay
	}
	if b.ambiguous() && end < start && end+halfDay > start {
		end += halfDay
	}

	switch unchanged := start == a.minute && end == b.minute; {
	case unchanged:
		couldBeEvening := !uses24Hour && a.ambiguous() && b.ambiguous() && !a.padded && start < 9*60 && end <= 10*60
		if !couldBeEvening {
			return from, to, ""
		}
	case uses24Hour && !a.meridiem && !b.meridiem:
		start = a.minute
		end = b.minute
	}

	newFrom = fmt.Sprintf("%d:%02d", start/60, start%60)
	newTo = fmt.Sprintf("%d:%02d", end/60%24, end%60)
	return newFrom, newTo, fmt.Sprintf("%s-%s was read as %s-%s on the 24-hour clock; if that is wrong, add am and pm",
		from, to, newFrom, newTo)
}
