// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"fmt"
	"iter"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// ParseSpecialHours parses special days. Each line has dates, followed by optional hours and a name in
// either order: "25 Dec Christmas", "2026-12-24 9:00-12:00 Christmas Eve", "24-26 Dec" or "31 Dec
// and 1 Jan closed". No hours means closed, and no year means every year. A line is rejected if it
// appears to say more than that, or if it cancels an earlier line. Errors include the line number.
// The name may also precede dates that have a year.
func ParseSpecialHours(text string) ([]SpecialHours, error) {
	var out []SpecialHours
	for n, line := range specialLines(text) {
		days, problem := parseNewSpecialLine(line, out)
		if problem != "" {
			return nil, fmt.Errorf("line %d, %q: %s", n, line, problem)
		}
		out = append(out, days...)
	}
	return out, nil
}

// parseNewSpecialLine parses a line that is about to be saved below the earlier ones.
func parseNewSpecialLine(line string, earlier []SpecialHours) (days []SpecialHours, problem string) {
	line, problem = rewritePasted(line)
	if problem = cmp.Or(problem, checkSecondDate(specialWords(line))); problem != "" {
		return nil, problem
	}

	days, problem = parseSpecialLine(line)
	if problem != "" {
		return nil, problem
	}
	return days, cmp.Or(checkSpecialLine(line, days), checkOverrides(earlier, days))
}

// ParseStoredSpecialHours parses text that has already been saved. Releases up to 0.4.0 accepted lines
// that ParseSpecialHours rejects, and these keep their meaning until a lead corrects them.
func ParseStoredSpecialHours(text string) (out []SpecialHours) {
	for _, line := range specialLines(text) {
		rewritten, problem := rewritePasted(line)
		if problem != "" {
			continue
		}

		days, problem := parseSpecialLine(rewritten)
		if problem != "" {
			days = parseLegacySpecial(line)
		}
		out = append(out, days...)
	}
	return out
}

// specialLines yields each line with its number, skipping blank lines and comments.
func specialLines(text string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for i, line := range strings.Split(text, "\n") {
			line = strings.TrimSpace(line)
			if line != "" && !strings.HasPrefix(line, "#") && !yield(i+1, line) {
				return
			}
		}
	}
}

const timePattern = `\d\d?(?:[:.h]\d\d){0,2}(?: ?(?:[ap]\.m\.?|[ap]m\b|uhr\b|h\b))?`

var (
	longDash = lazyregexp.New(`([\d.]|[ap]m|\s)[–—−]|[–—−](\d)`)

	// HoursPattern matches a time range within text, such as "9-5pm" or "open 10:00 to 14:00". Its two
	// groups are the start and the end. The dash must be an ASCII hyphen.
	HoursPattern = lazyregexp.New(`(?i)\b(?:(?:open|from|and) )*(` + timePattern + `)(?: ?- ?| to | until )(` + timePattern + `)`)

	closedWord = lazyregexp.New(`(?i)\b(?:closed(?: all day)?|geschlossen|cerrad[oa]|gesloten|chius[oa])\b|\bfermée?`)

	// These find what a name must not hide: other dates, parts of a day, and being open.
	rangeThenMonth = lazyregexp.New(`(?i)\b\d\d? ?- ?\d\d? ` + monthPattern + `( day)?`)
	numberInName   = lazyregexp.New(`\S*\d\S*`)
	partOfDay      = lazyregexp.New(`(?i)^to\b|\b(?:until|till|except|noon|midday|mornings?|afternoons?|evenings?|` +
		`half[ -]day|lunch(?:time)?|early$|weekends|weekdays)\b`)
	openWord = lazyregexp.New(`(?i)\b(?:(?:re)?open(?:s|ing)?|clos(?:es?|ing)|hours|normal|usual)\b`)
)

// specialWords splits a line into words. A typographic dash next to a number becomes the word "-".
func specialWords(line string) []string {
	return strings.Fields(longDash().ReplaceAllString(line, "$1 - $2"))
}

