// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// Briefing returns what an account should know on going online, as one text per message: that it is out of
// office, and its departments' notices for staff. It returns nil unless the account is online. Staff whose
// departments have no chat may never be, so they get it in any state.
func (c *Console) Briefing(r desk.Reader, me string, now desk.Time) (texts []string) {
	p, err := r.StaffMember(me)
	if err != nil {
		return nil
	}

	withChat, _ := stafftext.ChatDepartments(r, p)
	if state, _, err := r.Duty(me, now); err != nil || (state != desk.DutyOn && len(withChat) > 0) {
		return nil
	}

	if until := r.OutOfOffice(me, now).Until; until != 0 {
		date := until.Std().In(rota.DefaultZone(r)).Format("Monday 2 January")
		texts = append(texts, "You are out of office until "+date+". Your tickets are reassigned when patrons reply. "+
			"You can change this on the Out of office page"+c.pageLink("/away"))
	}

	for _, d := range r.DepartmentsWithStaffNotice(me) {
		texts = append(texts, "Notice for staff of "+wording.OneLine(d.Name)+": "+d.StaffNotice)
	}
	return texts
}
