// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk/lazyregexp"
)

const (
	monthPattern = `(?:jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|` +
		`sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)\b\.?`
	dayPattern     = `\d\d?(?:st|nd|rd|th|\.)?`
	dayJoinPattern = `(?: ?[-&,] ?|,? (?:and|to) )`
	yearPattern    = `(?:,? \d{4}\b)?`
)

// Patterns for dates that share a month, such as "24-26 Dec", "24.-26.12." and "Dec 24 and 31".
var (
	daysThenMonth = lazyregexp.New(`(?i)^(` + dayPattern + `(?:` + dayJoinPattern + dayPattern + `)+)` +
		`( ` + monthPattern + yearPattern + `|\.\d\d?\.(?:\d{4})?)`)
	monthThenDays = lazyregexp.New(`(?i)^(` + monthPattern + `) (` + dayPattern + `(?:, ` + dayPattern + `)*` +
		`(?: ?& ?|,? and )` + dayPattern + `|` + dayPattern + `(?: ?- ?| to )` + dayPattern + `)(` + yearPattern + `)[,:]?(?: |$)`)
	dayNumber = lazyregexp.New(`(?i)` + dayPattern)

	// tightRange matches two dates up to the hyphen that joins them, as in "24 Dec-1 Jan".
	tightRange = lazyregexp.New(`(?i)^((?:` + dayPattern + ` ` + monthPattern + `|` + monthPattern + ` ` +
		dayPattern + `)` + yearPattern + `|\d\d?\.\d\d?\.(?:\d{4})?)-`)
	spaceJoins = strings.NewReplacer("-", " - ", "&", " & ", ",", ", ")
)

// expandDates rewrites the dates at the start of words so that each has its own month, and each
// separator is a word: "24-26 Dec" becomes "24 Dec - 26 Dec".
func expandDates(words []string) []string {
	text := strings.Join(words, " ")

	var days, month, rest string
	if m := daysThenMonth().FindStringSubmatch(text); m != nil {
		days = m[1]
		month = m[2]
		rest = text[len(m[0]):]
	} else if m := monthThenDays().FindStringSubmatch(text); m != nil {
		days = m[2]
		month = " " + m[1] + m[3]
		rest = " " + text[len(m[0]):]
	} else {
		return strings.Fields(tightRange().ReplaceAllString(text, "$1 - "))
	}

	days = dayNumber().ReplaceAllStringFunc(spaceJoins.Replace(days), func(day string) string {
		return strings.TrimSuffix(day, ".") + month
	})
	return strings.Fields(days + rest)
}

// leadingRanges parses the list of dates and date ranges at the start of words.
func leadingRanges(words []string) (days []SpecialHours, rest []string, problem string) {
	words = expandDates(words)
	for len(days) < maxDatesPerLine {
		s, rest, problem := leadingRange(words)
		if problem != "" {
			return nil, nil, problem
		}
		if len(days) > 0 && (days[0].First.Year() == 0) != (s.First.Year() == 0) {
			return nil, nil, "give every date a year, or none"
		}
		days = append(days, s)

		afterComma := strings.HasSuffix(words[len(words)-len(rest)-1], ",")
		switch {
		case len(rest) > 1 && slices.Contains([]string{"and", "&", "+"}, strings.ToLower(rest[0])):
			words = expandDates(rest[1:])
		case afterComma && startsWithDate(rest):
			words = rest
		default:
			return days, rest, ""
		}

		if !startsWithDate(words) {
			return nil, nil, fmt.Sprintf("a date must follow %q", rest[0])
		}
	}
	return nil, nil, fmt.Sprintf("a line can have at most %d dates", maxDatesPerLine)
}

const maxDatesPerLine = 31

func startsWithDate(words []string) bool {
	_, _, problem := leadingDate(words)
	return problem == ""
}

