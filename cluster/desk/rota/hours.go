// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
)

// dayNames returns the canonical weekday abbreviations, indexed by time.Weekday.
func dayNames() []string { return []string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"} }

// dayAliases returns the accepted English, French, Spanish and German names of each weekday,
// without accents. Prefixes of three or more letters are accepted too.
func dayAliases() [7]string {
	return [7]string{
		"sunday su dimanche domingo so sonntag",
		"monday mo lundi lunes montag",
		"tuesday tu tues mardi martes di dienstag",
		"wednesday we weds wednes mercredi miercoles mi mittwoch",
		"thursday th thur thurs jeudi jueves do donnerstag",
		"friday fr vendredi viernes freitag",
		"saturday sa samedi sabado samstag sonnabend",
	}
}

// ParseHours parses weekly opening hours, such as "mon-thu 8:00-22:00, fri 8:00-20:00, sat,sun
// 10:00-18:00", "always" or "never". An end time before the start time falls on the next day.
// The warnings are those of ParseOpeningTimes. Night hours such as 1:00-4:00 must be among stored.
func ParseHours(text string, stored ...desk.OpeningSpan) (_ []desk.OpeningSpan, warnings []string, _ error) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "always":
		return AlwaysOpen(), nil, nil
	case "never", "":
		return nil, nil, nil
	}

	var out []desk.OpeningSpan
	var days []int
	needHours := false // days were named since the last span
	for word := range scheduleTokens(text) {
		if word[0] < '0' || word[0] > '9' {
			named, err := parseDays(word)
			if err != nil {
				return nil, nil, err
			}
			if !needHours {
				days = nil
			}

			days = append(days, named...)
			needHours = true
			continue
		}

		from, to, _ := strings.Cut(word, "-")
		times, err := ParseOpeningTimes(from, to)
		if err != nil && (!IsNightHours(err) || !isStored(stored, days, times)) {
			return nil, nil, err
		}
		if len(days) == 0 {
			return nil, nil, fmt.Errorf("%q comes before any day; use the format mon-fri 9:00-17:00", word)
		}

		if times.Warning != "" && !slices.Contains(warnings, times.Warning) {
			warnings = append(warnings, times.Warning)
		}

		needHours = false
		for _, d := range days {
			out = append(out, splitAtMidnight(d, int(times.From), int(times.To))...)
		}
	}

	if needHours || len(out) == 0 {
		return nil, nil, fmt.Errorf("%q has days without hours; use the format mon-fri 9:00-17:00", text)
	}

	slices.SortFunc(out, func(a, b desk.OpeningSpan) int {
		return (int(a.Weekday)*1440 + int(a.From)) - (int(b.Weekday)*1440 + int(b.From))
	})
	return slices.Compact(out), warnings, nil
}

// isStored reports whether weekly hours include a range on each of the days.
func isStored(stored []desk.OpeningSpan, days []int, times TimeRange) bool {
	for _, day := range days {
		for _, o := range splitAtMidnight(day, int(times.From), int(times.To)) {
			if !slices.Contains(stored, o) {
				return false
			}
		}
	}
	return true
}

// DashPattern matches any Unicode dash or minus sign with its surrounding spaces, so that callers can
// normalise a range to a plain hyphen.
var DashPattern = lazyregexp.New(`[\s\p{Zs}]*[\p{Pd}−][\s\p{Zs}]*`)

// spacedMeridiem matches the end of "9:00 am".
var spacedMeridiem = lazyregexp.New(`(\d)[\s\p{Zs}]+([ap]\.?m\b)`)

// scheduleTokens splits text into lowercase days, times and ranges, normalizing dashes to "-".
func scheduleTokens(text string) iter.Seq[string] {
	text = DashPattern().ReplaceAllString(strings.ToLower(text), "-")
	text = spacedMeridiem().ReplaceAllString(strings.ReplaceAll(text, " to ", "-"), "$1$2")
	return strings.FieldsFuncSeq(text, func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == ';' })
}

// splitAtMidnight returns a time range as one Opening, or as two if it crosses midnight.
func splitAtMidnight(day, from, to int) []desk.OpeningSpan {
	if to <= 1440 {
		return []desk.OpeningSpan{{Weekday: uint8(day), From: uint16(from), To: uint16(to)}}
	}
	return []desk.OpeningSpan{
		{Weekday: uint8(day), From: uint16(from), To: 1440},
		{Weekday: uint8((day + 1) % 7), From: 0, To: uint16(to - 1440)},
	}
}

