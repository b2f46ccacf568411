// SPDX-License-Identifier: Apache-2.0

package console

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

func showRota(cc *commandContext, _ invocation) Response {
	s := cc.snapshot()
	var out []string
	cc.view(func(r desk.Reader) (err error) {
		states := map[string]desk.DutyState{}
		for _, p := range s.staff {
			states[p.Account], _, err = r.Duty(p.Account, cc.now)
			if err != nil {
				return err
			}
		}

		for _, v := range s.activeDepartments() {
			calendar, err := r.Calendar(v.ID)
			if err != nil {
				return err
			}

			parts := append(s.rotaParts(v, states), s.nextShiftParts(calendar)...)
			if len(parts) == 0 {
				parts = []string{"nobody online"}
			}
			out = append(out, s.departmentRow(v.ID, parts))
		}

		if own := OwnShifts(r, s.me, cc.now, 5); own != "" {
			out = append(out, own)
		}
		return nil
	})

	if len(out) == 0 {
		return cc.answerf("There are no departments yet.")
	}
	return cc.answerf("%s", strings.Join(out, "\n"))
}

// rotaParts lists a department's staff by duty state, and says if its chat is closed.
func (s *snapshot) rotaParts(v desk.DepartmentView, states map[string]desk.DutyState) (parts []string) {
	for _, group := range []struct {
		state desk.DutyState
		word  string
	}{
		{desk.DutyOn, "online"},
		{desk.DutyAway, "away"},
		{desk.DutyOff, "offline"},
		{desk.DutyOffShift, "not on the rota"},
	} {
		var names []string
		for _, p := range s.staff {
			if slices.Contains(p.Departments, v.ID) && states[p.Account] == group.state {
				names = append(names, s.nameOrYou(p.Account))
			}
		}

		if len(names) > 0 {
			parts = append(parts, wording.List(names)+" "+group.word)
		}
	}

	if v.State == desk.StateClosed && v.NextOpen > s.now {
		parts = append(parts, "opens in "+wording.Duration(v.NextOpen.Sub(s.now)))
	} else if v.ShownState() == desk.StateClosed {
		parts = append(parts, "chat closed")
	}
	return parts
}

// nextShiftParts names the staff on a department's next shift, if there is one.
func (s *snapshot) nextShiftParts(calendar *desk.Calendar) []string {
	at := desk.Time(0)
	var names []string
	for _, interval := range calendar.Shifts {
		if interval.Staff == "" || interval.From <= s.now || (at != 0 && interval.From > at) {
			continue
		}
		if interval.From < at || at == 0 {
			at = interval.From
			names = nil
		}
		names = append(names, s.nameOrYou(interval.Staff))
	}

	if at == 0 {
		return nil
	}

	slices.Sort(names)
	start := formatTime(s.depts[calendar.Department], at, s.now)
	return []string{fmt.Sprintf("next: %s, %s", wording.List(slices.Compact(names)), start)}
}

// ownShift is a continuous period in which a staff member is on a department's rota.
type ownShift struct {
	department *desk.Department
	location   string
	grace      bool // not a real shift, but the grace period after the department's first rota was set
	desk.Interval
}

func (x ownShift) hours(now desk.Time) string {
	return formatTime(x.department, x.From, now) + "–" + formatEndTime(x.department, x.To, x.From)
}

// NextShift returns an account's current or next shift, and a description such as
// "13:00–18:00 · Reference · Reading room". Both are zero if the account is on no rota.
func NextShift(r desk.Reader, account string, now desk.Time) (desk.Interval, string) {
	for _, x := range shiftsOf(r, account, now) {
		if x.grace {
			continue
		}

		parts := []string{x.hours(now), departmentName(x.department, x.department.ID)}
		if x.location != "" {
			parts = append(parts, x.location)
		}
		return x.Interval, strings.Join(parts, " · ")
	}
	return desk.Interval{}, ""
}

// shiftsOf returns an account's current and future shifts, merging adjacent ones.
func shiftsOf(r desk.Reader, me string, now desk.Time) []ownShift {
	p, err := r.StaffMember(me)
	if err != nil {
		return nil
	}

	var out []ownShift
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

			shift := ownShift{
				department: d,
				location:   shiftLocation(d, all, interval),
				grace:      interval.Interval == grace.Interval && slices.Contains(grace.Staff, me),
				Interval:   interval.Interval,
			}

			if len(out) > 0 {
				prev := &out[len(out)-1]
				sameKind := prev.department == d && prev.location == shift.location && prev.grace == shift.grace
				if sameKind && prev.To >= shift.From {
					prev.To = max(prev.To, shift.To)
					continue
				}
			}
			out = append(out, shift)
		}
	}

	slices.SortStableFunc(out, func(a, b ownShift) int { return cmp.Compare(a.From, b.From) })
	return out
}

// shiftLocation returns where a shift is worked, or "" if that isn't set.
func shiftLocation(d *desk.Department, all *desk.Rota, interval desk.ShiftInterval) string {
	at := localTime(d, interval.From)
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
	all := slices.DeleteFunc(shiftsOf(r, me, now), func(x ownShift) bool { return x.From > now })
	for _, x := range all {
		until[x.department.ID] = max(until[x.department.ID], x.To)
	}

	for _, x := range all {
		if to := until[x.department.ID]; to != 0 {
			label := departmentLabel(r, me, x.department.ID)
			out = append(out, strings.TrimSpace(label+" until "+formatEndTime(x.department, to, now)))
			named = named || label != ""
			until[x.department.ID] = 0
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

// OwnShifts describes up to limit of an account's upcoming shifts in one sentence. It returns "" if
// there are none.
func OwnShifts(r desk.Reader, me string, now desk.Time, limit int) string {
	shifts := slices.DeleteFunc(shiftsOf(r, me, now), func(x ownShift) bool { return x.grace })
	shifts = shifts[:min(len(shifts), limit)]
	if len(shifts) == 0 {
		return ""
	}

	common := shifts[0].department
	counts := map[*desk.Department]int{}
	for _, x := range shifts {
		counts[x.department]++
		if counts[x.department] > counts[common] {
			common = x.department
		}
	}

	out := mapSlice(shifts, func(x ownShift) string {
		text := x.hours(now)
		if x.department != common {
			text += " " + departmentName(x.department, x.department.ID)
		}
		if x.location != "" {
			text += " (" + x.location + ")"
		}
		return text
	})

	heading := "Your shifts"
	if label := departmentLabel(r, me, common.ID); label != "" {
		heading += " in " + label
	}
	return heading + ": " + strings.Join(out, ", ") + "."
}

// localTime converts a time to a department's time zone.
func localTime(d *desk.Department, at desk.Time) time.Time { return at.Std().In(rota.Zone(d)) }

// formatEndTime is like formatTime, but shows midnight as 24:00 of the previous day.
func formatEndTime(d *desk.Department, at, now desk.Time) string {
	if t := localTime(d, at); t.Hour() != 0 || t.Minute() != 0 {
		return formatTime(d, at, now)
	}
	return strings.Replace(formatTime(d, at.Add(-time.Minute), now), "23:59", "24:00", 1)
}

// formatTime formats a time in a department's time zone: "17:00" today, "Fri 09:00" within the week,
// "24 Dec 09:00" later.
func formatTime(d *desk.Department, at, now desk.Time) string {
	t := localTime(d, at)
	switch days := int(desk.DayOf(t)) - int(desk.DayOf(localTime(d, now))); {
	case days == 0:
		return t.Format("15:04")
	case days > 0 && days < 7:
		return t.Format("Mon 15:04")
	}
	return t.Format("2 Jan 15:04")
}
