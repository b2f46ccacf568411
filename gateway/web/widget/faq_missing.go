// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
)

// orMissingFAQ wraps a page of the help centre. If its FAQ or topic is not found, the patron gets the
// search and the ways to ask. That page is the same for an unpublished FAQ and one that never existed.
func (s *Service) orMissingFAQ(page func(http.ResponseWriter, *http.Request) error) func(http.ResponseWriter, *http.Request) error {
	return func(w http.ResponseWriter, r *http.Request) error {
		if err := page(w, r); !desk.IsNotFound(err) {
			return err
		}

		all, err := s.departmentViews(r.Context())
		if err != nil {
			return err
		}
		frame, err := s.helpFrame(r, all.byID(r.URL.Query().Get("department")))
		if err != nil {
			return err
		}

		p := ui.FAQsPage{Frame: frame, Keep: frame.Help.URL(""), Heading: frame.T["faq.missing"]}
		return s.writePage(w, http.StatusNotFound, "faq", p)
	}
}
