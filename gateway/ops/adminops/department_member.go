// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
)

// AddMember adds a staff member to a department, and keeps their others. warning says if campus groups will
// undo the change. Repeating the call changes nothing.
func (m Manager) AddMember(ctx context.Context, department, account string) (p *desk.Staff, warning string, err error) {
	return m.withoutKey().ChangeStaff(ctx, account, func(x *Person) {
		x.Departments = slices.Concat(x.Departments, []string{department})
	})
}

// SetQueueSubscription chooses whether an account is emailed about one department's unassigned tickets, and
// keeps its other departments. Repeating the call changes nothing.
func (m Manager) SetQueueSubscription(ctx context.Context, account, department string, subscribe bool) error {
	choices, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) []desk.QueueChoice { return r.QueueChoices(account) })
	if err != nil {
		return err
	}

	var departments []string
	for _, c := range choices {
		if c.Subscribed && c.ID != department {
			departments = append(departments, c.ID)
		}
	}
	if subscribe {
		departments = append(departments, department)
	}
	return m.withoutKey().SetQueueSubscriptions(ctx, account, departments)
}
