// SPDX-License-Identifier: Apache-2.0

package people

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// SetPersonQueues handles POST /people/{account}/queues, with which an admin does the same for a colleague.
func (p *Pages) SetPersonQueues(w http.ResponseWriter, r *http.Request, who *session.Identity, member *desk.Staff) error {
	err := p.FormManager(r, who).SetQueueSubscriptions(r.Context(), member.Account, r.PostForm["department"])
	if err != nil {
		return p.NothingChanged(w, r, "/people/"+member.Account, err)
	}
	return p.RedirectWithSuccess(w, r, "/people/"+member.Account, "Email notifications saved for "+member.Name+".")
}
