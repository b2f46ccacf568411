// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// unpivot prepares a grid, if the user says that the table is one. Its cells hold whichever of the
// person and the time is missing.
func (imp *importer) unpivot(t *sheet.Table) (err error) {
	imp.grid, err = t.GridKind()
	hasPerson := t.Has("who", "given name", "email")
	imp.timesInCells = imp.grid == sheet.PersonHeading || (imp.grid == sheet.DayHeading && hasPerson)

	switch {
	case imp.grid == sheet.PersonHeading:
		t.Unpivot(imp.grid, "who", "times")
	case imp.timesInCells:
		t.Unpivot(imp.grid, "days", "times")
	case imp.grid == sheet.DayHeading:
		t.Unpivot(imp.grid, "days", "who")
	case imp.grid == sheet.TimeHeading && hasPerson:
		return errors.New("the cells under a time heading must name who is on duty, but another column already does; " +
			"ignore that column, or write one row per shift")
	case imp.grid == sheet.TimeHeading:
		t.Unpivot(imp.grid, "times", "who")
	}
	return err
}

// looksLikeGrid reports whether several headings are days, times or staff members. It only selects advice.
func (imp *importer) looksLikeGrid(headings []string) bool {
	values := 0
	for _, heading := range headings {
		first, _, _ := strings.Cut(heading, " ")
		_, dayErr := rota.ParseWeekdays(first)
		isPerson := func(o sheet.Option) bool { return strings.HasPrefix(o.Label, heading+" ") }
		if dayErr == nil || textutil.HasDigit(heading[:1]) || rota.HoursPattern().MatchString(heading) || slices.ContainsFunc(imp.people.Options, isPerson) {
			values++
		}
	}
	return values > 1
}

// splitTimeLabel is like splitTimeRange, but allows words around the range, as in "Morning (9-1)".
func splitTimeLabel(label string) (from, to string) {
	if _, inner, ok := strings.Cut(label, "("); ok && textutil.HasDigit(inner) && !textutil.HasDigit(strings.TrimSuffix(label, inner)) {
		label = strings.TrimSuffix(inner, ")")
	}

	from, to = splitTimeRange(label)
	if rota.ParseClockTime(rota.NormalizeClockTime(from)).Valid && rota.ParseClockTime(rota.NormalizeClockTime(to)).Valid {
		return rota.NormalizeClockTime(from), rota.NormalizeClockTime(to)
	}

	label = rota.DashPattern().ReplaceAllString(label, "-")
	if m := rota.HoursPattern().FindStringSubmatch(label); m != nil && !textutil.HasDigit(strings.Replace(label, m[0], "", 1)) {
		return m[1], m[2]
	}
	return rota.NormalizeClockTime(from), to
}

// Uses24HourClock reports whether a grid's time or time range can only be on the 24-hour clock.
func Uses24HourClock(label string) bool {
	from, to := splitTimeLabel(label)
	return rota.ParseClockTime(from).Is24Hour() || rota.ParseClockTime(to).Is24Hour()
}

// GridStart returns the start of a grid's time or time range, in minutes since midnight. As in a rota,
// hours without am or pm are daytime hours, unless the file uses the 24-hour clock.
func GridStart(label string, uses24Hour bool) (minute uint16, doubtful bool, err error) {
	from, to := splitTimeLabel(label)
	from, _, warning := resolveMeridiem(from, to, uses24Hour)
	start := rota.ParseClockTime(from)

	switch {
	case !start.Valid:
		return 0, false, fmt.Errorf("«%s» is not a time; write it as 9:00 or 9-10", truncate(label))
	case !rota.ParseClockTime(to).Valid && start.CouldBePM() && start.Minute < rota.EarliestShiftStart && !uses24Hour:
		return uint16(start.Minute + rota.MinutesPerHalfDay), true, nil
	}
	return uint16(start.Minute), warning != "", nil
}

// GridDate returns the date of a day heading in ISO 8601 format. A weekday falls in the week that
// begins on rowDate, and comes with a warning that says so.
func GridDate(heading, rowDate string, order rota.DateOrder) (date, warning string, err error) {
	if day, err := rota.ParseDateInOrder(heading, order); err == nil {
		return rota.FormatISODate(day), "", nil
	}

	if err := checkYear(heading); err != nil {
		return "", "", err
	}

	weekdays, err := rota.ParseWeekdays(heading)
	if err != nil || bits.OnesCount8(weekdays) != 1 {
		return "", "", errors.New("the heading is neither a weekday nor a date with a year; write it as Monday or 2026-12-24")
	}
	if rowDate == "" {
		return "", "", errors.New("there is no date; write the heading as 2026-12-24, or give each row the first day of its week under Date")
	}

	first, err := rota.ParseDateInOrder(rowDate, order)
	if err != nil {
		return "", "", cmp.Or(checkYear(rowDate), err)
	}

	offset := (bits.TrailingZeros8(weekdays) - int(rota.DateOf(first).Weekday()) + 7) % 7
	return rota.FormatISODate(first + desk.Day(offset)), "each row's date is read as the first day of its week", nil
}
