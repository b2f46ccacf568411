// SPDX-License-Identifier: Apache-2.0

package query

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
)

// period is the half-open time interval [from, to).
type period struct{ from, to time.Time }

func days(from time.Time, n int) period   { return period{from, from.AddDate(0, 0, n)} }
func months(from time.Time, n int) period { return period{from, from.AddDate(0, n, 0)} }

// String formats the period for display, such as "1 March to 31 May 2026".
func (p period) String() string {
	const layout = "2 January 2006"
	first := p.from.Format(layout)
	last := p.to.Add(-time.Nanosecond).Format(layout)
	if first == last {
		return first
	}
	return strings.TrimSuffix(first, last[len(last)-len(" 2006"):]) + " to " + last
}

// maxPeriodWords is the word count of the longest expression: "14th of April 2026 to 31st of May
// 2026".
const maxPeriodWords = 9

var (
	yearMonth = regexp.MustCompile(`^(\d{4})[-/.](\d\d?)$|^(\d\d?)[-/.](\d{4})$`)
	numeric   = regexp.MustCompile(`^\d{1,4}[-/.]\d\d?[-/.]\d{1,4}$`)
	dayNumber = regexp.MustCompile(`^(\d\d?)(?:st|nd|rd|th|\.)?$`)
)

// parsePeriod parses a natural-language date or date range in now's location. Without a year it
// picks the most recent period that has started, or with "last" the most recent one that has ended.
func parsePeriod(text string, now time.Time) (p period, ok bool) {
	if first, last, isRange := cutRange(text); isRange {
		end, ok := parsePeriod(last, now)
		if !ok {
			return p, false
		}
		p, ok = parsePeriod(first, end.to.Add(-time.Nanosecond)) // "March to May 2025" begins in that year
		return period{p.from, end.to}, ok && p.from.Before(end.to)
	}

	words := strings.Fields(textutil.Fold(strings.ReplaceAll(text, ",", " ")))
	words = slices.DeleteFunc(words, func(w string) bool { return w == "of" })
	today := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location())
	switch {
	case len(words) == 0:
		return p, false
	case len(words) == 2 && (words[0] == "this" || words[0] == "last"):
		return namedPeriod(words[1], today, words[0] == "last")
	case len(words) == 3 && (words[0] == "last" || words[0] == "past") &&
		slices.Contains([]string{"days", "weeks", "months", "years"}, words[2]):
		n, unit, ok := parseAge(words[1] + words[2][:1])
		return period{ago(today, n, unit), today.AddDate(0, 0, 1)}, ok
	case len(words) > 1:
		return parseDateWords(words, today)
	}

	word := words[0]
	if m := yearMonth.FindStringSubmatch(word); m != nil {
		year, _ := parseYear(m[1] + m[4])
		month, _ := strconv.Atoi(m[2] + m[3])
		return months(time.Date(year, time.Month(month), 1, 0, 0, 0, 0, now.Location()), 1), month >= 1 && month <= 12
	}

	if year, ok := parseYear(word); ok {
		return months(time.Date(year, 1, 1, 0, 0, 0, 0, now.Location()), 12), true
	}

	if numeric.MatchString(word) {
		day, err := rota.ParseDate(word)
		y, m, d := rota.DateOf(day).Date()
		return days(time.Date(y, m, d, 0, 0, 0, 0, now.Location()), 1), err == nil
	}
	return namedPeriod(word, today, false)
}

// cutRange splits a range such as "March to May". If text is not a range, it is returned as both
// first and last.
func cutRange(text string) (first, last string, isRange bool) {
	for _, between := range []string{" to ", " until ", " and "} {
		first, last, isRange = strings.Cut(text, between)
		if isRange {
			return first, last, true
		}
	}
	return text, text, false
}

func parseYear(word string) (int, bool) {
	n, err := strconv.Atoi(word)
	return n, err == nil && len(word) == 4 && n >= 1000
}

// namedPeriod resolves a word such as "yesterday", "week", "friday", "march" or "summer" relative
// to today.
func namedPeriod(word string, today time.Time, last bool) (period, bool) {
	back := 0
	if last {
		back = 1
	}

	switch word {
	case "today":
		return days(today, 1), !last
	case "yesterday":
		return days(today.AddDate(0, 0, -1), 1), !last
	case "week":
		return days(today.AddDate(0, 0, -(int(today.Weekday())+6)%7-7*back), 7), true
	case "month":
		return months(today.AddDate(0, 0, 1-today.Day()).AddDate(0, -back, 0), 1), true
	case "year":
		return months(today.AddDate(0, 0, 1-today.YearDay()).AddDate(-back, 0, 0), 12), true
	}

	for n := range 7 {
		if day := today.AddDate(0, 0, -back-n); strings.EqualFold(day.Weekday().String(), word) {
			return days(day, 1), true
		}
	}

	month, length := parseMonthOrSeason(word)
	for year := today.Year() + 1; ; year-- {
		p := months(time.Date(year, month, 1, 0, 0, 0, 0, today.Location()), length)
		if !p.from.After(today) && (!last || !p.to.After(today)) {
			return p, length > 0
		}
	}
}

// seasonStarts maps northern-hemisphere seasons to their first month. Month 0 is December of the
// previous year.
var seasonStarts = map[string]time.Month{
	"winter": 0, "spring": time.March, "summer": time.June, "autumn": time.September, "fall": time.September,
}

// parseMonthOrSeason returns the first month and the length in months of a month or season name.
// The length is 0 for any other word.
func parseMonthOrSeason(word string) (first time.Month, length int) {
	if month, ok := seasonStarts[word]; ok {
		return month, 3
	}
	month := rota.MonthNamed(strings.TrimSuffix(word, "."))
	if month == 0 || slices.Contains([]string{"marc", "ago", "set"}, word) {
		return 0, 0
	}
	return time.Month(month), 1
}

// parseDateWords parses a month name with a day, a year or both, in any order, or a season with a
// year.
func parseDateWords(words []string, today time.Time) (period, bool) {
	var month time.Month
	var length, day, year int
	for _, word := range words {
		if m := dayNumber.FindStringSubmatch(word); m != nil && day == 0 {
			day, _ = strconv.Atoi(m[1])
		} else if n, ok := parseYear(word); ok && year == 0 {
			year = n
		} else if m, n := parseMonthOrSeason(word); n > 0 && length == 0 {
			month, length = m, n
		} else {
			return period{}, false
		}
	}

	if day == 0 {
		return months(time.Date(year, month, 1, 0, 0, 0, 0, today.Location()), length), length > 0 && year > 0
	}

	if year == 0 {
		year = today.Year()
		if time.Date(year, month, day, 0, 0, 0, 0, today.Location()).After(today) {
			year--
		}
	}

	from := time.Date(year, month, day, 0, 0, 0, 0, today.Location())
	return days(from, 1), length == 1 && from.Day() == day
}

// isPeriod reports whether parsePeriod accepts text. It uses a fixed leap year, since only 29
// February depends on the current date.
func isPeriod(text string) bool {
	_, ok := parsePeriod(text, time.Date(2024, time.December, 31, 0, 0, 0, 0, time.UTC))
	return ok
}

// leadingPeriod returns the length of the longest prefix of words that parses as a period.
func leadingPeriod(words []string) int {
	for n := min(len(words), maxPeriodWords); n > 0; n-- {
		if words[0] != "of" && words[n-1] != "of" && isPeriod(strings.Join(words[:n], " ")) {
			return n
		}
	}
	return 0
}
