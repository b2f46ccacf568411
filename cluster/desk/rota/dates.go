// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
)

// DateOrder is the order of day and month in numeric dates such as 3/2/2027.
type DateOrder uint8

// Date orders. With UnknownOrder, the order is inferred from the data.
const (
	UnknownOrder DateOrder = iota
	DayFirst               // the 3rd of February
	MonthFirst             // the 2nd of March
)

// AmbiguousDates is the error for a date whose day/month order cannot be inferred.
type AmbiguousDates struct {
	Line       int // 0 if unknown
	Text       string
	Day, Month desk.Day // the day-first and month-first interpretations
}

func (e *AmbiguousDates) Error() string {
	return fmt.Sprintf("%s%s may be %s or %s", linePrefix(e.Line), e.Text, FormatLongDate(e.Day), FormatLongDate(e.Month))
}

func linePrefix(line int) string {
	if line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", line)
}

// FormatLongDate formats a day as "31 January 2027".
func FormatLongDate(d desk.Day) string { return DateOf(d).Format("2 January 2006") }

// ParseDate parses common date formats, such as 2026-12-24, 24.12.2026 and 24 December 2026. It
// returns an *AmbiguousDates error if the day/month order is unclear.
func ParseDate(text string) (desk.Day, error) { return ParseDateInOrder(text, UnknownOrder) }

// trailingTime matches a time of day after a date.
var trailingTime = lazyregexp.New(`[t ]\d{1,2}:\d{2}.*$`)

// ParseDateInOrder is like ParseDate, but reads a numeric date such as 3/4/2027 in the given order.
func ParseDateInOrder(text string, order DateOrder) (desk.Day, error) {
	day, month := parseBothOrders(text)
	switch {
	case month.err != nil, day.err == nil && (order == DayFirst || day.date == month.date):
		return day.date, day.err
	case day.err != nil, order == MonthFirst:
		return month.date, month.err
	}
	return 0, &AmbiguousDates{Text: textutil.Clean(text), Day: day.date, Month: month.date}
}

// dateResult is the result of parsing a date in one DateOrder.
type dateResult struct {
	date desk.Day
	err  error
}

// parseBothOrders parses text as day-first and as month-first. For most formats the results are
// identical.
func parseBothOrders(text string) (day, month dateResult) {
	if day.err = checkDateText(text); day.err != nil {
		return day, day
	}

	normalized := textutil.Fold(strings.TrimSpace(timeOfDay().ReplaceAllString(normalizeClock(text), " ")))
	normalized = trailingTime().ReplaceAllString(normalized, "")
	var numbers []int
	namedMonth, first := 0, ""
	for _, word := range dateTokens().FindAllString(normalized, -1) {
		n, err := strconv.Atoi(word)
		if err != nil {
			namedMonth = cmp.Or(MonthNamed(word), namedMonth) // a leading "mar." is a Tuesday
			continue                                          // a weekday, "of", "th"
		}
		first = cmp.Or(first, word)
		numbers = append(numbers, n)
	}

	makeDate := func(year, month, day int) dateResult {
		if year < 100 {
			year += 2000
		}
		at := time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
		if at.Month() != time.Month(month) || at.Day() != day || !isPlausibleYear(year) {
			return dateResult{err: notADate(text)}
		}
		return dateResult{date: desk.DayOf(at)}
	}

	var result dateResult
	switch {
	case namedMonth != 0 && len(numbers) == 2 && numbers[0] > 31:
		result = makeDate(numbers[0], namedMonth, numbers[1])
	case namedMonth != 0 && len(numbers) == 2:
		result = makeDate(numbers[1], namedMonth, numbers[0])
	case len(numbers) == 1 && len(first) == 5 && normalized == first: // a spreadsheet serial date
		at := time.Date(1899, 12, 30+numbers[0], 0, 0, 0, 0, time.UTC)
		result = makeDate(at.Year(), int(at.Month()), at.Day())
	case len(numbers) == 1 && len(first) == 8:
		result = makeDate(numbers[0]/10000, numbers[0]/100%100, numbers[0]%100)
	case namedMonth != 0 || len(numbers) != 3:
		result = makeDate(0, 0, 0)
	case len(first) == 4:
		result = makeDate(numbers[0], numbers[1], numbers[2])
	case strings.Contains(normalized, "."):
		result = makeDate(numbers[2], numbers[1], numbers[0])
	default:
		return makeDate(numbers[2], numbers[1], numbers[0]), makeDate(numbers[2], numbers[0], numbers[1])
	}

	return result, result
}

func isPlausibleYear(year int) bool { return year > 1970 && year <= 2200 }

// checkDateText rejects what cannot be a date before any regular expression runs on it.
func checkDateText(text string) error {
	if len(text) > MaxDate {
		return notADate(desk.CutBytes(text, 40) + "…")
	}
	if !strings.ContainsFunc(text, unicode.IsDigit) {
		return notADate(text)
	}
	return nil
}

func notADate(text string) error {
	return fmt.Errorf("%q is not a date; use the format 2026-12-24", text)
}

// dateTokens matches runs of letters or digits.
var dateTokens = lazyregexp.New(`\pL+|\p{Nd}+`)

// MonthNamed returns the number of an English, French, Spanish or German month name, or 0. word
// must be normalized with textutil.Fold, and may be abbreviated to three letters.
func MonthNamed(word string) int {
	for i, names := range [12]string{
		"january janvier enero januar janner",
		"february fevrier febrero februar",
		"march mars marzo marz mrz",
		"april avril abril",
		"may mai mayo",
		"june juin junio juni",
		"july juillet julio juli",
		"august aout agosto",
		"september septembre septiembre setiembre",
		"october octobre octubre oktober",
		"november novembre noviembre",
		"december decembre diciembre dezember",
	} {
		for name := range strings.FieldsSeq(names) {
			if len(word) >= 3 && strings.HasPrefix(name, word) {
				return i + 1
			}
		}
	}
	return 0
}

