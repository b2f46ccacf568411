// SPDX-License-Identifier: Apache-2.0

package desk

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
