// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"slices"

	"refdesk/cluster/desk"
)

// DayCoverage describes one day of a department in wall-clock minutes from 0:00 to 24:00.
type DayCoverage struct {
	Open     []Hours
	AllStaff []Hours // opening hours to which no rota applies
	Gaps     []Hours // opening hours without cover here or in a department that answers for this one
}

// Coverage describes the days from first to last inclusive. Unlike the stored calendar, it works for
// any date. An unknown time zone counts as UTC. Out-of-office periods are those at now.
func Coverage(rd desk.Reader, d desk.Department, first, last desk.Day, now desk.Time) ([]DayCoverage, error) {
	own, err := expandRange(rd, d.ID, first-1, last)
	if err != nil {
		return nil, err
	}

	v := previewData{shifts: onDuty(own), open: own.Open}
	v.addCover(rd, v.shifts, now)
	for _, id := range d.AnsweredBy {
		other, err := expandRange(rd, id, first-2, last+2) // it may be in another time zone
		if err != nil {
			return nil, err
		}
		v.addCover(rd, membersOnDuty(rd, id, other), now)
	}

	var allStaff []desk.Interval
	for _, shift := range v.shifts {
		if shift.Staff == "" {
			allStaff = append(allStaff, shift.Interval)
		}
	}
	allStaff = merge(allStaff)

	var out []DayCoverage
	for day := first; day <= last; day++ {
		span := desk.Interval{From: desk.TimeOf(WallTime(Zone(&d), day, 0)), To: desk.TimeOf(WallTime(Zone(&d), day+1, 0))}
		out = append(out, DayCoverage{
			Open:     hoursWithin(&d, span, own.Open),
			AllStaff: hoursWithin(&d, span, allStaff),
			Gaps:     hoursWithin(&d, span, v.gaps(span)),
		})
	}
	return out, nil
}

// expandRange computes a department's calendar for a range of days. Shifts is empty only if the
// department has no rota.
func expandRange(rd desk.Reader, department string, first, last desk.Day) (*desk.Calendar, error) {
	found, err := rd.Department(department)
	if err != nil {
		return nil, err
	}
	schedule, err := rd.Rota(department)
	if err != nil {
		return nil, err
	}

	zone := Zone(found)
	d := *found
	d.TimeZone = zone.String()
	special := SpecialHoursOf(rd, department)
	out := &desk.Calendar{}
	for day := first; day <= last; day++ {
		out.Open = append(out.Open, openOn(d, special, DateOf(day), zone)...)
	}
	out.Open = merge(out.Open)
	if len(schedule.Shifts) == 0 {
		return out, nil
	}

	// Only the stored calendar knows that all staff stay on duty until a new rota's first shift.
	stored, err := rd.Calendar(department)
	if err != nil {
		return nil, err
	}
	transition := slices.DeleteFunc(slices.Clone(stored.Shifts), func(s desk.ShiftInterval) bool { return s.Staff != "" })

	// Archived shifts were the rota of their own days, but not of those until the active ones begin.
	archived := slices.DeleteFunc(slices.Clone(schedule.Shifts), func(s desk.Shift) bool { return !s.Archived })
	outside := hoursOutsideRota(desk.ActiveShifts(schedule.Shifts), zone, out.Open)
	outside = hoursOutsideRota(archived, zone, outside)
	out.Shifts = slices.Concat([]desk.ShiftInterval{{}}, transition, forAllStaff(outside))

	occurrences, err := WorkedOccurrences(rd, d, schedule.Shifts, first, last)
	for _, o := range occurrences {
		span := desk.Interval{From: desk.TimeOf(o.From), To: desk.TimeOf(o.To)}
		out.Shifts = append(out.Shifts, desk.ShiftInterval{Staff: o.Staff, Interval: span})
	}
	return out, err
}

// hoursWithin clips intervals to a day, and converts them to the department's wall-clock time.
func hoursWithin(d *desk.Department, day desk.Interval, intervals []desk.Interval) (out []Hours) {
	minute := func(t desk.Time) uint16 {
		if t == day.To {
			return 24 * 60
		}
		h, m, _ := t.Std().In(Zone(d)).Clock()
		return uint16(h*60 + m)
	}

	for _, i := range intervals {
		if part := intersect(i, day); part.From < part.To && minute(part.From) < minute(part.To) {
			out = append(out, Hours{minute(part.From), minute(part.To)})
		}
	}
	return out
}
