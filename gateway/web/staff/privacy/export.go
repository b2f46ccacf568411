// SPDX-License-Identifier: Apache-2.0

package privacy

import (
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// ExportPerson handles POST /erase/export, which sends the archive of a patron's data.
func (p *Pages) ExportPerson(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	address := form.Field(r, "export-email")
	if !desk.IsPersonAddress(address) {
		problem := form.Invalid("Enter an email address, or a whole phone number with its country code.", "export-email")
		return p.showErase(w, r, who, eraseForm{Export: address}, problem.Err())
	}

	p.RecordExport(r.Context(), who, "person")
	session.SetDownloadHeaders(w, "patron-data.zip", "application/zip")           // browsers keep the names of downloads
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(time.Hour)) // unsupported by test recorders
	if _, err := p.deps.Exporter.WritePerson(r.Context(), who.Actor, address, w); err != nil {
		p.AbortExport(r, who, "person", err)
	}
	return nil
}
