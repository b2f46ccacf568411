// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// Special overrides a department's weekly hours for a day or date range, such as a holiday.
type Special struct {
	First, Last time.Time // inclusive dates; year 0 means every year
	Hours       []Hours   // empty means closed
	Name        string    // such as "Christmas"
}

// Hours is a time range within a day, in minutes since midnight.
type Hours struct{ From, To uint16 }

// ParseSpecial parses special days, one per line, such as "25 Dec Christmas", "2026-12-24
// 9:00-12:00 Christmas Eve" or "28.12.2026 - 1.1.2027 closed". No hours means closed, and no year
// means every year. Errors include the line number.
func ParseSpecial(text string) ([]Special, error) {
	var out []Special
	n := 0
	for line := range strings.Lines(text) {
		n++
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}

		s, problem := parseSpecial(line)
		if problem != "" {
			return nil, fmt.Errorf("line %d, %q: %s", n, line, problem)
		}
		out = append(out, s)
	}

	return out, nil
}

// Patterns for normalizing dashes: with spaces between dates, and without between times.
var (
	longDash  = regexp.MustCompile(`([\d.]|[ap]m|\s)[–—−]|[–—−](\d)`)
	timesDash = regexp.MustCompile(`(?i)^(\d[\d:.]*(?:[ap]m|h\d*)?) - (\d)`)
)

func parseSpecial(line string) (s Special, problem string) {
	words := strings.Fields(longDash.ReplaceAllString(line, "$1 - $2"))
	first, used, problem := leadingDate(words)
	if problem != "" {
		return s, problem
	}

	s.First = first
	s.Last = first
	words = words[used:]
	if len(words) > 1 && slices.Contains([]string{"-", "to", "until"}, strings.ToLower(words[0])) {
		s.Last, used, problem = leadingDate(words[1:])
		if problem != "" {
			return s, problem
		}

		words = words[1+used:]
		switch {
		case (s.First.Year() == 0) != (s.Last.Year() == 0):
			return s, "give both dates a year, or neither"
		case s.First.Year() != 0 && s.Last.Before(s.First):
			return s, "it ends before it begins"
		case s.Last.Sub(s.First) > 366*24*time.Hour:
			return s, "it is longer than a year"
		}
	}

	for len(words) > 0 {
		words = strings.Fields(timesDash.ReplaceAllString(strings.Join(words, " "), "$1-$2"))
		word := strings.TrimRight(words[0], ",;:")
		if strings.EqualFold(word, "closed") {
			words = words[1:]
			break
		}
		if word == "" || word[0] < '0' || word[0] > '9' {
			break
		}

		from, to, err := parseSpan(strings.ReplaceAll(word, ".", ":"))
		if err != nil {
			return s, err.Error()
		}
		if to < from {
			return s, "the hours end before they begin; write what comes after midnight on the next day's line"
		}

		s.Hours = append(s.Hours, Hours{uint16(from), uint16(to)})
		words = words[1:]
	}

	s.Name = strings.Trim(strings.Join(words, " "), "-:,() ")
	return s, ""
}

// leadingDate parses the date at the start of words and returns the number of words consumed.
func leadingDate(words []string) (date time.Time, used int, problem string) {
	withYear := []string{"2006-1-2", "2.1.2006", "2 Jan 2006", "2 January 2006", "Jan 2 2006", "January 2 2006"}
	for n := min(len(words), 4); n > 0; n-- {
		plain := normalizeDate(words[:n])
		for _, layout := range withYear {
			if t, err := time.Parse(layout, plain); err == nil && t.Year() > 1970 && t.Year() < 2200 {
				return t, n, ""
			}
		}

		for _, layout := range []string{"2.1.", "2 Jan", "2 January", "Jan 2", "January 2"} {
			// 2000 is a leap year, so 29 February is accepted.
			if t, err := time.Parse(layout+" 2006", plain+" 2000"); err == nil {
				return time.Date(0, t.Month(), t.Day(), 0, 0, 0, 0, time.UTC), n, ""
			}
		}

		if n == 1 && strings.Count(plain, "/") == 2 {
			return parseSlashDate(plain, n)
		}
	}
	return date, 0, "it doesn't begin with a date; write 25 Dec 2026 or 2026-12-25"
}

