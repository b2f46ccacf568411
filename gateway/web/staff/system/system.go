// SPDX-License-Identifier: Apache-2.0

// Package system serves the pages on which admins run the desk: the setup checklist, settings,
// nodes, mail accounts, SMS numbers, webhooks and API keys.
package system

import (
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the pages get from the node.
type Deps struct {
	Connect  adminops.Connect // how XMPP clients connect
	ChatURL  string           // base URL of the patron pages, without a trailing slash
	Captured func() bool      // reports whether email is captured instead of sent, as in the demo
	Cluster  adminops.Cluster
	Accounts MailAccounts
	Webhooks adminops.Webhooks
	SMS      adminops.SMSGateways
}

// Pages holds the handlers of the system pages.
type Pages struct {
	*session.Service
	deps Deps
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{Service: s, deps: deps}
}
