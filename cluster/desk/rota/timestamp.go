// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"math"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
)

var (
	// looseClock matches a trailing time without a colon: 14.35, 14h35, 2 pm or 14 Uhr.
	looseClock   = lazyregexp.New(`(^| )(\d{1,2})(?:(?:\.| ?h ?)(\d{2})( ?[ap]\.?m\.?)?(?: uhr)?|( ?[ap]\.?m\.?)| ?h| uhr)$`)
	compactClock = lazyregexp.New(`^([7-9]|[01]\d|2[0-4])([0-5]\d)$`) // 0930
	dayFraction  = lazyregexp.New(`^0[.,](?:\d|25|75|\d{3,})$`)
	serialTime   = lazyregexp.New(`^\d{5}[.,]\d+$`)
)

// normalizeClock lowercases a timestamp and rewrites its time of day with a colon.
func normalizeClock(text string) string {
	text = strings.ToLower(textutil.Clean(text))
	if strings.Contains(text, ":") {
		return text
	}

	if m := looseClock().FindStringSubmatch(text); m != nil {
		return strings.TrimSuffix(text, m[0]) + m[1] + m[2] + ":" + cmp.Or(m[3], "00") + m[4] + m[5]
	}
	return text
}

// SplitDateAndTime separates the date and the time of day in a cell. Either may be empty.
func SplitDateAndTime(cell string) (date, clock string) {
	if dayFraction().MatchString(cell) || serialTime().MatchString(cell) { // unformatted spreadsheet values
		days, fraction, _ := strings.Cut(strings.Replace(cell, ",", ".", 1), ".")
		part, _ := strconv.ParseFloat("0."+fraction, 64) // the patterns ensure a number
		at := time.Time{}.Add(time.Duration(math.Round(part*86400)) * time.Second)
		return strings.TrimPrefix(days, "0"), at.Format(time.TimeOnly)
	}

	text := normalizeClock(compactClock().ReplaceAllString(cell, "$1:$2"))
	m := timeOfDay().FindStringSubmatchIndex(text)
	if m == nil {
		return cell, ""
	}

	date = strings.TrimSpace(text[:m[0]] + " " + text[m[1]:])
	if !textutil.HasDigit(date) || strings.Contains(date, "1899") { // Excel's date for a bare time
		date = ""
	}
	return date, strings.Trim(text[m[0]:m[3]], "t ,") + strings.TrimRight(text[m[3]:m[1]], " ,")
}

// IsMidnight reports whether a time is missing, or is what spreadsheets append to a bare date.
func IsMidnight(clock string) bool {
	return strings.Trim(clock, "0:.z utc") == "" || clock == "12:00 am" || clock == "12:00:00 am"
}

// JoinTimestamp joins the cells of a date column and a time column, for ParseTimestamp. It drops the
// midnight that spreadsheets add to a date, and the date that they add to a time.
func JoinTimestamp(dateCell, timeCell string) string {
	if dateCell == "" || timeCell == "" || len(dateCell)+len(timeCell) > 2*MaxDate {
		return cmp.Or(dateCell, timeCell)
	}

	date, ownClock := SplitDateAndTime(dateCell)
	if !IsMidnight(ownClock) {
		return dateCell
	}

	_, clock := SplitDateAndTime(timeCell)
	return date + " " + cmp.Or(clock, timeCell)
}

// CompareDate reports whether the date in a cell may be before or after now. Both are true if that
// depends on the order of day and month, and neither if the cell is not a date.
func CompareDate(cell string, now time.Time) (past, future bool) {
	for _, order := range []DateOrder{DayFirst, MonthFirst} {
		if at, err := ParseTimestamp(cell, order, time.UTC); err == nil {
			past = past || at.Before(now)
			future = future || at.After(now)
		}
	}
	return past, future
}

// IsDate reports whether a cell holds a date, with or without a time. A bare number does not count,
// because it may be an ID or a duration.
func IsDate(cell string) bool {
	if _, err := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64); err == nil || len(cell) > MaxDate {
		return false
	}

	date, _ := SplitDateAndTime(cell)
	_, err := ParseTimestamp(cell, DayFirst, time.UTC)
	return err == nil && len(date) >= len("1/2/26") && strings.ContainsAny(strings.TrimLeftFunc(date, textutil.IsNotDigit), "-/. ")
}

// IsTimeOfDay reports whether a cell holds only a time. One before 6:00 does not count, because it
// may be a duration.
func IsTimeOfDay(cell string) bool {
	date, clock := SplitDateAndTime(cell)
	at, err := ParseTimestamp("2000-01-01 "+clock, UnknownOrder, time.UTC)
	return date == "" && strings.Contains(cell, ":") && err == nil && at.Hour() >= 6
}
