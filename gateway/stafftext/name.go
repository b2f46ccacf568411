// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// SoleDepartment returns the ID of the one department that goes without saying for an account, or "" if it
// has several. An account that belongs to none has the desk's departments.
func SoleDepartment(r desk.Reader, account string) string {
	p, err := r.StaffMember(account)
	if err != nil {
		return ""
	}

	ids := slices.DeleteFunc(slices.Clone(p.Departments), func(id string) bool {
		d, err := r.Department(id)
		return err != nil || d.Archived
	})
	if len(ids) == 0 {
		for _, v := range r.Departments(0) {
			if !v.Archived {
				ids = append(ids, v.ID)
			}
		}
	}

	if len(ids) != 1 {
		return ""
	}
	return ids[0]
}

// DepartmentLabel returns the name of a department for a message to an account, or "" if it is that
// account's only one.
func DepartmentLabel(r desk.Reader, account, id string) string {
	if id == SoleDepartment(r, account) {
		return ""
	}

	d, _ := r.Department(id) // a hidden one is named by its ID
	return wording.Inline(DepartmentName(d, id), 40)
}

// PublicNames returns a function that looks up an account's public name, falling back to the account
// name.
func PublicNames(r desk.Reader) func(account string) string {
	return func(account string) string {
		return cmp.Or(wording.OneLine(r.PublicName(account)), account)
	}
}
