// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// listDepartments takes the department of each entry of a list. If they are all the same, it returns the
// end of the list's heading, such as " in Reference". Otherwise it returns each entry's label.
func (cc *commandContext) listDepartments(ids []string) (in string, labels []string) {
	labels = make([]string, len(ids))
	cc.view(func(r desk.Reader) error {
		for i, id := range ids {
			labels[i] = stafftext.DepartmentLabel(r, cc.me(), id)
		}
		return nil
	})

	mixed := slices.ContainsFunc(ids, func(id string) bool { return id != ids[0] })
	if mixed || len(ids) == 0 || labels[0] == "" {
		return "", labels
	}
	return " in " + labels[0], make([]string, len(ids))
}
