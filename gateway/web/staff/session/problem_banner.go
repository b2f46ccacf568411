// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// ProblemsPath is polled by open pages, so its requests do not renew the session.
const ProblemsPath = "/nodes/problems"

// problemBanner lists the desk's problems at the top of an admin's pages.
type problemBanner struct {
	Heading  string   `json:"heading"`
	Problems []string `json:"problems"`
}

func (s *Service) currentProblems() problemBanner {
	list := []string{}
	if s.Problems != nil {
		list = append(list, s.Problems()...)
	}
	return problemBanner{Heading: "The desk needs attention: " + wording.CountPlain(len(list), "problem"), Problems: list}
}

// bannerFor returns the banner for a page, or nil if the user may not see it or the page lists the
// problems itself.
func (s *Service) bannerFor(who *Identity, template string) *problemBanner {
	if s.Problems == nil || who.Role != desk.RoleAdmin || who.MustEnrol || template == "nodes" || template == "setup" {
		return nil
	}
	return new(s.currentProblems())
}

// ListProblems handles GET /nodes/problems.
func (s *Service) ListProblems(w http.ResponseWriter, _ *http.Request, _ *Identity) error {
	return WriteJSON(w, s.currentProblems())
}
