// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Limits on the FAQs that a message names, so that it fits into the flash cookie.
const (
	maxNamedFAQs     = 5
	maxNamedFAQBytes = 56
)

// brokenLinkList is one page of the FAQs with broken links.
type brokenLinkList struct {
	Rows   []brokenLinkRow
	Paging session.Paging
}

type brokenLinkRow struct {
	*desk.FAQ
	LibraryName string
	Links       []faqops.BrokenLink
}

// BrokenFAQLinksPage handles GET /broken-faq-links.
func (p *Pages) BrokenFAQLinksPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data brokenLinkList
	page := session.Page{Title: "Broken FAQ links", Section: "/faqs", Data: &data}
	return p.Show(w, r, who, "faq_links", page, func(rd desk.Reader) error {
		checker := p.linkChecker(rd)
		libraryName := wording.LibraryNames(rd.Libraries())

		var rows []brokenLinkRow
		for _, q := range listedFAQs(rd, who) {
			if q.State != desk.FAQPublished {
				continue
			}
			if links := checker.Broken(q); len(links) > 0 {
				rows = append(rows, brokenLinkRow{q, libraryName(q.Library), links})
			}
		}

		data.Rows, data.Paging = session.Paginate(r, "/broken-faq-links", "page", rows, faqsPerPage)
		return nil
	})
}

func (p *Pages) linkChecker(rd desk.Reader) *faqops.LinkChecker {
	current, err := url.Parse(p.patronURL(""))
	return faqops.NewLinkChecker(rd, func(host string) bool {
		return p.Server.IsPatronHost(host) || (err == nil && strings.EqualFold(host, current.Host))
	})
}

// brokenLinksWarning names the FAQs whose links broke when others were unpublished or deleted.
// withdrawn holds those as they were before. It returns "" if no link broke.
func (p *Pages) brokenLinksWarning(rd desk.Reader, withdrawn ...*desk.FAQ) string {
	withdrawn = slices.DeleteFunc(slices.Clone(withdrawn), func(q *desk.FAQ) bool { return q.State != desk.FAQPublished })
	if len(withdrawn) == 0 {
		return ""
	}

	broken := p.linkChecker(rd).BrokenBy(withdrawn)
	if len(broken) == 0 {
		return ""
	}

	var names []string
	for _, q := range broken[:min(len(broken), maxNamedFAQs)] {
		name := desk.CutBytes(q.Question, maxNamedFAQBytes)
		if name != q.Question {
			name = strings.TrimSpace(name) + "…"
		}
		names = append(names, "“"+name+"”")
	}
	if more := len(broken) - len(names); more > 0 {
		names = append(names, wording.Number(more)+" more")
	}
	return "This broke links in " + wording.List(names) + ". See More actions > Broken FAQ links."
}
