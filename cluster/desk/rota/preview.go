// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// DutyPreview is the display text for a rota preview: who is on duty now and over the next seven days,
// and which opening hours are uncovered.
type DutyPreview struct {
	Now  string           `json:"now"`
	Days []DutyPreviewDay `json:"days"`
	Gaps []string         `json:"gaps"` // "Tue 8 Sep 9:00-13:00"

	// These describe the rota's first week, if that has shifts after Days.
	FirstDay  string           `json:"firstDay,omitempty"` // "19 January 2027"
	FirstWeek []DutyPreviewDay `json:"firstWeek,omitempty"`
}

// DutyPreviewDay is one day of a DutyPreview.
type DutyPreviewDay struct {
	Day string   `json:"day"` // "Tue 8 Sep"
	On  []string `json:"on"`  // "9:00-13:00 Ana Lima, Ben Okoro"
}

// previewDays is the number of days in a DutyPreview.
const previewDays = 7

// Preview shows the effect of replacing a department's rota with shifts at time now.
func Preview(rd desk.Reader, d desk.Department, shifts []desk.Shift, now time.Time) (DutyPreview, error) {
	zone, err := LoadZone(d)
	if err != nil {
		return DutyPreview{}, err
	}

	calendar, err := Expand(d, SpecialHoursOf(rd, d.ID), shifts, now)
	if err != nil {
		return DutyPreview{}, err
	}

	transition, err := rd.PreviewCalendar(calendar, desk.TimeOf(now))
	if err != nil {
		return DutyPreview{}, err
	}

	v := previewData{names: rd.StaffNames(), shifts: onDuty(&transition.Calendar), open: transition.Calendar.Open}
	v.addCover(rd, v.shifts, desk.TimeOf(now))
	for _, id := range d.AnsweredBy {
		other, err := rd.Calendar(id)
		if err != nil {
			return DutyPreview{}, err
		}
		v.addCover(rd, membersOnDuty(rd, id, other), desk.TimeOf(now))
	}

	out := DutyPreview{Now: v.describeNow(d, transition, desk.TimeOf(now)), Gaps: []string{}}
	from := now.In(zone)
	for range previewDays {
		y, m, day := from.Date()
		next := time.Date(y, m, day+1, 0, 0, 0, 0, zone)
		span := desk.Interval{From: desk.TimeOf(from), To: desk.TimeOf(next)}
		out.Days = append(out.Days, DutyPreviewDay{Day: from.Format("Mon 2 Jan"), On: v.describeShifts(span, zone)})

		for _, gap := range v.gaps(span) {
			hours := formatInterval(gap, span, zone)
			if hours == "0:00-24:00" {
				hours = "all day"
			}
			out.Gaps = append(out.Gaps, from.Format("Mon 2 Jan ")+hours)
		}
		from = next
	}

	err = out.addFirstWeek(rd, d, desk.ActiveShifts(shifts), Today(d, now))
	return out, err
}

// addFirstWeek sets FirstDay and FirstWeek, unless Days has all shifts of that week.
func (o *DutyPreview) addFirstWeek(rd desk.Reader, d desk.Department, shifts []desk.Shift, today desk.Day) error {
	first, _ := Span(shifts)
	later, err := OpenOccurrences(d, SpecialHoursOf(rd, d.ID), shifts, max(first, today+previewDays), first+previewDays-1)
	if err != nil || (len(later) == 0 && first < today+previewDays) {
		return err
	}

	zone := Zone(&d)
	calendar, err := Expand(d, SpecialHoursOf(rd, d.ID), shifts, WallTime(zone, first, 0))
	if err != nil {
		return err
	}

	v := previewData{names: rd.StaffNames(), shifts: calendar.Shifts}
	o.FirstDay = FormatLongDate(first)
	for day := first; day < first+previewDays; day++ {
		span := desk.Interval{From: desk.TimeOf(WallTime(zone, day, 0)), To: desk.TimeOf(WallTime(zone, day+1, 0))}
		o.FirstWeek = append(o.FirstWeek, DutyPreviewDay{Day: DateOf(day).Format("Mon 2 Jan"), On: v.describeShifts(span, zone)})
	}
	return nil
}

// onDuty returns the staffed intervals of a calendar. Without a rota, all opening hours count as
// staffed.
func onDuty(calendar *desk.Calendar) []desk.ShiftInterval {
	if len(calendar.Shifts) > 0 {
		return calendar.Shifts
	}
	return forAllStaff(calendar.Open)
}

