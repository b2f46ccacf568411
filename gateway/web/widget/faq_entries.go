// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"net/url"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/web"
)

// maxFAQEntries is the default and the largest page size of GET /faq-entries.
const maxFAQEntries = 100

// faqEntry is a published FAQ in full. It omits the alternative phrasings, some of which are
// patrons' own words.
type faqEntry struct {
	Slug     string    `json:"slug"`
	Path     string    `json:"path"`
	Question string    `json:"question"`
	Answer   string    `json:"answer"`
	HTML     string    `json:"answer_html"`
	Topics   []string  `json:"topics"`
	Lang     string    `json:"lang,omitempty"`
	Updated  time.Time `json:"updated"`
}

type faqEntries struct {
	Items []faqEntry `json:"items"`
	Next  string     `json:"next_cursor,omitempty"`
}

// listFAQEntries handles GET /faq-entries. It lists the same FAQs as the FAQ page, by slug.
func (s *Service) listFAQEntries(w http.ResponseWriter, r *http.Request) error {
	limit, err := uintParam(r, "limit", maxFAQEntries)
	if err != nil || limit < 1 || limit > maxFAQEntries {
		return web.Invalid("limit", "Send a number from 1 to 100.")
	}

	departments, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	query := r.URL.Query()
	department := departments.byID(query.Get("department"))
	if department.ID == "" && query.Get("department") != "" {
		return web.Invalid("department", "There is no such department.")
	}

	all, err := s.publishedFAQs(r.Context(), department.library())
	if err != nil {
		return err
	}

	page := faqEntries{Items: []faqEntry{}}
	for _, q := range all {
		if q.State != desk.FAQPublished || q.Slug <= query.Get("cursor") {
			continue
		}
		if len(page.Items) == int(limit) {
			page.Next = page.Items[limit-1].Slug
			break
		}

		page.Items = append(page.Items, faqEntry{
			Slug:     q.Slug,
			Path:     "/faq/" + url.PathEscape(q.Slug),
			Question: q.Question,
			Answer:   safelink.Unwrap(q.Answer),
			HTML:     string(s.server.Pages().Markdown(q.Answer, s.cfg.Files.Base())),
			Topics:   append([]string{}, q.Topics...),
			Lang:     q.Language,
			Updated:  q.Updated.Std(),
		})
	}
	return writeJSON(w, http.StatusOK, page)
}
