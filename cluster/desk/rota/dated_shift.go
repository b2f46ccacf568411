// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// UpcomingShifts lists the dated shifts that start after now: those of account or, if others is
// true, those of all other staff.
func UpcomingShifts(
	d *desk.Department, calendar *desk.Calendar, all *desk.Rota, account string, others bool, now desk.Time,
) []desk.DatedShift {
	zone, err := LoadZone(*d)
	if err != nil {
		return nil
	}

	var out []desk.DatedShift
	for _, shift := range calendar.Shifts {
		if shift.Staff == "" || (shift.Staff == account) == others || shift.From <= now {
			continue
		}

		at := shift.From.Std().In(zone)
		t := desk.DatedShift{
			Staff:    shift.Staff,
			Day:      desk.DayOf(at),
			From:     uint16(at.Hour()*60 + at.Minute()),
			Interval: shift.Interval,
		}
		isSource := func(s desk.Shift) bool { return s.Staff == t.Staff && s.From == t.From && s.On(t.Day) }
		if slices.ContainsFunc(all.Shifts, isSource) {
			out = append(out, t)
		}
	}

	return out
}

// ShiftKey identifies a dated shift within its department.
func ShiftKey(t desk.DatedShift) string { return fmt.Sprintf("%s/%d/%d", t.Staff, t.Day, t.From) }

// FormatShift formats a dated shift in local time, such as "Mon 14 Sep 9:00-13:00".
func FormatShift(d *desk.Department, t desk.DatedShift) string {
	minutes := t.Interval.To.Sub(t.Interval.From).Minutes()
	return DateOf(t.Day).Format("Mon 2 Jan ") + FormatTimeOfDay(t.From) + "-" + FormatTimeOfDay(t.From+uint16(minutes))
}
