// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// AbsenceNotice returns a sentence saying that a new assignee is out of office or offline. It returns ""
// if they are present, are the actor, or cannot be read.
func (o Ops) AbsenceNotice(ctx context.Context, account string, now desk.Time) string {
	if account == "" || account == o.Actor.ID {
		return ""
	}

	notice, _ := desk.Get(ctx, o.Store, o.Actor, func(rd desk.Reader) string { // the assignment has succeeded either way
		p, err := rd.StaffMember(account)
		if err != nil {
			return ""
		}

		name := wording.OneLine(p.Name)
		if until := rd.Absence(account, now).Until; until != 0 {
			return name + " is out of office until " + until.Std().In(rota.DefaultZone(rd)).Format("Monday 2 January") + "."
		}
		if status, err := rd.StaffStatus(account, now); err == nil && status.Reach == desk.Unavailable {
			return name + " is offline."
		}
		return ""
	})
	return notice
}
