// SPDX-License-Identifier: Apache-2.0

package form

import (
	"slices"

	"refdesk/cluster/desk"
)

// DepartmentChoices returns departments as form options, with the given IDs selected.
func DepartmentChoices(departments []desk.DepartmentView, selected ...string) (out []Choice) {
	for _, d := range departments {
		out = append(out, NewChoice(d.ID, d.Name, slices.Contains(selected, d.ID)))
	}
	return out
}

// DefaultOrFirstDepartment returns the ID of the department that new chats go to, or "" if there is
// none.
func DefaultOrFirstDepartment(all []desk.DepartmentView) (id string) {
	for i, d := range all {
		if d.Default || i == 0 {
			id = d.ID
		}
	}
	return id
}

// DefaultDepartment returns the default department, or nil.
func DefaultDepartment(all []desk.DepartmentView) *desk.DepartmentView {
	for i := range all {
		if all[i].Default {
			return &all[i]
		}
	}
	return nil
}