// membersOnDuty is like onDuty, but replaces each interval for all staff with one for each member of
// the department who can take chats.
func membersOnDuty(rd desk.Reader, department string, calendar *desk.Calendar) (out []desk.ShiftInterval) {
	members := slices.DeleteFunc(rd.StaffList(), func(p *desk.Staff) bool {
		return p.Disabled || p.Role < desk.RoleTrainee || !slices.Contains(p.Departments, department)
	})

	for _, shift := range onDuty(calendar) {
		if shift.Staff != "" {
			out = append(out, shift)
			continue
		}
		for _, p := range members {
			out = append(out, desk.ShiftInterval{Staff: p.Account, Interval: shift.Interval})
		}
	}
	return out
}

// previewData holds the inputs for a DutyPreview.
type previewData struct {
	names  func(account string) string
	shifts []desk.ShiftInterval
	cover  []desk.Interval // merged; includes the departments in AnsweredBy
	open   []desk.Interval
}

// addCover counts shifts as cover. Those of staff who are out of office count from their return date.
func (v *previewData) addCover(rd desk.Reader, shifts []desk.ShiftInterval, now desk.Time) {
	for _, shift := range shifts {
		shift.From = max(shift.From, rd.OutOfOffice(shift.Staff, now).Until)
		if shift.From < shift.To {
			v.cover = append(v.cover, shift.Interval)
		}
	}
	v.cover = merge(v.cover)
}

// describeNow describes who would be on duty immediately, and how long staff without a shift stay
// on duty.
func (v *previewData) describeNow(d desk.Department, transition desk.CalendarTransition, now desk.Time) string {
	names := make([]string, len(transition.On))
	for i, account := range transition.On {
		names[i] = v.names(account)
	}

	out := "Nobody is online now."
	switch {
	case !transition.Calendar.OpenAt(now):
		return d.Name + " is closed now."
	case len(names) > 0:
		out = "On now: " + strings.Join(names, ", ") + "."
	}

	stays := "online until they go offline or disconnect, or " + d.Name + " closes."
	switch {
	case transition.First != 0:
		out += " Until the first shift begins, chats ring for everyone. Anyone online at that point stays " + stays
	case transition.Grace != nil:
		out += " Anyone without a shift stays " + stays
	}
	return out
}

// describeShifts returns one line per time range in day, listing the staff on duty.
func (v *previewData) describeShifts(day desk.Interval, zone *time.Location) []string {
	who := map[desk.Interval][]string{}
	for _, shift := range v.shifts {
		part := intersect(shift.Interval, day)
		if part.From >= part.To {
			continue
		}

		name := "everybody"
		if shift.Staff != "" {
			name = v.names(shift.Staff)
		}
		who[part] = append(who[part], name)
	}

	spans := slices.SortedFunc(maps.Keys(who), func(a, b desk.Interval) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})

	out := make([]string, len(spans))
	for i, span := range spans {
		names := who[span]
		slices.Sort(names)
		out[i] = formatInterval(span, day, zone) + " " + strings.Join(slices.Compact(names), ", ")
	}
	return out
}

// gaps returns the opening hours within day that have no cover.
func (v *previewData) gaps(day desk.Interval) []desk.Interval {
	var out []desk.Interval
	for _, open := range v.open {
		left := intersect(open, day)
		for _, covered := range v.cover {
			if covered.To <= left.From || covered.From >= left.To {
				continue
			}
			if covered.From > left.From {
				out = append(out, desk.Interval{From: left.From, To: covered.From})
			}
			left.From = covered.To
		}

		if left.From < left.To {
			out = append(out, left)
		}
	}

	return out
}

func intersect(i, day desk.Interval) desk.Interval {
	return desk.Interval{From: max(i.From, day.From), To: min(i.To, day.To)}
}

// formatInterval formats i as local times in zone. The end of day is written as 24:00.
func formatInterval(i, day desk.Interval, zone *time.Location) string {
	end := i.To.Std().In(zone).Format("15:04")
	if i.To == day.To {
		end = "24:00"
	}
	return strings.TrimPrefix(i.From.Std().In(zone).Format("15:04"), "0") + "-" + strings.TrimPrefix(end, "0")
}
