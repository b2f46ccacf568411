// SPDX-License-Identifier: Apache-2.0

package system

import (
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// skippedMail is the warning about an account's skipped emails.
type skippedMail struct {
	Account, Name, Text string
	Revision            int64
	CanImport           bool
}

// skippedMailOf returns a warning for each account that has skipped emails.
func skippedMailOf(rd desk.Reader, accounts ...*desk.MailAccount) []skippedMail {
	var warnings []skippedMail
	for _, a := range accounts {
		if state := rd.MailboxState(a.ID, a.Address); state.Skipped() > 0 {
			warnings = append(warnings, skippedMail{
				Account:   a.ID,
				Name:      mailAccountTitle(a),
				Text:      wording.SkippedMail(state),
				Revision:  int64(state.Revision),
				CanImport: state.Importable() > 0 && !state.Importing,
			})
		}
	}

	return warnings
}

// DecideSkippedMail handles POST /mail-accounts/{id}/skipped.
func (p *Pages) DecideSkippedMail(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	revision, err := strconv.ParseInt(r.PostFormValue("revision"), 10, 64)
	if err != nil {
		return &desk.Error{Code: desk.Invalid, Field: desk.FieldRevision}
	}

	action := desk.SkippedMailAction(r.PostFormValue("decision"))
	id := r.PathValue("id")
	err = p.FormManager(r, who).DecideSkippedMail(r.Context(), p.deps.Accounts, id, action, desk.Time(revision))
	return p.Finish(w, r, mailAccountsPath, wording.SkippedMailDecided(action), err)
}
