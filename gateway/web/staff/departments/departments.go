// SPDX-License-Identifier: Apache-2.0

// Package departments serves the pages that configure departments, libraries and widgets, including
// opening hours, members, tags and custom fields.
package departments

import "refdesk/gateway/web/staff/session"

// Deps are the services that the pages get from the node.
type Deps struct {
	ChatURL  string // base URL of the patron pages, without a trailing slash
	Synonyms SynonymChecker
}

// SynonymChecker validates a library's search synonyms.
type SynonymChecker interface {
	// Unpaired returns the 1-based numbers of the lines that are neither a synonym set nor a
	// comment.
	Unpaired(text string) []int
}

// Pages holds the handlers of the pages about departments, libraries and widgets.
type Pages struct {
	*session.Service
	deps Deps
}

// New creates the pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{Service: s, deps: deps}
}
