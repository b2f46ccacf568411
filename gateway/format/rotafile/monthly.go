// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// monthsAhead is how far monthly recurrences are expanded into single shifts. desk.Shift supports
// only daily and weekly recurrence.
const monthsAhead = 12

// nthDay is a BYDAY value: the nth such weekday of a month. 0 means every one, and -1 the last.
type nthDay struct {
	n       int
	weekday time.Weekday
}

// expandMonthly returns one shift per occurrence of a monthly rule, up to monthsAhead from today.
func (imp *importer) expandMonthly(line int, shift desk.Shift, r rule) (out []desk.Shift) {
	start := rota.DateOf(shift.First)
	if len(r.weekdays) == 0 && len(r.monthDays) == 0 {
		r.monthDays = []int{start.Day()}
	}

	last := r.lastDay(shift)
	end := rota.DateOf(imp.today).AddDate(0, monthsAhead, 0)
	firstMonth := time.Date(start.Year(), start.Month(), 1, 0, 0, 0, 0, time.UTC)
	for month := firstMonth; month.Before(end); month = month.AddDate(0, int(r.interval), 0) {
		for _, at := range r.daysOf(month) {
			day := desk.DayOf(at)
			switch {
			case day < shift.First || !at.Before(end):
				continue
			case r.count > 0 && len(out) == r.count, last != 0 && day > last:
				return out
			}

			one := shift
			one.First = day
			one.Last = day
			out = append(out, one)
		}
	}

	imp.out.Warn(line, "it repeats monthly, and its shifts until %s are imported; import the calendar again by then",
		end.Format("2 January 2006"))
	return out
}

// addMonthDay adds one BYDAY, BYMONTHDAY or BYSETPOS value to r and reports whether it is valid.
func (r *rule) addMonthDay(name, value string) bool {
	if name == "BYDAY" {
		cut := max(0, len(value)-2)
		n, err := strconv.Atoi(cmp.Or(value[:cut], "0"))
		day := slices.Index(icsDays(), value[cut:])
		r.weekdays = append(r.weekdays, nthDay{n, time.Weekday(day)})
		return day >= 0 && err == nil && n >= -5 && n <= 5
	}

	n, err := strconv.Atoi(value)
	if name == "BYSETPOS" {
		r.setPositions = append(r.setPositions, n)
	} else {
		r.monthDays = append(r.monthDays, n)
	}
	return err == nil && n != 0 && n >= -31 && n <= 31
}

// daysOf returns the days of month that match the rule.
func (r rule) daysOf(month time.Time) []time.Time {
	last := month.AddDate(0, 1, -1).Day()
	var out []time.Time
	for d := 1; d <= last; d++ {
		at := month.AddDate(0, 0, d-1)
		onDate := len(r.monthDays) == 0 || slices.Contains(r.monthDays, d) || slices.Contains(r.monthDays, d-last-1)
		onWeekday := len(r.weekdays) == 0 || slices.ContainsFunc(r.weekdays, func(w nthDay) bool {
			return w.weekday == at.Weekday() && (w.n == 0 || w.n == (d+6)/7 || w.n == -((last-d)/7+1))
		})
		if onDate && onWeekday {
			out = append(out, at)
		}
	}

	if len(r.setPositions) == 0 {
		return out
	}

	var selected []time.Time
	for i, at := range out {
		if slices.Contains(r.setPositions, i+1) || slices.Contains(r.setPositions, i-len(out)) {
			selected = append(selected, at)
		}
	}
	return selected
}