// parseSlashDate parses a date such as "25/12/2026", rejecting it if the day/month order is
// ambiguous.
func parseSlashDate(text string, n int) (date time.Time, used int, problem string) {
	british, err1 := time.Parse("2/1/2006", text)
	american, err2 := time.Parse("1/2/2006", text)
	switch {
	case err1 == nil && err2 == nil && !british.Equal(american):
		return date, 0, fmt.Sprintf("this could be %s or %s; please write the month as a word",
			british.Format("2 January"), american.Format("2 January"))
	case err1 == nil:
		return british, n, ""
	case err2 == nil:
		return american, n, ""
	}

	return date, 0, "there is no such date"
}

// normalizeDate joins words, dropping weekday names, trailing commas and ordinal suffixes.
func normalizeDate(words []string) string {
	var out []string
	for _, w := range words {
		w = strings.TrimRight(w, ",:")
		if _, err := parseDay(strings.ToLower(strings.TrimSuffix(w, "."))); err == nil && !isMarch(w, words) {
			continue
		}

		isOrdinal := len(w) > 2 && w[0] >= '0' && w[0] <= '9' &&
			slices.Contains([]string{"st", "nd", "rd", "th"}, strings.ToLower(w[len(w)-2:]))
		if isOrdinal {
			w = w[:len(w)-2]
		}
		out = append(out, w)
	}

	return strings.Join(out, " ")
}

// isMarch reports whether word is "Mar" for March rather than for mardi or martes, which it is
// unless the date has its month elsewhere.
func isMarch(word string, date []string) bool {
	hasMonth := func(w string) bool {
		_, errShort := time.Parse("Jan", w)
		_, errLong := time.Parse("January", w)
		named := (errShort == nil || errLong == nil) && w != word
		return named || strings.ContainsAny(strings.TrimSuffix(w, "."), "-./")
	}
	return strings.EqualFold(word, "mar") && !slices.ContainsFunc(date, hasMonth)
}

// On reports whether s applies to date.
func (s *Special) On(date time.Time) bool {
	if s.First.Year() != 0 {
		return !date.Before(s.First) && !date.After(s.Last)
	}

	// Yearly dates are stored in year 0, which is a leap year.
	day := time.Date(0, date.Month(), date.Day(), 0, 0, 0, 0, time.UTC)
	last := time.Date(0, s.Last.Month(), s.Last.Day(), 0, 0, 0, 0, time.UTC)
	if spansNewYear := last.Before(s.First); spansNewYear {
		return !day.Before(s.First) || !day.After(last)
	}
	return !day.Before(s.First) && !day.After(last)
}

// String formats the hours and name, such as "closed (Christmas)".
func (s *Special) String() string {
	out := "closed"
	if len(s.Hours) > 0 {
		parts := make([]string, len(s.Hours))
		for i, h := range s.Hours {
			parts[i] = Clock(h.From) + "–" + Clock(h.To)
		}
		out = strings.Join(parts, ", ")
	}

	if s.Name != "" {
		out += " (" + s.Name + ")"
	}
	return out
}

// hoursOn returns a department's hours on date. Special days override the weekly hours, and the
// last matching one wins.
func hoursOn(d desk.Department, special []Special, date time.Time) (out []Hours) {
	for _, s := range slices.Backward(special) {
		if s.On(date) {
			return s.Hours
		}
	}

	for _, o := range d.Hours {
		if time.Weekday(o.Weekday) == date.Weekday() {
			out = append(out, Hours{o.From, o.To})
		}
	}
	return out
}

// SpecialOf returns a department's special days, or nil if they do not parse. The settings page
// validates them before saving.
func SpecialOf(rd desk.Reader, department string) []Special {
	special, err := ParseSpecial(rd.SpecialHours(department))
	if err != nil {
		return nil
	}
	return special
}

// ComingDay is an upcoming special day, formatted for display.
type ComingDay struct {
	Day  string // "Fri 25 Dec"
	What string // "closed (Christmas)"
}

// Coming returns up to ten special days within the next Weeks weeks.
func Coming(d desk.Department, special []Special, now time.Time) (out []ComingDay) {
	today := DateOf(Today(d, now))
	for i := 0; i <= 7*Weeks && len(out) < 10; i++ {
		date := today.AddDate(0, 0, i)
		for _, s := range slices.Backward(special) {
			if s.On(date) {
				out = append(out, ComingDay{date.Format("Mon 2 Jan"), s.String()})
				break
			}
		}
	}

	return out
}
