// SPDX-License-Identifier: Apache-2.0

// Package rota turns a department's weekly hours and its shifts, kept in its own time zone, into the UTC intervals that the
// domain works with. All time-zone work of the desk is done here.
package rota

import (
	"cmp"
	"math"
	"slices"
	"time"
	_ "time/tzdata" // a desk knows its time zones on any machine

	"refdesk/cluster/desk"
)

// Weeks is how far ahead a calendar reaches.
const Weeks = 8

// Always is every hour of every day.
func Always() []desk.Opening {
	var week []desk.Opening
	for day := range uint8(7) {
		week = append(week, desk.Opening{Weekday: day, From: 0, To: 1440})
	}
	return week
}

// Expand lists a department's opening hours, with its special days, and its shifts from the day before now to Weeks later, the hours
// merged where they touch, in order. On days when the department is closed nobody has a shift.
// A wall-clock time that a change of the clocks skips counts as the moment it would have been an hour earlier or later;
// one that comes twice counts the first time. An unknown time zone is an error; an empty one is UTC.
func Expand(d desk.Department, special []Special, shifts []desk.Shift, now time.Time) (desk.Calendar, error) {
	zone, err := zoneOf(d)
	if err != nil {
		return desk.Calendar{}, err
	}
	year, month, day := now.In(zone).Date()
	var open []desk.Interval
	for i := -1; i <= 7*Weeks; i++ {
		open = append(open, openOn(d, special, time.Date(year, month, day+i, 0, 0, 0, 0, time.UTC), zone)...)
	}
	calendar := desk.Calendar{Department: d.ID, Open: merge(open)}
	if len(shifts) > 0 {
		today := desk.DayOf(now.In(zone))
		turns, err := OpenOccurrences(d, special, shifts, today-1, today+7*Weeks)
		if err != nil {
			return calendar, err
		}
		calendar.Shifts = stretches(turns, outside(shifts, zone, calendar.Open), desk.At(now))
		calendar.Days = daysOff(d, special, shifts, turns, now.In(zone))
	}
	return calendar, nil
}

// openOn lists the opening hours of a date as UTC intervals.
func openOn(d desk.Department, special []Special, date time.Time, zone *time.Location) (open []desk.Interval) {
	year, month, day := date.Date()
	at := func(minutes uint16) desk.Time {
		return desk.At(time.Date(year, month, day, 0, int(minutes), 0, 0, zone))
	}
	for _, o := range hoursOn(d, special, date) {
		if span := (desk.Interval{From: at(o.From), To: at(o.To)}); span.From < span.To {
			open = append(open, span)
		}
	}
	return open
}

// most is how many bytes the stretches of a calendar may take: it travels in one command. A rota that is too busy for that
// reaches less far ahead; the calendar is computed again every day.
const most = 48 << 10

// stretches are the turns with what lies outside the rota, in order of time, without those that are over.
func stretches(turns []Occurrence, all []desk.ShiftInterval, now desk.Time) []desk.ShiftInterval {
	for _, t := range turns {
		all = append(all, desk.ShiftInterval{Staff: t.Staff, Interval: desk.Interval{From: desk.At(t.From), To: desk.At(t.To)}})
	}
	all = slices.DeleteFunc(all, func(shift desk.ShiftInterval) bool { return shift.To <= now })
	slices.SortStableFunc(all, func(a, b desk.ShiftInterval) int { return cmp.Compare(a.From, b.From) })
	size := 0
	for i, shift := range all {
		if size += len(shift.Staff) + 15; size > most {
			return all[:i]
		}
	}
	return all
}

// outside are the opening hours before the rota's first day and after its last one: everybody is on shift then.
func outside(shifts []desk.Shift, zone *time.Location, open []desk.Interval) []desk.ShiftInterval {
	first, last := Span(shifts)
	from, until := desk.At(wall(zone, first, 0)), desk.Time(math.MaxInt64)
	if last != 0 {
		until = desk.At(wall(zone, last+1, 0))
	}
	var out []desk.ShiftInterval
	for _, i := range open {
		for _, part := range []desk.Interval{{From: i.From, To: min(i.To, from)}, {From: max(i.From, until), To: i.To}} {
			if part.From < part.To {
				out = append(out, desk.ShiftInterval{Interval: part})
			}
		}
	}
	return out
}

// Span is the first and the last day of a rota; last is 0 if it has no end.
func Span(shifts []desk.Shift) (first, last desk.Day) {
	for i, shift := range shifts {
		if i == 0 || shift.First < first {
			first = shift.First
		}
		if i == 0 || shift.Last == 0 || last != 0 && shift.Last > last {
			last = shift.Last
		}
	}
	return first, last
}

// merge sorts intervals and joins those that touch or overlap.
func merge(spans []desk.Interval) []desk.Interval {
	slices.SortFunc(spans, func(a, b desk.Interval) int { return cmp.Compare(a.From, b.From) })
	var out []desk.Interval
	for _, s := range spans {
		if n := len(out); n > 0 && s.From <= out[n-1].To {
			out[n-1].To = max(out[n-1].To, s.To)
			continue
		}
		out = append(out, s)
	}
	return out
}
