// SPDX-License-Identifier: Apache-2.0

package desk

// The values of [Error.Field] for a department's notice for staff.
const (
	FieldStaffNotice      = "staff_notice"
	FieldStaffNoticeUntil = "staff_notice_until"
)

// settleStaffNotice validates d.StaffNotice, which needs an end in the future. The stored end can be in
// the past until its timer fires, and an erasure can lengthen the text, so an unchanged notice is always
// accepted.
func (s *state) settleStaffNotice(d *Department) error {
	if d.StaffNotice == "" {
		d.StaffNoticeUntil = 0
		return nil
	}

	was := get[Department](s, d.key())
	if was != nil && was.StaffNotice == d.StaffNotice && was.StaffNoticeUntil == d.StaffNoticeUntil {
		return nil
	}

	if !validNotice(d.StaffNotice) {
		return refuseField(Invalid, FieldStaffNotice)
	}
	if d.StaffNoticeUntil <= s.now {
		return refuseField(Invalid, FieldStaffNoticeUntil)
	}
	return nil
}

// scheduleStaffNoticeEnd sets the timer that deletes a department's notice for staff, or stops it if at
// is 0.
func (s *state) scheduleStaffNoticeEnd(department string, at Time) {
	putOrRemove(s, &Timer{Kind: TimerStaffNoticeEnd, Name: department, At: at}, at != 0)
}

// staffNoticeEndDue deletes a notice for staff whose end has come.
func (s *state) staffNoticeEndDue(department string) Result {
	d := get[Department](s, departmentKey(department))
	if d == nil {
		return Result{}
	}

	d.StaffNotice = ""
	d.StaffNoticeUntil = 0
	put(s, d)
	return s.emitDepartment(d)
}

// DepartmentsWithStaffNotice returns the active departments of an account that have a notice for staff.
func (r Reader) DepartmentsWithStaffNotice(account string) (out []*Department) {
	p := load[Staff](r.src, staffKey(account))
	if !r.requireAccount(account) || p == nil {
		return nil
	}

	for _, id := range p.Departments {
		if d := load[Department](r.src, departmentKey(id)); d != nil && !d.Archived && d.StaffNotice != "" {
			out = append(out, d)
		}
	}
	return out
}
