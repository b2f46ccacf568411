// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk/lazyregexp"
)

// The checks in this file reject lines that parse, but would not do what they say. They apply only
// to new input: stored lines keep their meaning.

const weekdayPattern = `(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)`

const weekdayWordPattern = `(?i)\b` + weekdayPattern + `(?:day)?\b`

var (
	weekdayWord = lazyregexp.New(weekdayWordPattern)

	// someWeekdays matches "Saturdays", "Mon-Fri" and "every Friday", but not "Good Friday".
	someWeekdays = lazyregexp.New(`(?i)\b(?:weekdays|weekends|except|` + weekdayPattern + `days)\b|` +
		`(?:^|\b(?:on|every|only) |` + weekdayWordPattern + ` ?(?:[-–/&]|to|and) ?)` + weekdayWordPattern)

	movableFeast = lazyregexp.New(`(?i)\b(?:easter|good friday|ascension|pentecost|whitsun|thanksgiving)\b`)
)

// checkSpecialLine returns the problem with a line that was parsed as days, or "".
func checkSpecialLine(line string, days []SpecialHours) string {
	dates := dateWords(line)
	name := days[0].Name
	isRange := slices.ContainsFunc(days, func(s SpecialHours) bool { return !s.First.Equal(s.Last) })
	endsWithWeekday := weekdayWord().MatchString(dates[len(dates)-1])
	if isRange && (endsWithWeekday || someWeekdays().MatchString(name)) {
		return "a range applies to every day in it; for hours that differ by weekday, use Add period, or list the dates, as in 7, 14 and 21 Aug 2027"
	}

	if days[0].First.Year() == 0 {
		if feast := movableFeast().FindString(name); feast != "" {
			return feast + " is on a different date each year; add the year"
		}
		return ""
	}

	for _, word := range weekdayWord().FindAllString(strings.Join(dates, " "), -1) {
		weekday, _ := ParseWeekday(word)
		fallsOn := func(s SpecialHours) bool {
			return int(s.First.Weekday()) == weekday || int(s.Last.Weekday()) == weekday
		}
		if !slices.ContainsFunc(days, fallsOn) {
			return fmt.Sprintf("%q doesn't match the date (%s); check the day and the year", word, days[0].Dates())
		}
	}
	return ""
}

// dateWords returns the words of a valid line's dates, including any weekdays.
func dateWords(line string) []string {
	words := expandDates(specialWords(line))
	_, rest, _ := leadingRanges(specialWords(line))
	return words[:max(1, len(words)-len(rest))]
}

// checkOverrides returns a problem if days would leave one of the earlier entries without effect.
func checkOverrides(earlier, days []SpecialHours) string {
	for _, s := range days {
		for _, old := range earlier {
			if slices.Equal(s.Hours, old.Hours) || !s.covers(old) {
				continue
			}

			advice := "move that line below this one"
			if old.covers(s) {
				advice = "keep one line, with all its hours, as in 9:00-12:00, 14:00-16:00"
			}
			return fmt.Sprintf("it would override the earlier line for %s; %s", old.Dates(), advice)
		}
	}
	return ""
}

// covers reports whether s applies on every day of other.
func (s *SpecialHours) covers(other SpecialHours) bool {
	if !s.On(other.First) || !s.On(other.Last) {
		return false
	}

	// A range that repeats yearly can contain both ends of other and still leave a gap between them.
	for _, year := range []int{other.First.Year(), other.Last.Year()} {
		after := time.Date(year, s.Last.Month(), s.Last.Day()+1, 0, 0, 0, 0, time.UTC)
		if other.On(after) && !s.On(after) {
			return false
		}
	}
	return true
}
