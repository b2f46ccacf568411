// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"sort"
	"time"

	"refdesk/cluster/desk"
)

// OpenTime measures elapsed business hours of a department, up to a fixed time.
type OpenTime struct {
	open       []desk.Interval // sorted, and clipped to that time
	suffixSums []time.Duration // suffixSums[i] is the total length of open[i:]
}

// maxLookback limits how far back OpenTimeUntil counts.
const maxLookback = 366 * 24 * time.Hour

// WorkingHours returns a department's regular hours, or Monday to Friday, 9:00 to 17:00, if it has
// none. Such a department still answers email, so its periods and special days count towards reply times.
func WorkingHours(d desk.Department) (week []desk.OpeningSpan) {
	if len(d.Hours) > 0 {
		return d.Hours
	}
	for day := time.Monday; day <= time.Friday; day++ {
		week = append(week, desk.OpeningSpan{Weekday: uint8(day), From: 9 * 60, To: 17 * 60})
	}
	return week
}

// OpenTimeUntil returns an OpenTime for the period between from and now, capped at one year. It
// fails if the time zone is unknown.
func OpenTimeUntil(now time.Time, d desk.Department, special []SpecialHours, from time.Time) (*OpenTime, error) {
	zone, err := LoadZone(d)
	if err != nil {
		return nil, err
	}

	d.Hours = WorkingHours(d)
	if now.Sub(from) > maxLookback {
		from = now.Add(-maxLookback)
	}

	var open []desk.Interval
	first := desk.DayOf(from.In(zone))
	today := desk.DayOf(now.In(zone))
	for date := first - 1; date <= today; date++ { // the previous day's hours may run past midnight
		open = append(open, openOn(d, special, DateOf(date), zone)...)
	}

	x := &OpenTime{}
	for _, i := range merge(open) {
		i.From = max(i.From, desk.TimeOf(WallTime(zone, first, 0)))
		i.To = min(i.To, desk.TimeOf(now))
		if i.From < i.To {
			x.open = append(x.open, i)
		}
	}

	x.suffixSums = make([]time.Duration, len(x.open)+1)
	for n := len(x.open) - 1; n >= 0; n-- {
		x.suffixSums[n] = x.suffixSums[n+1] + x.open[n].To.Sub(x.open[n].From)
	}
	return x, nil
}

// Since returns how long the department has been open since t.
func (x *OpenTime) Since(t desk.Time) time.Duration {
	n := sort.Search(len(x.open), func(i int) bool { return x.open[i].To > t })
	if n == len(x.open) {
		return 0
	}
	return x.suffixSums[n] - max(0, t.Sub(x.open[n].From))
}

// MeanOpenTimePerDay returns the mean opening time per open weekday of the regular hours.
func MeanOpenTimePerDay(d desk.Department) time.Duration {
	minutes := 0
	days := map[uint8]bool{}
	for weekday := range uint8(7) {
		for _, h := range WeekdayHours(WorkingHours(d), weekday) {
			minutes += int(h.To - h.From)
			days[weekday] = true
		}
	}
	return time.Duration(minutes/len(days)) * time.Minute
}

// NextOpenDate returns the first date on or after from on which the department is open. If there is none
// within 100 days, it returns from.
func NextOpenDate(d desk.Department, special []SpecialHours, from time.Time) time.Time {
	d.Hours = WorkingHours(d)
	for i := range 100 {
		if date := from.AddDate(0, 0, i); len(hoursOn(d, special, DateOf(desk.DayOf(date)))) > 0 {
			return date
		}
	}
	return from
}
