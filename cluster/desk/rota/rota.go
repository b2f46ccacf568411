// SPDX-License-Identifier: Apache-2.0

// Package rota expands a department's weekly opening hours and shifts, which are stored in local
// time, into the UTC intervals that package desk uses. It also parses and formats
// schedules, dates and times.
package rota

import (
	"cmp"
	"math"
	"slices"
	"time"
	_ "time/tzdata" // a fallback, often outdated: Go prefers the host's zone files

	"refdesk/cluster/desk"
)

// CalendarWeeks is the number of weeks ahead that a calendar covers.
const CalendarWeeks = 8

// AlwaysOpen returns 24/7 opening hours.
func AlwaysOpen() []desk.OpeningSpan {
	var week []desk.OpeningSpan
	for day := range uint8(7) {
		week = append(week, desk.OpeningSpan{Weekday: day, From: 0, To: 1440})
	}
	return week
}

// Expand computes a department's calendar from yesterday until CalendarWeeks ahead: its opening hours,
// including special days, sorted and merged, and its shifts. There are no shifts on closed days.
//
// An opening time in a DST gap moves by an hour, and an ambiguous time resolves to its first
// occurrence. An empty time zone means UTC, and an unknown one is an error.
func Expand(d desk.Department, special []SpecialHours, shifts []desk.Shift, now time.Time) (desk.Calendar, error) {
	zone, err := LoadZone(d)
	if err != nil {
		return desk.Calendar{}, err
	}

	year, month, day := now.In(zone).Date()
	var open []desk.Interval
	for i := -1; i <= 7*CalendarWeeks; i++ {
		open = append(open, openOn(d, special, time.Date(year, month, day+i, 0, 0, 0, 0, time.UTC), zone)...)
	}

	calendar := desk.Calendar{Department: d.ID, Open: merge(open)}
	shifts = desk.ActiveShifts(shifts)
	if len(shifts) > 0 {
		today := desk.DayOf(now.In(zone))
		occurrences, err := OpenOccurrences(d, special, shifts, today-1, today+7*CalendarWeeks)
		if err != nil {
			return calendar, err
		}

		outside := hoursOutsideRota(shifts, zone, calendar.Open)
		calendar.Shifts = shiftIntervals(occurrences, forAllStaff(outside), desk.TimeOf(now))
		calendar.Days = daysOff(d, special, shifts, occurrences, now.In(zone))
	}

	return calendar, nil
}

// openOn lists the opening hours that begin on a date, as UTC intervals.
func openOn(d desk.Department, special []SpecialHours, date time.Time, zone *time.Location) (open []desk.Interval) {
	year, month, day := date.Date()
	at := func(minutes uint16) desk.Time {
		return desk.TimeOf(time.Date(year, month, day, 0, int(minutes), 0, 0, zone))
	}

	for _, o := range hoursOn(d, special, date) {
		if span := (desk.Interval{From: at(o.From), To: at(o.To)}); span.From < span.To {
			open = append(open, span)
		}
	}
	return open
}

// maxShiftBytes limits the encoded shift intervals, because a calendar must fit in one command. A
// very busy rota is truncated, which is safe because the calendar is recomputed daily.
const maxShiftBytes = 48 << 10

// shiftIntervals adds occurrences to all, drops the intervals that have ended, sorts the rest and
// truncates them to maxShiftBytes.
func shiftIntervals(occurrences []Occurrence, all []desk.ShiftInterval, now desk.Time) []desk.ShiftInterval {
	for _, t := range occurrences {
		interval := desk.Interval{From: desk.TimeOf(t.From), To: desk.TimeOf(t.To)}
		all = append(all, desk.ShiftInterval{Staff: t.Staff, Interval: interval})
	}

	all = slices.DeleteFunc(all, func(shift desk.ShiftInterval) bool { return shift.To <= now })
	slices.SortStableFunc(all, func(a, b desk.ShiftInterval) int { return cmp.Compare(a.From, b.From) })

	size := 0
	for i, shift := range all {
		size += len(shift.Staff) + 15
		if size > maxShiftBytes {
			return all[:i]
		}
	}

	return all
}

// hoursOutsideRota returns the opening hours before the rota's first day and after its last, during
// which all staff are on duty.
func hoursOutsideRota(shifts []desk.Shift, zone *time.Location, open []desk.Interval) []desk.Interval {
	if len(shifts) == 0 {
		return open
	}

	first, last := Span(shifts)
	from := desk.TimeOf(WallTime(zone, first, 0))
	until := desk.Time(math.MaxInt64)
	if last != 0 {
		until = desk.TimeOf(WallTime(zone, last+1, 0))
	}

	var out []desk.Interval
	for _, i := range open {
		for _, part := range []desk.Interval{{From: i.From, To: min(i.To, from)}, {From: max(i.From, until), To: i.To}} {
			if part.From < part.To {
				out = append(out, part)
			}
		}
	}

	return out
}

// forAllStaff returns a shift of all staff for each interval.
func forAllStaff(intervals []desk.Interval) (out []desk.ShiftInterval) {
	for _, i := range intervals {
		out = append(out, desk.ShiftInterval{Interval: i})
	}
	return out
}

// Span returns the first and last day of a rota. last is 0 if it is open-ended.
func Span(shifts []desk.Shift) (first, last desk.Day) {
	for i, shift := range shifts {
		if i == 0 || shift.First < first {
			first = shift.First
		}
		if i == 0 || shift.Last == 0 || (last != 0 && shift.Last > last) {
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
