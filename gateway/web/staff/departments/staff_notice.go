// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
)

// staffNoticeForm is the template data for a department's notice for staff.
type staffNoticeForm struct {
	End       string // Department.StaffNoticeUntil, in the department's zone
	NoReaders bool   // no member can open the Chats page
}

func (data *departmentData) readStaffNotice(rd desk.Reader) {
	readers, more := rd.EnabledStaffOf(data.ID, desk.RoleTrainee, 1)
	data.NoticeForm.NoReaders = len(readers) == 0 && !more
}

// parseStaffNotice reads the notice for staff. The department's time zone must have been read already.
func parseStaffNotice(r *http.Request, data *departmentData) error {
	data.StaffNotice = form.Text(r.PostFormValue(desk.FieldStaffNotice))
	data.NoticeForm.End = form.Field(r, desk.FieldStaffNoticeUntil)
	return adminops.SetStaffNoticeEnd(data.Department, data.NoticeForm.End)
}
