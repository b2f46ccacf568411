// SPDX-License-Identifier: Apache-2.0

// Package imports serves the pages that upload, preview, commit and undo an import. Rotas are
// imported on the Rota page instead.
package imports

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the pages get from the node.
type Deps struct {
	Patrons       Patrons
	Files         desk.Blobs   // stages uploaded files
	PictureClient *http.Client // see importer.Importer.Web
}

// Pages holds the handlers of the import pages.
type Pages struct {
	*session.Service
	deps Deps
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{Service: s, deps: deps}
}
