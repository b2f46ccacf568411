// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"time"

	"refdesk/cluster/desk"
)

const (
	day = 24 * time.Hour

	// maxDailyRows is the longest period, in days, that is broken down by day instead of by month.
	maxDailyRows = 63
)

// Period is a range of calendar days, including both ends. The days are dates as returned by Date,
// so that arithmetic on them is not affected by daylight saving time.
type Period struct{ First, Last time.Time }

// Date returns t's calendar date in t's location, as midnight UTC.
func Date(t time.Time) time.Time {
	year, month, d := t.Date()
	return time.Date(year, month, d, 0, 0, 0, 0, time.UTC)
}

// MonthOf returns the first day of a date's month.
func MonthOf(date time.Time) time.Time { return date.AddDate(0, 0, 1-date.Day()) }

// Months returns n whole months, starting with the month of date.
func Months(date time.Time, n int) Period {
	first := MonthOf(date)
	return Period{first, first.AddDate(0, n, -1)}
}

// startOfDay returns the first instant of a date in a time zone.
func startOfDay(date time.Time, zone *time.Location) desk.Time {
	t := time.Date(date.Year(), date.Month(), date.Day(), 0, 0, 0, 0, zone)
	if Date(t).Before(date) { // the clocks skipped midnight
		_, t = t.ZoneBounds()
	}
	return desk.TimeOf(t)
}

// Select returns f restricted to the period, in f's time zone.
func (p Period) Select(f desk.StatsFilter) desk.StatsFilter {
	f.From = startOfDay(p.First, f.Zone)
	f.To = startOfDay(p.Last.Add(day), f.Zone)
	f.Monthly = p.Monthly()
	return f
}

func (p Period) days() int { return int(p.Last.Sub(p.First)/day) + 1 }

// Monthly reports whether the period is broken down by month.
func (p Period) Monthly() bool { return p.days() > maxDailyRows }

// Steps returns the period's days or, if it is Monthly, the first days of its months.
func (p Period) Steps() (steps []time.Time) {
	if !p.Monthly() {
		for i := range p.days() {
			steps = append(steps, p.First.AddDate(0, 0, i))
		}
		return steps
	}

	for t := MonthOf(p.First); !t.After(p.Last); t = t.AddDate(0, 1, 0) {
		steps = append(steps, t)
	}
	return steps
}

// step returns the index in Steps of a date.
func (p Period) step(date time.Time) int {
	if p.Monthly() {
		return monthsBetween(p.First, date)
	}
	return int(date.Sub(p.First) / day)
}

func monthsBetween(a, b time.Time) int { return (b.Year()-a.Year())*12 + int(b.Month()-a.Month()) }

// Previous returns the period just before p with as many days or, if p consists of whole months, as
// many months.
func (p Period) Previous() Period {
	first := p.First.AddDate(0, 0, -p.days())
	if end := p.Last.Add(day); p.First.Day() == 1 && end.Day() == 1 {
		first = p.First.AddDate(0, -monthsBetween(p.First, end), 0)
	}
	return Period{first, p.First.Add(-day)}
}

// YearBefore returns the same dates a year earlier. The end of February stays the end of February.
func (p Period) YearBefore() Period {
	before := Period{p.First.AddDate(-1, 0, 0), p.Last.AddDate(-1, 0, 0)}
	if end := p.Last.Add(day); end.Day() == 1 {
		before.Last = end.AddDate(-1, 0, -1)
	}
	if before.First.Day() != p.First.Day() { // 29 February
		before.First = before.First.Add(-day)
	}
	return before
}

// SelectBaseline is Select for the period that p is compared with. While p is in progress, the
// baseline is cut at the same day and time, and cut is true.
func (p Period) SelectBaseline(baseline Period, f desk.StatsFilter) (_ desk.StatsFilter, cut bool) {
	f = baseline.Select(f)
	now := f.Now.Std().In(f.Zone)
	today := Date(now)
	if today.Before(p.First) || today.After(p.Last) {
		return f, false
	}

	date := baseline.First.Add(today.Sub(p.First))
	end := time.Date(date.Year(), date.Month(), date.Day(), now.Hour(), now.Minute()+1, 0, 0, f.Zone)
	f.To = min(f.To, desk.TimeOf(end))
	return f, true
}

// String formats the period compactly, as in "2–29 Nov 2026".
func (p Period) String() string {
	last := p.Last.Format("2 Jan 2006")
	switch {
	case p.First.Equal(p.Last):
		return last
	case p.First.Year() != p.Last.Year():
		return p.First.Format("2 Jan 2006 – ") + last
	case p.First.Month() != p.Last.Month():
		return p.First.Format("2 Jan – ") + last
	}
	return p.First.Format("2–") + last
}
