// SPDX-License-Identifier: Apache-2.0

// Package savedreplies serves the Saved replies page and its CSV export.
package savedreplies

import "refdesk/gateway/web/staff/session"

// Pages holds the handlers of the Saved replies page.
type Pages struct {
	*session.Service
}

// New creates the pages.
func New(s *session.Service) *Pages {
	return &Pages{Service: s}
}
