// SPDX-License-Identifier: Apache-2.0

// Package faqs serves the FAQ pages: the list, the editor, history and reviews, suggestions from
// chats, alternative phrasings and synonyms.
package faqs

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the pages get from the node.
type Deps struct {
	ChatURL string // base URL of the patron pages, without a trailing slash
	Search  Searcher
	Cluster adminops.Cluster // reports the state of each node's search model
	Files   desk.Blobs       // holds the images that an export embeds
	Uploads *files.Service   // receives and serves the images of FAQs
}

// Pages holds the handlers of the FAQ pages.
type Pages struct {
	*session.Service
	deps Deps
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{Service: s, deps: deps}
}
