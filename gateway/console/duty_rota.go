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

func showRota(cc *commandContext, _ invocation) Answer {
	s := cc.snapshot()
	var out []string
	cc.view(func(r desk.Reader) (err error) {
		states := map[string]desk.DutyState{}
		for _, p := range s.staff {
			if states[p.Account], _, err = r.Duty(p.Account, cc.now); err != nil {
				return err
			}
		}
		for _, v := range s.views {
			calendar, err := r.Calendar(v.ID)
			if err != nil {
				return err
			}
			out = append(out, s.rotaLine(v, states)+s.nextOn(calendar))
		}
		if own := OwnShifts(r, s.me, cc.now, 5); own != "" {
			out = append(out, own)
		}
		return nil
	})
	if len(out) == 0 {
		return cc.tell("There are no departments yet.")
	}
	return cc.tell("%s", strings.Join(out, "\n"))
}

func (s *snapshot) rotaLine(v desk.DepartmentView, states map[string]desk.DutyState) string {
	line := s.department(v.ID)
	for _, group := range []struct {
		state desk.DutyState
		word  string
	}{{desk.DutyOn, "on"}, {desk.DutyAway, "away"}, {desk.DutyOff, "off"}, {desk.DutyOffShift, "not on the rota"}} {
		var names []string
		for _, p := range s.staff {
			if slices.Contains(p.Departments, v.ID) && states[p.Account] == group.state {
				names = append(names, s.name(p.Account))
			}
		}
		if len(names) > 0 {
			line += fmt.Sprintf(" – %s: %s", group.word, wording.List(names))
		}
	}
	if v.State == desk.StateClosed && v.NextOpen > s.now {
		line += " – opens in " + wording.Duration(v.NextOpen.Sub(s.now))
	} else if v.State == desk.StateClosed {
		line += " – closed for patrons"
	}
	return line
}

// nextOn says who is on duty next in a department with a rota.
func (s *snapshot) nextOn(calendar *desk.Calendar) string {
	at := desk.Time(0)
	var names []string
	for _, interval := range calendar.Shifts {
		if interval.Staff == "" || interval.From <= s.now || at != 0 && interval.From > at {
			continue
		}
		if interval.From < at || at == 0 {
			at, names = interval.From, nil
		}
		names = append(names, s.name(interval.Staff))
	}
	if at == 0 {
		return ""
	}
	slices.Sort(names)
	return fmt.Sprintf(" – next: %s, %s", wording.List(slices.Compact(names)), clockAt(s.depts[calendar.Department], at, s.now))
}

// ownShift is an uninterrupted time for which somebody is on a department's rota.
type ownShift struct {
	department *desk.Department
	place      string
	stays      bool // not a shift: they have stayed on since before the department's first rota
	desk.Interval
}

// shiftsOf lists when somebody is on the rotas of their departments from now on. Adjacent shifts are joined.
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
		stay, err4 := r.RotaGrace(id, now)
		if err != nil || err2 != nil || err3 != nil || err4 != nil {
			continue
		}
		for _, interval := range calendar.Shifts {
			if interval.Staff != me || interval.To <= now {
				continue
			}
			x := ownShift{d, placeOf(d, all, interval), interval.Interval == stay.Interval && slices.Contains(stay.Staff, me), interval.Interval}
			if last := len(out) - 1; last >= 0 && out[last].department == d && out[last].place == x.place && out[last].stays == x.stays && out[last].To >= x.From {
				out[last].To = max(out[last].To, x.To)
				continue
			}
			out = append(out, x)
		}
	}
	slices.SortStableFunc(out, func(a, b ownShift) int { return cmp.Compare(a.From, b.From) })
	return out
}

// placeOf returns where a shift is worked, or "" if that isn't set.
func placeOf(d *desk.Department, all *desk.Rota, interval desk.ShiftInterval) string {
	at := local(d, interval.From)
	for i := range all.Shifts {
		x := &all.Shifts[i]
		if x.Staff == interval.Staff && int(x.From) == at.Hour()*60+at.Minute() && x.On(desk.DayOf(at)) {
			return wording.OneLine(x.Place)
		}
	}
	return ""
}

// shiftsNow says for which departments somebody is on shift now, and until when: " for Reference until 17:00". It is "" if they
// are on duty without a rota.
func shiftsNow(r desk.Reader, me string, now desk.Time) string {
	var out []string
	until := map[string]desk.Time{}
	all := slices.DeleteFunc(shiftsOf(r, me, now), func(x ownShift) bool { return x.From > now })
	for _, x := range all {
		until[x.department.ID] = max(until[x.department.ID], x.To)
	}
	for _, x := range all {
		if to := until[x.department.ID]; to != 0 {
			out = append(out, departmentName(x.department, x.department.ID)+" until "+endAt(x.department, to, now))
			until[x.department.ID] = 0
		}
	}
	if len(out) == 0 {
		return ""
	}
	return " for " + wording.List(out)
}

// OwnShifts describes somebody's next shifts in one sentence, at most most of them. It returns "" if no rota has them.
func OwnShifts(r desk.Reader, me string, now desk.Time, most int) string {
	var out []string
	for _, x := range shiftsOf(r, me, now) {
		if x.stays {
			continue
		}
		text := fmt.Sprintf("%s–%s %s", clockAt(x.department, x.From, now), endAt(x.department, x.To, x.From), departmentName(x.department, x.department.ID))
		if x.place != "" {
			text += " (" + x.place + ")"
		}
		if out = append(out, text); len(out) == most {
			break
		}
	}
	if len(out) == 0 {
		return ""
	}
	return "Your shifts: " + strings.Join(out, ", ") + "."
}

// local converts a time to a department's time zone.
func local(d *desk.Department, at desk.Time) time.Time { return at.Std().In(rota.Zone(d)) }

// endAt is clockAt for the end of something: midnight belongs to the day before.
func endAt(d *desk.Department, at, now desk.Time) string {
	if t := local(d, at); t.Hour() != 0 || t.Minute() != 0 {
		return clockAt(d, at, now)
	}
	return strings.Replace(clockAt(d, at.Add(-time.Minute), now), "23:59", "24:00", 1)
}

// clockAt formats a time in a department's time zone: "17:00" today, "Fri 9:00" within the week, "24 Dec 9:00" later.
func clockAt(d *desk.Department, at, now desk.Time) string {
	t := local(d, at)
	switch days := int(desk.DayOf(t)) - int(desk.DayOf(local(d, now))); {
	case days == 0:
		return t.Format("15:04")
	case days > 0 && days < 7:
		return t.Format("Mon 15:04")
	}
	return t.Format("2 Jan 15:04")
}
