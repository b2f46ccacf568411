// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// GridDays returns the rules for the days of a grid. weekly means that a weekday needs no date, as in a rota.
func GridDays(t *sheet.Table, weekly bool) sheet.GridDays {
	rowDates := t.Has("date")
	readable := func(field, text string) bool {
		if _, err := rota.ParseWeekdays(text); err == nil {
			return weekly || (field == sheet.DayHeading && rowDates)
		}

		date, _ := rota.SplitDateAndTime(text) // a time alone completes another column's date
		_, err := rota.ParseDateInOrder(text, rota.DayFirst)
		return err == nil || date == ""
	}

	days := sheet.GridDays{
		Fields:   []string{"date", "days", "first", "last", "except"},
		Readable: readable,
		IsDate:   isDateLabel,
		Same:     isSameDate,
		RowDates: rowDates,
	}
	if weekly && !rowDates {
		days.IsTitle = isGridTitle
	}
	return days
}

// isGridTitle reports whether a row's label is something other than weekdays or hours.
func isGridTitle(label string) bool {
	label = truncate(label)
	hasMonth := slices.ContainsFunc(sheet.Words(label), func(word string) bool { return rota.MonthNamed(word) != 0 })
	_, dayErr := rota.ParseWeekdays(label)
	_, _, timeErr := GridStart(label, false)
	return dayErr != nil && (timeErr != nil || hasMonth || isDateLabel(label)) // "8-12 Feb" resembles hours
}

var (
	// numericDay matches a date in digits, but not hours such as 9-12 or 9-12.30.
	numericDay = lazyregexp.New(`^\d{1,4}(?:-\d\d?-\d+|/\d\d?(?:/\d+)?|\.\d\d?\.\d*)(?: 0?0:00(?::00)?)?$`)
	// dayAndYear matches what is left of a date without the names of its month and weekday.
	dayAndYear = lazyregexp.New(`^\d\d?(?:[ ,./-]+\d{4}|[ ,./-]{2,}\d\d)?\.?$`)
	dateWord   = lazyregexp.New(`\pL+\.?`)
	ordinal    = lazyregexp.New(`(\d)(?:st|nd|rd|th)\b`)
)

// isDateLabel reports whether text is a date and nothing else. Unlike IsDate, it accepts "Mon 11 Jan",
// and refuses "Ana until 11 Jan 2027".
func isDateLabel(text string) bool {
	if len(text) > rota.MaxDate || !textutil.HasDigit(text) || !strings.ContainsFunc(text, textutil.IsNotDigit) {
		return false
	}

	folded := textutil.Fold(textutil.Clean(text))
	rest := dateWord().ReplaceAllStringFunc(ordinal().ReplaceAllString(folded, "$1"), func(word string) string {
		if _, err := rota.ParseWeekday(word); err == nil || rota.MonthNamed(strings.TrimSuffix(word, ".")) != 0 {
			return ""
		}
		return word
	})

	hasNames := rest != folded
	rest = strings.Trim(rest, " ,-/")
	return numericDay().MatchString(rest) || (hasNames && dayAndYear().MatchString(rest))
}

// dayAndMonth matches a folded date such as 01-feb, 1 févr. or feb 1.
var dayAndMonth = lazyregexp.New(`^(?:\d\d?[ ./-]+(\pL+)\.?|(\pL+)[ ./-]+\d\d?)$`)

// checkYear returns an error if text is a day and a month's name. Excel's CSV has that for a date that
// was typed without a year.
func checkYear(text string) error {
	m := dayAndMonth().FindStringSubmatch(textutil.Fold(truncate(text)))
	if m == nil || rota.MonthNamed(m[1]+m[2]) == 0 {
		return nil
	}
	return fmt.Errorf("the year is missing in «%s»; if Excel saved this as CSV, import the workbook (.xlsx), which has the year, "+
		"or else write the date as 2026-12-24", truncate(text))
}

// isSameDate reports whether a date, whose year is optional, is that of a heading in either date order.
func isSameDate(heading, date string) bool {
	for _, order := range []rota.DateOrder{rota.DayFirst, rota.MonthFirst} {
		want, err := rota.ParseDateInOrder(heading, order)
		if err != nil {
			break
		}

		got, err := rota.ParseDateInOrder(date, order)
		if err != nil {
			got, err = rota.ParseDateInOrder(fmt.Sprint(date, " ", rota.DateOf(want).Year()), order)
		}
		if err == nil && got == want {
			return true
		}
	}
	return strings.EqualFold(heading, textutil.Clean(date))
}
