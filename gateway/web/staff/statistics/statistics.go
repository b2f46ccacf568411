// SPDX-License-Identifier: Apache-2.0

// Package statistics serves the Statistics page, the annual summary and the statistics feed, and
// exports statistics, chats and tickets.
package statistics

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the pages get from the node.
type Deps struct {
	Files       desk.Blobs // holds the files in a library's export
	FeedFetched func()     // called for each request served by the statistics feed
}

// Pages holds the handlers of the statistics pages.
type Pages struct {
	*session.Service
	deps Deps
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{Service: s, deps: deps}
}