// InferDateOrder infers the day/month order of a column of dates. If no date settles it, it returns an
// *AmbiguousDates error for the first ambiguous one.
func InferDateOrder(dates []string) (DateOrder, error) {
	var samples DateSamples
	for _, text := range dates {
		samples.Add(0, text)
	}
	return samples.Order()
}

// DateSamples collects the dates of a file to infer their day/month order.
type DateSamples []dateSample

type dateSample struct {
	line int
	text string
}

// Add records a date and its line, which is 0 if unknown.
func (s *DateSamples) Add(line int, text string) {
	if text != "" {
		*s = append(*s, dateSample{line, text})
	}
}

// Order is like InferDateOrder, but its errors name the line.
func (s *DateSamples) Order() (DateOrder, error) {
	order := UnknownOrder
	var ambiguity error
	for _, sample := range *s {
		text := sample.text
		day, month := parseBothOrders(text)
		found := DayFirst
		switch {
		case day == month, day.err != nil && month.err != nil:
			continue
		case day.err == nil && month.err == nil:
			if ambiguity == nil {
				ambiguity = &AmbiguousDates{Line: sample.line, Text: textutil.Clean(text), Day: day.date, Month: month.date}
			}
			continue
		case day.err != nil:
			found = MonthFirst
		}

		if order != UnknownOrder && found != order {
			return UnknownOrder, fmt.Errorf("%ssome dates have the day first and others the month, such as %s; write them all as 2026-12-24",
				linePrefix(sample.line), textutil.Clean(text))
		}
		order = found
	}

	if order != UnknownOrder {
		return order, nil
	}
	return UnknownOrder, ambiguity
}

// timeOfDay matches the time in a timestamp, with an optional UTC offset.
var timeOfDay = lazyregexp.New(`(?:^|[t ,])(\d{1,2}:\d{2})(?::(\d{2}))?(?:[.,]\d+)?( ?[ap]\.? ?m\.?)?(?: ?(?:utc|gmt)??(z|utc|gmt|[+-]\d{2}(?::?\d{2})?))?(?:$|[ ,])`)

// ParseTimestamp parses a timestamp from an exported table. It uses zone unless the text has a UTC
// offset. A missing time means midnight.
func ParseTimestamp(text string, order DateOrder, zone *time.Location) (time.Time, error) {
	// Fast path: a transcript has such a timestamp for every message.
	if at, err := time.Parse(time.DateTime, text); err == nil && len(text) == len(time.DateTime) && isPlausibleYear(at.Year()) {
		return time.Date(at.Year(), at.Month(), at.Day(), at.Hour(), at.Minute(), at.Second(), 0, zone), nil
	}

	if err := checkDateText(text); err != nil {
		return time.Time{}, err
	}

	normalized := normalizeClock(text)
	if n, err := strconv.ParseInt(normalized, 10, 64); err == nil && normalized[0] == '1' {
		switch len(normalized) {
		case 10:
			return time.Unix(n, 0).In(zone), nil
		case 13:
			return time.UnixMilli(n).In(zone), nil
		}
	}

	// A spreadsheet serial date from 1971 onwards, with the time as its fraction.
	days, err := strconv.ParseFloat(strings.Replace(normalized, ",", ".", 1), 64)
	if err == nil && days > 26_000 && days < 100_000 {
		at := time.Date(1899, 12, 30, 0, 0, int(math.Round(days*86400)), 0, time.UTC)
		return time.Date(at.Year(), at.Month(), at.Day(), at.Hour(), at.Minute(), at.Second(), 0, zone), nil
	}

	minute, second := 0, 0
	if m := timeOfDay().FindStringSubmatchIndex(normalized); m != nil {
		part := func(i int) string {
			if m[2*i] < 0 {
				return ""
			}
			return normalized[m[2*i]:m[2*i+1]]
		}

		var ok bool
		minute, ok = parseMinute(part(1) + part(3))
		if !ok {
			return time.Time{}, fmt.Errorf("%q has an invalid time of day", text)
		}

		second, _ = parseTwoDigits(part(2))
		switch offset := part(4); offset {
		case "":
		case "z", "utc", "gmt":
			zone = time.UTC
		default:
			if seconds, ok := ParseUTCOffset((strings.Replace(offset, ":", "", 1) + "00")[:len("+0100")]); ok {
				zone = time.FixedZone("", seconds)
			}
		}

		normalized = normalized[:m[0]] + " " + normalized[m[1]:]
	}

	day, err := ParseDateInOrder(normalized, order)
	if err != nil {
		return time.Time{}, err
	}

	on := DateOf(day)
	return time.Date(on.Year(), on.Month(), on.Day(), 0, minute, second, 0, zone), nil
}

// ParseUTCOffset parses an offset in the form ±hhmm or ±hhmmss, such as -0500, and returns it in
// seconds east of UTC. ok is false if it is malformed, or a day or more.
func ParseUTCOffset(s string) (seconds int, ok bool) {
	n, err := strconv.Atoi(strings.TrimLeft(s, "+-"))
	if err != nil || len(s) < 5 {
		return 0, false
	}
	if len(s) < 7 { // +hhmm rather than +hhmmss
		n *= 100
	}

	seconds = n/10000*3600 + n/100%100*60 + n%100
	if strings.HasPrefix(s, "-") {
		seconds = -seconds
	}
	return seconds, seconds > -24*3600 && seconds < 24*3600
}

// MaxDate is the length in bytes above which a text is not parsed as a date or time.
const MaxDate = 100
