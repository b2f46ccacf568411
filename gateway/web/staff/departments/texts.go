// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
)

// parseTexts reads what a department tells its patrons. Its time zone must have been read already.
func parseTexts(r *http.Request, data *departmentData) error {
	dept := data.Department
	for _, t := range dept.Texts() {
		*t.Text = form.Text(r.PostFormValue(t.Field))
	}
	dept.ShowsDayNames = r.PostFormValue("day_names") != ""

	data.OutageEnd = form.Field(r, desk.FieldOutageUntil)
	return adminops.SetOutageEnd(dept, data.OutageEnd)
}
