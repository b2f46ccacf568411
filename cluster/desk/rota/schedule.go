// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"slices"

	"refdesk/cluster/desk"
)

// DaySchedule holds a department's opening hours on one day, and where they come from.
type DaySchedule struct {
	Hours   []Hours       // empty means closed
	Special *SpecialHours // the holiday or special day that sets Hours, or nil
	Period  *desk.Period  // the period that applies, even if Special overrides it, or nil

	// Week has the weekly hours that apply: those of Period, or else the regular ones.
	Week []desk.OpeningSpan

	// NormallyClosed means that only Special opens the day.
	NormallyClosed bool
}

// ScheduleOn returns a department's hours on a day. A special day overrides a period, which overrides the
// regular hours. The last matching special day wins. Hours after midnight follow the day on which they begin.
//
// Periods need regular hours, so that removing those closes the chat. See WorkingHours.
func ScheduleOn(d desk.Department, special []SpecialHours, day desk.Day) DaySchedule {
	x := DaySchedule{Week: d.Hours}
	if p := d.PeriodOn(day); p != nil && len(d.Hours) > 0 {
		x.Period = p
		x.Week = p.Hours
	}

	x.Hours = WeekdayHours(x.Week, day.Weekday())
	if x.Special = specialOn(special, day); x.Special != nil {
		x.NormallyClosed = len(x.Hours) == 0 && len(x.Special.Hours) > 0
		x.Hours = x.Special.Hours
	}

	for i, h := range x.Hours {
		if h.To > minutesPerDay && setsHoursFromMidnight(d, special, day+1) {
			x.Hours[i].To = minutesPerDay
		}
	}
	return x
}

const minutesPerDay = 24 * 60

// specialOn returns the special day that applies on day, or nil.
func specialOn(special []SpecialHours, day desk.Day) *SpecialHours {
	date := DateOf(day)
	for i := range slices.Backward(special) {
		if special[i].On(date) {
			return &special[i]
		}
	}
	return nil
}

// setsHoursFromMidnight reports whether a special day also overrides the end of the previous night. It does
// if its own hours begin at midnight, or if it replaces 24 hours.
func setsHoursFromMidnight(d desk.Department, special []SpecialHours, day desk.Day) bool {
	s := specialOn(special, day)
	if s == nil {
		return false
	}

	fromMidnight := slices.ContainsFunc(s.Hours, func(h Hours) bool { return h.From == 0 })
	return fromMidnight || slices.Contains(ScheduleOn(d, nil, day).Hours, Hours{To: minutesPerDay})
}

// WeekdayHours returns the weekly hours that begin on one weekday, where 0 is Sunday. It joins the hours that
// are stored in two parts because they cross midnight, so To can exceed 24:00.
func WeekdayHours(week []desk.OpeningSpan, weekday uint8) (out []Hours) {
	for _, o := range week {
		isNightEnd := o.From == 0 && slices.ContainsFunc(week, func(evening desk.OpeningSpan) bool { return continues(evening, o) })
		if o.Weekday != weekday || isNightEnd {
			continue
		}

		h := Hours{o.From, o.To}
		if i := slices.IndexFunc(week, func(night desk.OpeningSpan) bool { return continues(o, night) }); i >= 0 {
			h.To += week[i].To
		}
		out = append(out, h)
	}
	return out
}

// continues reports whether two openings form one range of at most 24 hours that crosses midnight.
func continues(evening, night desk.OpeningSpan) bool {
	return evening.To == minutesPerDay && night.From == 0 && night.Weekday == (evening.Weekday+1)%7 && night.To <= evening.From
}
