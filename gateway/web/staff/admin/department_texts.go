// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
)

// parseTexts reads what a department tells its patrons. Fields that the form lacks, as in an earlier
// release, stay unchanged. The department's time zone must have been read already.
func parseTexts(r *http.Request, data *departmentData) error {
	dept := data.Department
	for _, t := range dept.Texts() {
		if r.PostForm.Has(t.Field) {
			*t.Text = form.Text(r.PostFormValue(t.Field))
		}
	}
	if r.PostForm.Has("day_names_shown") {
		dept.ShowsDayNames = r.PostFormValue("day_names") != ""
	}

	if !r.PostForm.Has(desk.FieldOutageUntil) {
		return nil
	}
	data.OutageEnd = form.Field(r, desk.FieldOutageUntil)
	return manage.SetOutageEnd(dept, data.OutageEnd)
}
