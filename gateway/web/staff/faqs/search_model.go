// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"net/http"

	"refdesk/gateway/web/staff/session"
)

// SearchModelPage handles GET /search-model.
func (p *Pages) SearchModelPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	status, err := p.deps.Cluster.Nodes(r.Context())
	if err != nil {
		return err
	}
	return p.Render(w, r, who, "search_model", session.Page{Title: "Search model", Section: "/faqs", Data: status.Nodes})
}
