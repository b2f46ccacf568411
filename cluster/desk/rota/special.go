// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// SpecialHours overrides a department's weekly hours for a day or date range, such as a holiday.
type SpecialHours struct {
	First, Last time.Time // inclusive dates; year 0 means every year
	Hours       []Hours   // empty means closed
	Name        string    // such as "Christmas"
}

// Hours is a time range in minutes since midnight. One that ends on the next day has a To over 24:00.
type Hours struct{ From, To uint16 }

// On reports whether s applies to date.
func (s *SpecialHours) On(date time.Time) bool {
	if s.First.Year() != 0 {
		return !date.Before(s.First) && !date.After(s.Last)
	}

	// Yearly dates are stored in year 0, which is a leap year.
	day := time.Date(0, date.Month(), date.Day(), 0, 0, 0, 0, time.UTC)
	last := time.Date(0, s.Last.Month(), s.Last.Day(), 0, 0, 0, 0, time.UTC)
	if spansNewYear := last.Before(s.First); spansNewYear {
		return !day.Before(s.First) || !day.After(last)
	}
	return !day.Before(s.First) && !day.After(last)
}

// String formats the hours and name, such as "closed (Christmas)".
func (s *SpecialHours) String() string {
	out := "closed"
	if len(s.Hours) > 0 {
		parts := make([]string, len(s.Hours))
		for i, h := range s.Hours {
			parts[i] = FormatTimeOfDay(h.From) + "–" + FormatTimeOfDay(h.To)
		}
		out = strings.Join(parts, ", ")
	}

	if s.Name != "" {
		out += " (" + s.Name + ")"
	}
	return out
}

// hoursOn returns a department's hours on date. See ScheduleOn.
func hoursOn(d desk.Department, special []SpecialHours, date time.Time) []Hours {
	return ScheduleOn(d, special, desk.DayOf(date)).Hours
}

// SpecialHoursOf returns a department's special days.
func SpecialHoursOf(rd desk.Reader, department string) []SpecialHours {
	return ParseStoredSpecialHours(rd.SpecialHours(department))
}

// Dates formats the dates, such as "24 Dec to 26 Dec, every year" or "Thu 24 Dec 2026".
func (s *SpecialHours) Dates() string {
	layout, suffix := "Mon 2 Jan 2006", ""
	if s.First.Year() == 0 {
		layout = "2 Jan"
		suffix = ", every year"
	}

	if s.First.Equal(s.Last) {
		return s.First.Format(layout) + suffix
	}
	return s.First.Format(layout) + " to " + s.Last.Format(layout) + suffix
}
