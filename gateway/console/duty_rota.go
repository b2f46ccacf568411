// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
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
	start := stafftext.FormatTime(s.depts[calendar.Department], at, s.now)
	return []string{fmt.Sprintf("next: %s, %s", wording.List(slices.Compact(names)), start)}
}

// NextShift returns an account's current or next shift, and a description such as
// "13:00–18:00 · Reference · Reading room". Both are zero if the account is on no rota.
func NextShift(r desk.Reader, account string, now desk.Time) (desk.Interval, string) {
	for _, x := range stafftext.ShiftsOf(r, account, now) {
		if x.Grace {
			continue
		}

		parts := []string{x.Hours(now), stafftext.DepartmentName(x.Department, x.Department.ID)}
		if x.Location != "" {
			parts = append(parts, x.Location)
		}
		return x.Interval, strings.Join(parts, " · ")
	}
	return desk.Interval{}, ""
}

// OwnShifts describes up to limit of an account's upcoming shifts in one sentence. It returns "" if
// there are none.
func OwnShifts(r desk.Reader, me string, now desk.Time, limit int) string {
	shifts := slices.DeleteFunc(stafftext.ShiftsOf(r, me, now), func(x stafftext.OwnShift) bool { return x.Grace })
	shifts = shifts[:min(len(shifts), limit)]
	if len(shifts) == 0 {
		return ""
	}

	common := shifts[0].Department
	counts := map[*desk.Department]int{}
	for _, x := range shifts {
		counts[x.Department]++
		if counts[x.Department] > counts[common] {
			common = x.Department
		}
	}

	out := mapSlice(shifts, func(x stafftext.OwnShift) string {
		text := x.Hours(now)
		if x.Department != common {
			text += " " + stafftext.DepartmentName(x.Department, x.Department.ID)
		}
		if x.Location != "" {
			text += " (" + x.Location + ")"
		}
		return text
	})

	heading := "Your shifts"
	if label := stafftext.DepartmentLabel(r, me, common.ID); label != "" {
		heading += " in " + label
	}
	return heading + ": " + strings.Join(out, ", ") + "."
}
