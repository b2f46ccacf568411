// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// CheckSpecialHours validates text as the replacement for a department's stored special days. In addition to
// ParseSpecialHours, it rejects a new line that would wrongly repeat every year, or that is a mixed range.
func CheckSpecialHours(d desk.Department, stored, text string, today desk.Day) error {
	if _, err := ParseSpecialHours(text); err != nil {
		return err
	}

	isStored := map[string]bool{}
	for _, line := range specialLines(stored) {
		isStored[line] = true
	}
	mixed := map[string]desk.Day{}
	for _, m := range MixedRanges(d, text, today) {
		mixed[m.Line] = m.First
	}

	for n, line := range specialLines(text) {
		if isStored[line] {
			continue
		}

		problem := checkYearly(line)
		if day, ok := mixed[line]; ok {
			problem = fmt.Sprintf("a range applies to every day in it, so this would also open days that are normally closed, such as %s; "+
				"use Add period, or list the dates, as in 7, 14 and 21 Aug 2027", DateOf(day).Format("Monday 2 January 2006"))
		}
		if problem != "" {
			return fmt.Errorf("line %d, %q: %s", n, line, problem)
		}
	}
	return nil
}

var (
	// weekdayInName matches "Black Friday" and "(Fri)", but not "Sun Yat-sen".
	weekdayInName = lazyregexp.New(`(?i)\b` + weekdayPattern + `(?:days?\b|\.?\)|\.?$)`)

	// movingDay matches substitute days, and common closures that follow a lunar calendar or a term's weeks.
	movingDay = lazyregexp.New(`(?i)\b(?:observed|substitute|in lieu|(?:lunar|chinese) new year|eid|diwali|yom kippur|` +
		`rosh hashanah|passover|mardi gras|(?:spring|fall|march) break|reading week)\b`)
)

// mondayHoliday is a holiday of the US, Canada or Britain that always falls on a Monday. On other dates
// than these, which include its weekend, the name means a fixed holiday, as in "1 May Labour Day".
type mondayHoliday struct {
	name  lazyregexp.Regexp
	dates string
}

func newMondayHoliday(names, dates string) mondayHoliday {
	return mondayHoliday{lazyregexp.New(`(?i)\b(?:` + names + `)`), dates}
}

// matches reports whether a name and its days mean this holiday.
func (h mondayHoliday) matches(name string, days []SpecialHours) bool {
	if !h.name().MatchString(name) {
		return false
	}

	possible, _, _ := leadingRanges(strings.Fields(h.dates))
	return overlap(days, possible)
}

var mondayHolidays = []mondayHoliday{
	newMondayHoliday(`martin luther king|m\.?l\.? ?k`, "12-21 Jan"),
	newMondayHoliday(`president|washington|family day|louis riel|islander day|heritage day`, "12-21 Feb"),
	newMondayHoliday(`patriot`, "12-21 Apr and 15-24 May"),
	newMondayHoliday(`early may`, "28 Apr - 7 May"),
	newMondayHoliday(`may day`, "2-7 May"),
	newMondayHoliday(`victoria day|may long weekend`, "15-24 May"),
	newMondayHoliday(`memorial day|(?:spring|late may) (?:bank )?holiday|whit monday`, "22-31 May"),
	newMondayHoliday(`(?:civic|august|provincial) holiday|(?:b\.?c\.?|british columbia|new brunswick|saskatchewan|`+
		`heritage|natal|simcoe|terry fox) day`, "29 Jul - 7 Aug"),
	newMondayHoliday(`discovery day`, "12-21 Aug"),
	newMondayHoliday(`bank hol`, "2-7 May and 22-31 May and 1-7 Aug and 22-31 Aug"),
	newMondayHoliday(`labou?r day|f[êe]te du travail`, "29 Aug - 7 Sep"),
	newMondayHoliday(`columbus day`, "5-11 Oct and 13-14 Oct"),
	newMondayHoliday(`indigenous people|action de gr[âa]ce`, "5-14 Oct"),
}

// checkYearly returns a problem if a valid line has no year, but names a day whose date changes.
func checkYearly(line string) string {
	days := ParseStoredSpecialHours(line)
	if len(days) == 0 || days[0].First.Year() != 0 {
		return ""
	}

	name := days[0].Name
	if weekdayInName().MatchString(name) || slices.ContainsFunc(dateWords(line), isWeekday) {
		return "without a year it repeats every year, but not on that weekday; add the year"
	}

	moves := slices.ContainsFunc(mondayHolidays, func(h mondayHoliday) bool { return h.matches(name, days) })
	if moves || movingDay().MatchString(name) {
		return name + " is on a different date each year; add the year"
	}
	return ""
}

// isWeekday reports whether a word of a date names a weekday, in any accepted language.
func isWeekday(word string) bool {
	word = strings.TrimRight(word, ",:")
	_, err := ParseWeekday(strings.ToLower(word))
	return err == nil && !monthWord().MatchString(word)
}

// overlap reports whether two lists of yearly dates have a day in common.
func overlap(a, b []SpecialHours) bool {
	within := func(list []SpecialHours, date time.Time) bool {
		return slices.ContainsFunc(list, func(s SpecialHours) bool { return s.On(date) })
	}
	return slices.ContainsFunc(a, func(s SpecialHours) bool { return within(b, s.First) }) ||
		slices.ContainsFunc(b, func(s SpecialHours) bool { return within(a, s.First) })
}
