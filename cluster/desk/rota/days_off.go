// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// Limits on Calendar.Days, in open days and in bytes. A few days suffice, because the calendar is
// recomputed daily.
const (
	maxRotaDays     = 3
	maxRotaDayBytes = 8 << 10
)

// A person whose only shifts are at most maxCoverDates single dates, all more than coverDays ago,
// was covering for a colleague.
const (
	maxCoverDates = 3
	coverDays     = 28
)

// rotaStaff returns the sorted accounts whose working days the rota describes. It leaves out those who
// only covered for a colleague. Others whose shifts have ended are included, since they may have left.
func rotaStaff(shifts []desk.Shift, today desk.Day) (people []string) {
	covered := map[string][]desk.Day{}
	for _, shift := range shifts {
		dates := covered[shift.Staff]
		oldSingleDate := shift.Last != 0 && shift.First == shift.Last && shift.Last+coverDays < today
		switch {
		case oldSingleDate && slices.Contains(dates, shift.Last):
		case oldSingleDate && len(dates) < maxCoverDates:
			covered[shift.Staff] = append(dates, shift.Last)
		default:
			people = append(people, shift.Staff)
		}
	}

	slices.Sort(people)
	return slices.Compact(people)
}

// daysOff lists the staff without a shift on each of the department's next open days. now must be
// in the department's time zone. Outside the rota's date range, no one counts as off.
func daysOff(
	d desk.Department, special []SpecialHours, shifts []desk.Shift, occurrences []Occurrence, now time.Time,
) (days []desk.RotaDay) {
	people := rotaStaff(shifts, desk.DayOf(now))
	first, last := Span(shifts)
	from := desk.TimeOf(now)
	size := 0

	// Yesterday's hours may run past midnight.
	for day := desk.DayOf(now) - 1; day <= desk.DayOf(now)+7*CalendarWeeks && len(days) < maxRotaDays; day++ {
		closes := desk.TimeOf(WallTime(now.Location(), day+1, 0))
		if open := merge(openOn(d, special, DateOf(day), now.Location())); len(open) > 0 {
			closes = open[len(open)-1].To
		}
		if ClosedOn(d, special, day) || closes <= from {
			continue
		}

		x := desk.RotaDay{Interval: desk.Interval{From: from, To: closes}}
		inRota := day >= first && (last == 0 || day <= last)
		for _, account := range people {
			works := slices.ContainsFunc(occurrences, func(t Occurrence) bool { return t.Day == day && t.Staff == account })
			if !works && inRota {
				x.Off = append(x.Off, account)
				size += len(account) + 1
			}
		}

		if size > maxRotaDayBytes {
			break
		}

		days = append(days, x)
		from = closes
	}

	return days
}
