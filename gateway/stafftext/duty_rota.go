// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// OwnShift is a continuous period in which a staff member is on a department's rota.
type OwnShift struct {
	Department *desk.Department
	Location   string
	Grace      bool // not a real shift, but the grace period after the department's first rota was set
	desk.Interval
}

func (x OwnShift) Hours(now desk.Time) string {
	return FormatTime(x.Department, x.From, now) + "–" + formatEndTime(x.Department, x.To, x.From)
}

// ShiftsOf returns an account's current and future shifts, merging adjacent ones.
func ShiftsOf(r desk.Reader, me string, now desk.Time) []OwnShift {
	p, err := r.StaffMember(me)
	if err != nil {
		return nil
	}

	var out []OwnShift
	for _, id := range p.Departments {
		d, err := r.Department(id)
		calendar, err2 := r.Calendar(id)
		all, err3 := r.Rota(id)
		grace, err4 := r.RotaGrace(id, now)
		if err != nil || err2 != nil || err3 != nil || err4 != nil {
			continue
		}

		for _, interval := range calendar.Shifts {
			if interval.Staff != me || interval.To <= now {
				continue
			}

			shift := OwnShift{
				Department: d,
				Location:   shiftLocation(d, all, interval),
				Grace:      interval.Interval == grace.Interval && slices.Contains(grace.Staff, me),
				Interval:   interval.Interval,
			}

			if len(out) > 0 {
				prev := &out[len(out)-1]
				sameKind := prev.Department == d && prev.Location == shift.Location && prev.Grace == shift.Grace
				if sameKind && prev.To >= shift.From {
					prev.To = max(prev.To, shift.To)
					continue
				}
			}
			out = append(out, shift)
		}
	}

	slices.SortStableFunc(out, func(a, b OwnShift) int { return cmp.Compare(a.From, b.From) })
	return out
}

// shiftLocation returns where a shift is worked, or "" if that isn't set.
func shiftLocation(d *desk.Department, all *desk.Rota, interval desk.ShiftInterval) string {
	at := LocalTime(d, interval.From)
	for i := range all.Shifts {
		x := &all.Shifts[i]
		if x.Staff == interval.Staff && int(x.From) == at.Hour()*60+at.Minute() && x.On(desk.DayOf(at)) {
			return wording.OneLine(x.Location)
		}
	}
	return ""
}

// currentShiftsText describes an account's current shifts, as in " for Reference until 17:00". It
// returns "" if there are none.
func currentShiftsText(r desk.Reader, me string, now desk.Time) string {
	var out []string
	named := false
	until := map[string]desk.Time{}
	all := slices.DeleteFunc(ShiftsOf(r, me, now), func(x OwnShift) bool { return x.From > now })
	for _, x := range all {
		until[x.Department.ID] = max(until[x.Department.ID], x.To)
	}

	for _, x := range all {
		if to := until[x.Department.ID]; to != 0 {
			label := DepartmentLabel(r, me, x.Department.ID)
			out = append(out, strings.TrimSpace(label+" until "+formatEndTime(x.Department, to, now)))
			named = named || label != ""
			until[x.Department.ID] = 0
		}
	}

	switch {
	case len(out) == 0:
		return ""
	case !named:
		return " " + wording.List(out)
	}
	return " for " + wording.List(out)
}

// LocalTime converts a time to a department's time zone.
func LocalTime(d *desk.Department, at desk.Time) time.Time { return at.Std().In(rota.Zone(d)) }

// formatEndTime is like FormatTime, but shows midnight as 24:00 of the previous day.
func formatEndTime(d *desk.Department, at, now desk.Time) string {
	if t := LocalTime(d, at); t.Hour() != 0 || t.Minute() != 0 {
		return FormatTime(d, at, now)
	}
	return strings.Replace(FormatTime(d, at.Add(-time.Minute), now), "23:59", "24:00", 1)
}

// FormatTime formats a time in a department's time zone: "17:00" today, "Fri 09:00" within the week,
// "24 Dec 09:00" later.
func FormatTime(d *desk.Department, at, now desk.Time) string {
	t := LocalTime(d, at)
	switch days := int(desk.DayOf(t)) - int(desk.DayOf(LocalTime(d, now))); {
	case days == 0:
		return t.Format("15:04")
	case days > 0 && days < 7:
		return t.Format("Mon 15:04")
	}
	return t.Format("2 Jan 15:04")
}

// DepartmentShift is a dated shift and its department.
type DepartmentShift struct {
	desk.DatedShift
	Department *desk.Department
}

func (t DepartmentShift) Key() string { return t.Department.ID + "/" + rota.ShiftKey(t.DatedShift) }

// Text formats the shift as in "Mon 14 Sep 09:00–13:00 (Reference)". department may be empty.
func (t DepartmentShift) Text(department string) string {
	hours := LocalTime(t.Department, t.Interval.From).Format("Mon 2 Jan 15:04") + "–" +
		strings.Replace(LocalTime(t.Department, t.Interval.To).Format("15:04"), "00:00", "24:00", 1)
	if department == "" {
		return hours
	}
	return hours + " (" + department + ")"
}

func FormatShiftOffer(d *desk.Department, deptLabel, name string, o *desk.ShiftOffer) string {
	if d == nil {
		d = &desk.Department{ID: o.Department}
	}
	if o.Want.Staff != "" {
		return fmt.Sprintf("%s has asked you to swap shifts: you would have %s, and %s %s.",
			name, DepartmentShift{o.Give, d}.Text(deptLabel), name, DepartmentShift{o.Want, d}.Text(deptLabel))
	}
	return fmt.Sprintf("%s has asked you to take a shift: %s.", name, DepartmentShift{o.Give, d}.Text(deptLabel))
}

// shiftOfferedText renders ShiftOffered for the offer's recipient.
func shiftOfferedText(v eventView) string {
	if v.e.To != v.me {
		return ""
	}

	for _, o := range v.r.ShiftOffers(v.e.At) {
		if o.To == v.me && o.Give.Staff == v.e.Staff && o.Give.Interval.From == desk.Time(v.e.Ref) {
			d, _ := v.r.Department(o.Department)
			return FormatShiftOffer(d, DepartmentLabel(v.r, v.me, o.Department), v.expand("$staff"), o) +
				v.hint("\nAccept: !swap yes\nDecline: !swap no")
		}
	}
	return ""
}
