// SPDX-License-Identifier: Apache-2.0

// Package admin serves the administration pages: staff and invitations, departments and rotas,
// FAQs, saved replies, nodes, statistics and erasure. It also serves each user's account pages:
// devices, password and sessions.
package admin

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the administration pages get from the node.
type Deps struct {
	Connect  adminops.Connect // how XMPP clients connect
	ChatURL  string           // base URL of the patron pages, without a trailing slash
	Captured func() bool      // reports whether email is captured instead of sent, as in the demo
	Cluster  adminops.Cluster

	StatsFetched func() // called for each request served by the statistics feed

	PictureClient *http.Client // see importer.Importer.Web

	FAQSearch FAQSearch
	Accounts  MailAccounts
	Patrons   Patrons
	Files     desk.Blobs
	Uploads   *files.Service // handles image uploads for FAQs
	Push      Push
	Webhooks  adminops.Webhooks
	SMS       adminops.SMSGateways
}

// Pages holds the handlers of the administration and account pages.
type Pages struct {
	*session.Service
	deps          Deps
	forgotLimiter *limit.Buckets // limits password reset requests per network
	linkRequests  chan linkRequest

	importSem chan struct{} // allows one import file to be parsed at a time
}

// New creates the administration pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{
		Service:       s,
		deps:          deps,
		forgotLimiter: limit.NewBuckets(forgotInterval, forgotBurst),
		linkRequests:  make(chan linkRequest, linkQueueSize),
		importSem:     make(chan struct{}, 1),
	}
}
