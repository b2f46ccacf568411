// SPDX-License-Identifier: Apache-2.0

package account

import (
	"net/http"

	"refdesk/gateway/web/staff/session"
)

// SetQueues handles POST /devices/queues, which chooses the departments that the user is emailed about.
func (p *Pages) SetQueues(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.FormManager(r, who).SetQueueSubscriptions(r.Context(), who.Account, r.PostForm["department"])
	if err != nil {
		return p.showDevices(w, r, who, devicesData{Form: "queues"}, err)
	}
	return p.RedirectWithSuccess(w, r, "/devices", "Email notifications saved.")
}
