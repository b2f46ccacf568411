// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"strings"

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
	return problemBanner{Heading: bannerHeading(list), Problems: list}
}

// maxHeadingProblem is how many bytes of a problem the closed banner shows.
const maxHeadingProblem = 110

// bannerHeading counts the problems and quotes the first. Quorum and disk problems are listed first.
func bannerHeading(problems []string) string {
	if len(problems) == 0 {
		return ""
	}

	first := problems[0]
	if len(first) > maxHeadingProblem {
		first = desk.CutBytes(first, maxHeadingProblem)
		if space := strings.LastIndexByte(first, ' '); space > 0 {
			first = first[:space]
		}
		first += " …"
	}
	return wording.CountPlain(len(problems), "problem") + ": " + first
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