func parseSpecialLine(line string) (days []SpecialHours, problem string) {
	days, words, problem := leadingRanges(specialWords(line))
	if problem != "" {
		return nil, problem
	}

	rest := strings.Join(words, " ")
	if m := rangeThenMonth().FindStringSubmatch(rest); m != nil && m[1] == "" {
		return nil, fmt.Sprintf("%q could be dates or hours; put dates on their own line, or write 9:00-12:00", m[0])
	}

	var hours []Hours
	for _, m := range HoursPattern().FindAllStringSubmatch(rest, -1) {
		h, problem := parseSpecialHours(m[1], m[2])
		if problem != "" {
			return nil, problem
		}
		hours = append(hours, h)
	}

	closed := closedWord().MatchString(rest)
	name := specialName(rest)
	switch {
	case closed && len(hours) > 0:
		return nil, `it has both hours and "closed"; give only the hours when you are open`
	case hasStrayNumber(name, days[0]):
		return nil, fmt.Sprintf("%q is not a time range; put dates first, and write hours as 9:00-12:00", name)
	case len(hours) == 0 && partOfDay().MatchString(name),
		len(hours) == 0 && !closed && openWord().MatchString(name):
		return nil, fmt.Sprintf(`%q is unclear; give the hours when you are open, such as 9:00-12:00, or just "closed"`, name)
	}

	for i := range days {
		s := &days[i]
		if s.Last.Before(s.First) && s.Last.Month() == s.First.Month() {
			return nil, "it ends before it begins"
		}
		s.Hours = hours
		s.Name = name
	}
	return days, ""
}

// parseSpecialHours parses an opening and a closing time. In "1-5pm", pm applies to both.
func parseSpecialHours(opens, closes string) (h Hours, problem string) {
	from, to, err := parseSpan(opens + "-" + closes)
	if err != nil {
		return h, err.Error()
	}

	const noon, earliest = 12 * 60, 6 * 60
	_, opensOffset := cutAMPM(strings.ToLower(opens))
	_, closesOffset := cutAMPM(strings.ToLower(closes))
	couldBePM := opensOffset < 0 && !strings.HasPrefix(opens, "0")
	switch {
	case to < from:
		return h, "the hours end before they begin; write 9am-1pm or 9:00-13:00, and put hours after midnight on the next day's line"
	case couldBePM && from < earliest && closesOffset > 0 && from+noon < to:
		from += noon
	case couldBePM && from < earliest, couldBePM && closesOffset > 0 && from+noon < to:
		return h, fmt.Sprintf("%q could be am or pm; add one of them", opens)
	}
	return Hours{uint16(from), uint16(to)}, ""
}

// specialName returns text without its hours and the word "closed".
func specialName(text string) string {
	text = HoursPattern().ReplaceAllString(text, "")
	text = closedWord().ReplaceAllString(text, "")
	text = strings.Trim(strings.Join(strings.Fields(text), " "), "-:,;& ")
	text = strings.TrimSuffix(text, " ()")
	if strings.HasPrefix(text, "(") {
		text = strings.Trim(text, "()")
	}
	return text
}

// hasStrayNumber reports whether a name has a number that could be a date or a time. The name may
// repeat the line's own day or year, as in "4th of July".
func hasStrayNumber(name string, s SpecialHours) bool {
	for _, word := range numberInName().FindAllString(name, -1) {
		word = strings.Trim(word, "(),")
		number := normalizeDate([]string{word})
		isOwnDay := number != word && number == s.First.Format("2")
		if !isOwnDay && number != s.First.Format("2006") {
			return true
		}
	}
	return false
}

// parseLegacySpecial reads a line as releases up to 0.4.0 did: one date range, the hours directly
// after it, and the rest as a name.
func parseLegacySpecial(line string) []SpecialHours {
	s, words, problem := leadingRange(specialWords(line))
	if problem != "" {
		return nil
	}

	s.Name = strings.Join(words, " ")
	for _, m := range HoursPattern().FindAllStringSubmatch(s.Name, -1) {
		from, to, err := parseSpan(m[1] + "-" + m[2])
		if err != nil || to < from || !strings.HasPrefix(s.Name, m[1]) {
			break
		}
		s.Hours = append(s.Hours, Hours{uint16(from), uint16(to)})
		s.Name = strings.TrimLeft(strings.TrimPrefix(s.Name, m[0]), ",;: ")
	}
	return []SpecialHours{s}
}
