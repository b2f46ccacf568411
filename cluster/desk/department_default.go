// SPDX-License-Identifier: Apache-2.0

package desk

// The default department is used for patrons who choose none, and for staff added without one.

// ensureOneDefault makes sure that there is one default department when d is created or changed: a
// department that is the only one is always the default, and a new default replaces the previous
// one.
func (s *state) ensureOneDefault(d *Department) {
	alone := true
	for _, other := range find[Department](s, Range{}) {
		if other.ID == d.ID {
			continue
		}

		alone = false
		if d.Default && other.Default {
			other.Default = false
			put(s, other)
			s.emitDepartment(other)
		}
	}

	d.Default = d.Default || alone
}

func (s *state) emitDepartment(d *Department) Result {
	return s.emit(Event{
		Kind:       DepartmentChanged,
		Department: d.ID,
		Audience:   Audience{Departments: d.AnsweringDepartments()},
	})
}

// defaultDepartment returns a list with the default department, empty if there is none.
func (s *state) defaultDepartment() []string {
	for _, d := range find[Department](s, Range{}) {
		if d.Default {
			return []string{d.ID}
		}
	}
	return nil
}