// leadingRange parses the date or date range at the start of words.
func leadingRange(words []string) (s SpecialHours, rest []string, problem string) {
	first, used, problem := leadingDate(words)
	if problem != "" {
		return s, nil, problem
	}

	s.First = first
	s.Last = first
	rest = words[used:]
	isRange := len(rest) > 1 && startsWithDate(rest[1:]) &&
		slices.Contains([]string{"-", "to", "until", "till", "through"}, strings.ToLower(rest[0]))
	if !isRange {
		return s, rest, ""
	}

	s.Last, used, _ = leadingDate(rest[1:])
	switch {
	case (s.First.Year() == 0) != (s.Last.Year() == 0):
		problem = "give both dates a year, or neither"
	case s.First.Year() != 0 && s.Last.Before(s.First):
		problem = "it ends before it begins"
	case s.Last.Sub(s.First) > 366*24*time.Hour:
		problem = "it is longer than a year"
	}
	return s, rest[1+used:], problem
}

// leadingDate parses the date at the start of words and returns the number of words consumed.
func leadingDate(words []string) (date time.Time, used int, problem string) {
	withYear := []string{"2006-1-2", "2.1.2006", "2 Jan 2006", "Jan 2 2006"}
	for n := min(len(words), 4); n > 0; n-- {
		plain := normalizeDate(words[:n])
		for _, layout := range withYear {
			if t, err := time.Parse(layout, plain); err == nil && t.Year() > 1970 && t.Year() < 2200 {
				return t, n, ""
			}
		}

		for _, layout := range []string{"2.1.", "2 Jan", "Jan 2"} {
			// 2000 is a leap year, so 29 February is accepted.
			if t, err := time.Parse(layout+" 2006", plain+" 2000"); err == nil {
				return time.Date(0, t.Month(), t.Day(), 0, 0, 0, 0, time.UTC), n, ""
			}
		}

		if n == 1 && strings.Count(plain, "/") == 2 {
			return parseSlashDate(plain, n)
		}
		if n == 1 && strings.Count(plain, "/") > 2 {
			return date, 0, rangeAdvice
		}
	}
	return date, 0, "it doesn't begin with a date, or there is no such day; write 25 Dec 2026 or 2026-12-25"
}

// parseSlashDate parses a date such as "25/12/2026", rejecting it if the day/month order is
// ambiguous.
func parseSlashDate(text string, n int) (date time.Time, used int, problem string) {
	british, err1 := time.Parse("2/1/2006", text)
	american, err2 := time.Parse("1/2/2006", text)
	switch {
	case err1 == nil && err2 == nil && !british.Equal(american):
		return date, 0, fmt.Sprintf("this could be %s or %s; please write the month as a word, as in %s or %s",
			british.Format("2 January"), american.Format("2 January"), formatShortDate(british), formatShortDate(american))
	case err1 == nil:
		return british, n, ""
	case err2 == nil:
		return american, n, ""
	}

	return date, 0, "there is no such date; write 25 Dec 2026 or 2026-12-25"
}

var monthWord = lazyregexp.New(`(?i)^` + monthPattern + `$`)

// normalizeDate joins words, abbreviating months and dropping weekday names, trailing commas and
// ordinal suffixes.
func normalizeDate(words []string) string {
	var out []string
	for _, w := range words {
		w = strings.TrimRight(w, ",:")
		if _, err := ParseWeekday(strings.ToLower(strings.TrimSuffix(w, "."))); err == nil && !isMarch(w, words) {
			continue
		}

		isOrdinal := len(w) > 2 && w[0] >= '0' && w[0] <= '9' &&
			slices.Contains([]string{"st", "nd", "rd", "th"}, strings.ToLower(w[len(w)-2:]))
		if isOrdinal {
			w = w[:len(w)-2]
		}
		if monthWord().MatchString(w) {
			w = w[:3]
		}
		out = append(out, w)
	}

	return strings.Join(out, " ")
}

// isMarch reports whether word is "Mar" for March rather than for mardi or martes, which it is
// unless the date has its month elsewhere.
func isMarch(word string, date []string) bool {
	hasMonth := func(w string) bool {
		w = strings.TrimRight(w, ",:")
		named := monthWord().MatchString(w) && w != word
		return named || strings.ContainsAny(strings.TrimSuffix(w, "."), "-./")
	}
	return strings.EqualFold(strings.TrimSuffix(word, "."), "mar") && !slices.ContainsFunc(date, hasMonth)
}
