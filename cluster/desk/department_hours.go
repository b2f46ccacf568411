// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MaxSpecialHours is the size limit of SetSpecialHours.Text in bytes, enough for several hundred
// days.
const MaxSpecialHours = 16 << 10

// SetSpecialHours replaces the exceptions to a department's opening hours, one per line. Package
// rota defines the format and applies them to the calendar.
type SetSpecialHours struct{ Department, Text string }

func (x *SetSpecialHours) apply(s *state) (Result, error) {
	if err := s.authorize(ManageDepartment, AccessObject{Departments: []string{x.Department}}); err != nil {
		return Result{}, err
	}

	d := get[Department](s, departmentKey(x.Department))
	switch {
	case d == nil:
		return Result{}, refuseField(NotFound, FieldDepartment)
	case len(x.Text) > MaxSpecialHours || cleanText(x.Text) != x.Text:
		return Result{}, refuseField(Invalid, "special")
	}

	s.putSetting(SpecialHoursSetting+d.ID, x.Text)
	return s.emitDepartment(d), nil
}

// SpecialHours returns the text of a department's special days.
func (r Reader) SpecialHours(department string) string {
	return r.Setting(SpecialHoursSetting + department)
}

// ClosedReason says why a department is closed. The values appear in the output of the CLI.
type ClosedReason string

// The reasons for StateClosed.
const (
	ClosedArchived     ClosedReason = "archived"
	ClosedNoHours      ClosedReason = "no opening hours"
	ClosedOutsideHours ClosedReason = "outside opening hours"
	ClosedNoStaff      ClosedReason = "no staff assigned"
	ClosedStaffOffline ClosedReason = "no staff signed in"
)

// ClosedReason returns why a department is closed at now, or "" if it is not or has no chat.
func (r Reader) ClosedReason(d *Department, now Time) ClosedReason {
	staff := departmentStaffAt(r.src, d, loadTimeouts(r.src), now)
	hasStaff := func(id string) bool {
		return slices.ContainsFunc(membersOf(r.src, id), func(p *Staff) bool { return p.worksAs(RoleTrainee) })
	}

	switch {
	case staff.state() != StateClosed:
		return ""
	case d.Archived:
		return ClosedArchived
	case d.TicketsOnly:
		return ""
	case !staff.open && len(d.Hours) == 0:
		return ClosedNoHours
	case !staff.open:
		return ClosedOutsideHours
	case !slices.ContainsFunc(d.AnsweringDepartments(), hasStaff):
		return ClosedNoStaff
	}
	return ClosedStaffOffline
}
