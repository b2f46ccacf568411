// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// ArchiveDepartment handles POST /departments/{id}/archive.
func (p *Pages) ArchiveDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	message, err := p.FormManager(r, who).ArchiveDepartment(r.Context(), d.ID)
	return p.Finish(w, r, "/departments", message, err)
}

// UnarchiveDepartment handles POST /departments/{id}/unarchive.
func (p *Pages) UnarchiveDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	message, err := p.FormManager(r, who).UnarchiveDepartment(r.Context(), d.ID)
	return p.Finish(w, r, "/departments", message, err)
}

// DeleteDepartment handles POST /departments/{id}/delete.
func (p *Pages) DeleteDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	message, err := p.FormManager(r, who).DeleteDepartment(r.Context(), d.ID)
	return p.Finish(w, r, "/departments", message, err)
}
