// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// How many open days a calendar knows the days off of, and how many bytes that may take. It is computed again every day.
const (
	knownDays    = 3
	mostDayBytes = 8 << 10
)

// daysOff says who has no shift on the next days on which a department is open. turns are the occurrences of its shifts; now is in its
// time zone. Before the rota's first day and after its last one, nobody is off.
func daysOff(d desk.Department, special []Special, shifts []desk.Shift, turns []Occurrence, now time.Time) (days []desk.RotaDay) {
	var people []string
	for _, shift := range shifts {
		people = append(people, shift.Staff)
	}
	slices.Sort(people)
	people = slices.Compact(people)
	first, last := Span(shifts)
	from, size := desk.At(now), 0
	for day := desk.DayOf(now); day <= desk.DayOf(now)+7*Weeks && len(days) < knownDays; day++ {
		closes := desk.At(wall(now.Location(), day+1, 0))
		if open := merge(openOn(d, special, DateOf(day), now.Location())); len(open) > 0 {
			closes = open[len(open)-1].To
		}
		if ClosedOn(d, special, day) || closes <= from {
			continue
		}
		x := desk.RotaDay{Interval: desk.Interval{From: from, To: closes}}
		for _, account := range people {
			works := slices.ContainsFunc(turns, func(t Occurrence) bool { return t.Day == day && t.Staff == account })
			if !works && day >= first && (last == 0 || day <= last) {
				x.Off, size = append(x.Off, account), size+len(account)+1
			}
		}
		if size > mostDayBytes {
			break
		}
		days, from = append(days, x), closes
	}
	return days
}
