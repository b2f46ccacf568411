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

// daysOff lists the staff without a shift on each of the department's next open days. now must be
// in the department's time zone. Outside the rota's date range, no one counts as off.
func daysOff(
	d desk.Department, special []Special, shifts []desk.Shift, occurrences []Occurrence, now time.Time,
) (days []desk.RotaDay) {
	var people []string
	for _, shift := range shifts {
		people = append(people, shift.Staff)
	}

	slices.Sort(people)
	people = slices.Compact(people)
	first, last := Span(shifts)
	from := desk.At(now)
	size := 0

	for day := desk.DayOf(now); day <= desk.DayOf(now)+7*Weeks && len(days) < maxRotaDays; day++ {
		closes := desk.At(wallTime(now.Location(), day+1, 0))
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
