// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

// DateOrder says how dates such as 3/2/2027 are meant.
type DateOrder uint8

// The orders. Unsure lets the dates themselves decide.
const (
	Unsure     DateOrder = iota
	DayFirst             // the 3rd of February
	MonthFirst           // the 2nd of March
)

// AmbiguousDates is the error of dates that may have the day or the month first.
type AmbiguousDates struct {
	Text       string
	Day, Month desk.Day // what it is with the day first, and with the month first
}

func (e *AmbiguousDates) Error() string {
	return fmt.Sprintf("%s may be %s or %s", e.Text, inWords(e.Day), inWords(e.Month))
}

func inWords(d desk.Day) string { return DateOf(d).Format("2 January 2006") }

// ParseDate reads a date as people write it: 2026-12-24, 24.12.2026, 24 December 2026. One that may mean two days is *AmbiguousDates.
func ParseDate(text string) (desk.Day, error) { return readDate(text, Unsure) }

// clockTime is what programs write behind a date.
var clockTime = regexp.MustCompile(`[t ]\d{1,2}[:.]\d{2}.*$`)

func readDate(text string, order DateOrder) (desk.Day, error) {
	day, month := readBoth(text)
	switch {
	case month.err != nil, day.err == nil && (order == DayFirst || day.date == month.date):
		return day.date, day.err
	case day.err != nil, order == MonthFirst:
		return month.date, month.err
	}
	return 0, &AmbiguousDates{Text: sheet.Clean(text), Day: day.date, Month: month.date}
}

// reading is a date as it is in one order.
type reading struct {
	date desk.Day
	err  error
}

// readBoth reads a date with the day first and with the month first. Most are the same either way.
func readBoth(text string) (day, month reading) {
	written := clockTime.ReplaceAllString(sheet.Fold(sheet.Clean(text)), "")
	var numbers []int
	named, first := 0, ""
	for _, word := range runs.FindAllString(written, -1) {
		n, err := strconv.Atoi(word)
		if err != nil {
			named = cmp.Or(named, MonthNamed(word))
			continue // a weekday, "of", "th"
		}
		first = cmp.Or(first, word)
		numbers = append(numbers, n)
	}
	on := func(year, month, day int) reading {
		if year < 100 {
			year += 2000
		}
		at := time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
		if at.Month() != time.Month(month) || at.Day() != day || year <= 1970 || year > 2200 {
			return reading{err: fmt.Errorf("%q is no date; write 2026-12-24", text)}
		}
		return reading{date: desk.DayOf(at)}
	}
	var only reading
	switch {
	case named != 0 && len(numbers) == 2 && numbers[0] > 31:
		only = on(numbers[0], named, numbers[1])
	case named != 0 && len(numbers) == 2:
		only = on(numbers[1], named, numbers[0])
	case len(numbers) == 1 && len(first) == 5 && written == first: // as spreadsheets count days
		at := time.Date(1899, 12, 30+numbers[0], 0, 0, 0, 0, time.UTC)
		only = on(at.Year(), int(at.Month()), at.Day())
	case len(numbers) == 1 && len(first) == 8:
		only = on(numbers[0]/10000, numbers[0]/100%100, numbers[0]%100)
	case named != 0 || len(numbers) != 3:
		only = on(0, 0, 0)
	case len(first) == 4:
		only = on(numbers[0], numbers[1], numbers[2])
	case strings.Contains(written, "."):
		only = on(numbers[2], numbers[1], numbers[0])
	default:
		return on(numbers[2], numbers[1], numbers[0]), on(numbers[2], numbers[0], numbers[1])
	}
	return only, only
}

// runs matches the numbers and the words of a text.
var runs = regexp.MustCompile(`\pL+|\p{Nd}+`)

// MonthNamed knows the months in English, French, Spanish and German, whole or cut short, as Fold writes them.
func MonthNamed(word string) int {
	for i, names := range [12]string{
		"january janvier enero januar janner", "february fevrier febrero februar", "march mars marzo marz mrz", "april avril abril", "may mai mayo", "june juin junio juni",
		"july juillet julio juli", "august aout agosto", "september septembre septiembre setiembre", "october octobre octubre oktober", "november novembre noviembre",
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

// OrderOf finds out from all dates of a column how they are meant. Where none decides it, the first that may mean two days is
// *AmbiguousDates.
func OrderOf(dates []string) (DateOrder, error) {
	order, doubt := Unsure, error(nil)
	for _, text := range dates {
		day, month := readBoth(text)
		found := DayFirst
		switch {
		case day == month, day.err != nil && month.err != nil:
			continue
		case day.err == nil && month.err == nil:
			doubt = cmp.Or(doubt, error(&AmbiguousDates{Text: sheet.Clean(text), Day: day.date, Month: month.date}))
			continue
		case day.err != nil:
			found = MonthFirst
		}
		if order != Unsure && found != order {
			return Unsure, fmt.Errorf("some dates have the day first and others the month, such as %s", sheet.Clean(text))
		}
		order = found
	}
	if order != Unsure {
		return order, nil
	}
	return Unsure, doubt
}

// timeOfDay matches a time of day beside a date, with the offset of a time zone.
var timeOfDay = regexp.MustCompile(`(?:^|[t ,])(\d{1,2}:\d{2})(?::(\d{2}))?(?:[.,]\d+)?( ?[ap]\.? ?m\.?)?(?: ?(z|utc|gmt|[+-]\d{2}(?::?\d{2})?))?(?:$|[ ,])`)

// ParseMoment reads a date with a time of day, as programs and spreadsheets write them in a column, in a time zone unless it names one.
// Without a time it is the beginning of the day.
func ParseMoment(text string, order DateOrder, zone *time.Location) (time.Time, error) {
	written := strings.ToLower(sheet.Clean(text))
	if days, err := strconv.ParseFloat(written, 64); err == nil && days > 26_000 && days < 100_000 { // as spreadsheets count days, with their time; from 1971 on
		at := time.Date(1899, 12, 30, 0, 0, int(math.Round(days*86400)), 0, time.UTC)
		return time.Date(at.Year(), at.Month(), at.Day(), at.Hour(), at.Minute(), at.Second(), 0, zone), nil
	}
	minute, second := 0, 0
	if m := timeOfDay.FindStringSubmatchIndex(written); m != nil {
		part := func(i int) string {
			if m[2*i] < 0 {
				return ""
			}
			return written[m[2*i]:m[2*i+1]]
		}
		var ok bool
		if minute, ok = parseMinute(part(1) + part(3)); !ok {
			return time.Time{}, fmt.Errorf("%q has no time of day that there is", text)
		}
		second, _ = digits(part(2))
		switch offset := part(4); offset {
		case "":
		case "z", "utc", "gmt":
			zone = time.UTC
		default:
			if seconds, ok := utcOffset((strings.Replace(offset, ":", "", 1) + "00")[:len("+0100")]); ok {
				zone = time.FixedZone("", seconds)
			}
		}
		written = written[:m[0]] + " " + written[m[1]:]
	}
	day, err := readDate(written, order)
	if err != nil {
		return time.Time{}, err
	}
	on := DateOf(day)
	return time.Date(on.Year(), on.Month(), on.Day(), 0, minute, second, 0, zone), nil
}
