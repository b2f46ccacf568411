// SPDX-License-Identifier: Apache-2.0

// Package privacy serves the pages that export and erase a patron's data, and the audit log.
package privacy

import (
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the pages get from the node.
type Deps struct {
	Cluster     adminops.Cluster
	Accounts    adminops.MailAccountLister
	Exporter    export.Exporter
	StaffDomain string // domain of the library's own XMPP server, if any
}

// Pages holds the handlers of the erasure and audit log pages.
type Pages struct {
	*session.Service
	deps Deps
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{Service: s, deps: deps}
}
