// SPDX-License-Identifier: Apache-2.0

// Package account serves the pages of the user's own account: devices, password, two-factor
// authentication and notifications. It also handles one-time links and password resets, and emails
// an account's owner about security events.
package account

import (
	"refdesk/gateway/limit"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the pages get from the node.
type Deps struct {
	ChatURL string           // base URL of the patron pages
	Connect adminops.Connect // how XMPP clients connect
	Push    Push
}

// Pages holds the handlers of the account pages.
type Pages struct {
	*session.Service
	deps          Deps
	forgotLimiter *limit.Buckets // limits password reset requests per network
	linkRequests  chan linkRequest
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{
		Service:       s,
		deps:          deps,
		forgotLimiter: limit.NewBuckets(forgotInterval, forgotBurst),
		linkRequests:  make(chan linkRequest, linkQueueSize),
	}
}
