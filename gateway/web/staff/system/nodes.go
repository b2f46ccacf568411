// SPDX-License-Identifier: Apache-2.0

package system

import (
	"net/http"

	"refdesk/gateway/web/staff/session"
)

// NodesPage handles GET /nodes.
func (p *Pages) NodesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	status, err := p.deps.Cluster.Nodes(r.Context())
	if err != nil {
		return err
	}
	return p.Render(w, r, who, "nodes", session.Page{Title: "Nodes", Section: "/nodes", Data: status})
}
