// SPDX-License-Identifier: Apache-2.0

// Package rotas serves the Rota page: shifts, swaps, rota imports and calendar feeds.
package rotas

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// Pages holds the handlers of the Rota page.
type Pages struct {
	*session.Service
	files desk.Blobs // stages uploaded files
}

// New creates the pages.
func New(s *session.Service, files desk.Blobs) *Pages {
	return &Pages{Service: s, files: files}
}
