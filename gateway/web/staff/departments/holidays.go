// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
)

// holidayWeeks is the length of the calendar on the Holidays tab.
const holidayWeeks = 52

// holidaysData is the template data for a department's stored periods and its calendar of hours.
type holidaysData struct {
	NeedsHours bool // see takesPeriods
	Full       bool // it has desk.MaxPeriods
	Periods    []periodRow
	Warnings   []mixedRangeWarning
	Weeks      [holidayWeeks][7]holidayCell
}

type periodRow struct {
	Number      uint64
	Name, Dates string
	Ended       bool
}

// mixedRangeWarning is a rota.MixedRange with a formatted date.
type mixedRangeWarning struct{ Line, First string }

// holidayCell is a day in the calendar of hours.
type holidayCell struct {
	rota.DaySchedule
	Date        time.Time
	Today, Past bool
}

// Label formats the date. The first of a month has its year.
func (c holidayCell) Label() string {
	if c.Date.Day() == 1 {
		return c.Date.Format("2 Jan 2006")
	}
	return c.Date.Format("2 Jan")
}

// Times formats the day's opening hours.
func (c holidayCell) Times() (out []string) {
	for _, h := range c.Hours {
		text := form.FormatTimeRange(h.From, h.To)
		if h.To > 24*60 { // "9:30–5:00" would read as daytime
			text += " next day"
		}
		out = append(out, text)
	}
	return out
}

// takesPeriods reports whether periods have an effect in a department. One that is tickets only needs no
// regular hours, because rota.WorkingHours stand in for them.
func takesPeriods(d *desk.Department) bool { return len(d.Hours) > 0 || d.TicketsOnly }

func readHolidays(rd desk.Reader, d desk.Department, now time.Time) holidaysData {
	data := holidaysData{NeedsHours: !takesPeriods(&d), Full: len(d.Periods) >= desk.MaxPeriods}
	today := rota.Today(d, now)
	for _, p := range d.Periods {
		data.Periods = append(data.Periods, periodRow{Number: p.Number, Name: p.Name, Dates: periodDates(p), Ended: p.Last < today})
	}

	if d.TicketsOnly {
		d.Hours = rota.WorkingHours(d)
	}

	special := rota.SpecialHoursOf(rd, d.ID)
	monday := today - desk.Day(today.Weekday()+6)%7
	last := monday + 7*holidayWeeks - 1
	for day := monday; day <= last; day++ {
		data.Weeks[(day-monday)/7][(day-monday)%7] = holidayCell{
			DaySchedule: rota.ScheduleOn(d, special, day),
			Date:        rota.DateOf(day),
			Today:       day == today,
			Past:        day < today,
		}
	}

	for _, mixed := range rota.MixedRanges(d, rd.SpecialHours(d.ID), today) {
		data.Warnings = append(data.Warnings, mixedRangeWarning{mixed.Line, rota.DateOf(mixed.First).Format("Monday 2 January")})
	}
	return data
}

// periodDates formats a period's dates, such as "6 to 24 Jan 2027".
func periodDates(p desk.Period) string {
	first := rota.DateOf(p.First)
	last := rota.DateOf(p.Last)
	end := last.Format("2 Jan 2006")

	switch {
	case p.First == p.Last:
		return end
	case first.Year() != last.Year():
		return first.Format("2 Jan 2006 to ") + end
	case first.Month() != last.Month():
		return first.Format("2 Jan to ") + end
	}
	return first.Format("2 to ") + end
}