// parseDays parses "mon", "monday" or "mon-fri".
func parseDays(word string) ([]int, error) {
	first, last, isRange := strings.Cut(word, "-")
	from, err := ParseWeekday(first)
	if err != nil || !isRange {
		return []int{from}, err
	}

	to, err := ParseWeekday(last)
	if err != nil {
		return nil, err
	}

	out := []int{from}
	for d := from; d != to; {
		d = (d + 1) % 7
		out = append(out, d)
	}
	return out, nil
}

// ParseWeekday parses the name of a weekday, ignoring case and accents, and returns its number
// (0 = Sunday). It accepts prefixes of three or more letters.
func ParseWeekday(word string) (int, error) {
	word = textutil.Fold(strings.Trim(word, "."))
	for i, names := range dayAliases() {
		for name := range strings.FieldsSeq(names) {
			if word == name || (len(word) >= 3 && strings.HasPrefix(name, word)) {
				return i, nil
			}
		}
	}

	return 0, fmt.Errorf("%q is not a day; use mon, tue, wed, thu, fri, sat or sun", word)
}

// parseSpan parses "9:00-17:30" or "9-17" as minutes after midnight; the end may be 24:00.
func parseSpan(word string) (from, to int, err error) {
	a, b, ok := strings.Cut(word, "-")
	from, fromOK := parseMinute(a)
	to, toOK := parseMinute(b)
	if !ok || !fromOK || !toOK || from == 1440 || from == to {
		return 0, 0, fmt.Errorf("%q is not a time range; use the format 9:00-17:30", strings.TrimSuffix(word, "-"))
	}
	return from, to, nil
}

// timeSeparators normalizes notations such as 9.30, 9h30 and 9 Uhr.
var timeSeparators = strings.NewReplacer(".", ":", "h", ":", "uhr", "")

// parseMinute converts a time such as 9:00, 9.30, 09:00:00, 9:00 AM, 5pm or 17h30 to minutes since
// midnight.
func parseMinute(s string) (int, bool) {
	s = strings.ToLower(strings.Join(strings.Fields(s), ""))
	s, pmOffset := cutAMPM(s)
	s = strings.TrimSuffix(timeSeparators.Replace(s), ":")

	h, m, colon := strings.Cut(s, ":")
	m, _, _ = strings.Cut(m, ":") // seconds
	hour, hourOK := parseTwoDigits(h)
	minute, minuteOK := parseTwoDigits(m)
	if pmOffset >= 0 {
		hourOK = hourOK && hour >= 1 && hour <= 12
		hour = hour%12 + pmOffset
	}

	at := hour*60 + minute
	return at, hourOK && (minuteOK || !colon) && minute < 60 && at <= 1440
}

// cutAMPM removes an am or pm suffix. It returns 0 for am, 12 for pm, and -1 if there is none.
func cutAMPM(s string) (string, int) {
	for i, ends := range [][]string{{"am", "a.m.", "a.m"}, {"pm", "p.m.", "p.m"}} {
		for _, end := range ends {
			if rest, ok := strings.CutSuffix(s, end); ok {
				return rest, 12 * i
			}
		}
	}
	return s, -1
}

// parseTwoDigits parses a number of one or two digits.
func parseTwoDigits(s string) (int, bool) {
	n, err := strconv.ParseUint(s, 10, 8)
	return int(n), err == nil && len(s) <= 2
}

// FormatHours is the inverse of ParseHours.
func FormatHours(hours []desk.OpeningSpan) string {
	if len(hours) == 0 {
		return "never"
	}

	var days [7][]string
	for _, o := range hours {
		days[o.Weekday%7] = append(days[o.Weekday%7], formatSpan(o))
	}

	var out []string
	week := []int{1, 2, 3, 4, 5, 6, 0}
	for i := 0; i < len(week); {
		j := i
		text := strings.Join(days[week[i]], " ")
		for j+1 < len(week) && strings.Join(days[week[j+1]], " ") == text {
			j++
		}

		if name := dayNames()[week[i]]; text != "" {
			if j > i {
				name += "-" + dayNames()[week[j]]
			}
			out = append(out, name+" "+text)
		}
		i = j + 1
	}

	return strings.Join(out, ", ")
}

// formatSpan formats the times of a span. Night hours get leading zeros, without which ParseHours
// refuses them as ambiguous.
func formatSpan(o desk.OpeningSpan) string {
	from := fmt.Sprintf("%d:%02d", o.From/60, o.From%60)
	to := fmt.Sprintf("%d:%02d", o.To/60, o.To%60)
	if _, err := ParseShiftTimes(from, to); IsNightHours(err) {
		return fmt.Sprintf("%05s-%05s", from, to)
	}
	return from + "-" + to
}
