// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
)

// orMissingFAQ wraps a page of the help centre, so that all clients get missingPage for an unknown FAQ
// or topic. That page is the same for an unpublished FAQ and one that never existed.
func (s *Service) orMissingFAQ(page func(http.ResponseWriter, *http.Request) error) func(http.ResponseWriter, *http.Request) error {
	return func(w http.ResponseWriter, r *http.Request) error {
		err := page(w, r)
		if !desk.IsNotFound(err) {
			return err
		}
		return s.missingPage(w, r, web.AsProblem(err))
	}
}

// missingPage explains a 404 or 410 with the library's name, the search and the ways to ask.
func (s *Service) missingPage(w http.ResponseWriter, r *http.Request, problem *web.Problem) error {
	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	name := cmp.Or(r.PathValue("department"), r.URL.Query().Get("department"))
	v, found := all.resolve(name)
	if name == "" || !found {
		v = departmentView{}
	}

	frame, err := s.helpFrame(r, v)
	if err != nil {
		return err
	}

	texts := frame.T
	p := ui.FAQsPage{Frame: frame, Keep: frame.Help.URL(""), Heading: texts["notice.not-found"], Advice: texts["advice.search"]}
	switch {
	case v.removed || errors.Is(problem, errLibraryRemoved):
		p.Heading = texts["notice.removed"]
		p.Advice = texts["advice.website"]
	case errors.Is(problem, errFormOff):
		p.Heading = texts["notice.form-off"]
	case strings.HasPrefix(r.URL.Path, transcriptPath):
		p.Advice = texts["advice.link"]
		p.Help.NoWidget = true
		w.Header().Set("Referrer-Policy", "no-referrer")
	case r.Method == http.MethodGet && r.PathValue("slug") != "":
		s.suggestForSlug(r, &p, v.library())
	case r.URL.Path == "/faq" && r.URL.Query().Has("topic"):
		s.suggestTopics(r, &p, v.library())
	}

	if r.Method == http.MethodPost && r.PathValue("department") != "" {
		p.Advice = texts["advice.unsent"] + " " + p.Advice
	}
	return s.writePage(w, problem.Status, "faq", p)
}
