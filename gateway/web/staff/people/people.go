// SPDX-License-Identifier: Apache-2.0

// Package people serves the pages on which admins manage staff accounts and review sign-ins, and on
// which leads manage their library's staff.
package people

import (
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the pages get from the node.
type Deps struct {
	Connect adminops.Connect // how XMPP clients connect
}

// Pages holds the handlers of the pages about staff.
type Pages struct {
	*session.Service
	deps Deps
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{Service: s, deps: deps}
}
