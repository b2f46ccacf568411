// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// soleDepartment returns the ID of the one department that goes without saying for an account, or "" if it
// has several. An account that belongs to none has the desk's departments.
func soleDepartment(r desk.Reader, account string) string {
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

// departmentLabel returns the name of a department for a message to an account, or "" if it is that
// account's only one.
func departmentLabel(r desk.Reader, account, id string) string {
	if id == soleDepartment(r, account) {
		return ""
	}

	d, _ := r.Department(id) // a hidden one is named by its ID
	return inline(departmentName(d, id), 40)
}

// listDepartments takes the department of each entry of a list. If they are all the same, it returns the
// end of the list's heading, such as " in Reference". Otherwise it returns each entry's label.
func (cc *commandContext) listDepartments(ids []string) (in string, labels []string) {
	labels = make([]string, len(ids))
	cc.view(func(r desk.Reader) error {
		for i, id := range ids {
			labels[i] = departmentLabel(r, cc.me(), id)
		}
		return nil
	})

	mixed := slices.ContainsFunc(ids, func(id string) bool { return id != ids[0] })
	if mixed || len(ids) == 0 || labels[0] == "" {
		return "", labels
	}
	return " in " + labels[0], make([]string, len(ids))
}

// joinFields joins the non-empty fields of a heading or an entry with commas.
func joinFields(fields ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(fields), func(f string) bool { return f == "" }), ", ")
}
