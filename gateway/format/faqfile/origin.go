// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"cmp"
	"encoding/csv"
	"io"
	"net/url"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/articleurl"
	"refdesk/gateway/format/sheet"
)

// readOrigin sets an FAQ's ID and URL in the previous system.
func (t *Table) readOrigin(row sheet.Row, faq *desk.FAQ) {
	id := row.Cell("id")
	page := pageURL(row)
	if u, err := url.Parse(page); err == nil {
		id = cmp.Or(id, articleurl.ID(u))
	}

	if len(id) > desk.MaxOldFAQID || len(page) > desk.MaxOldFAQURL {
		t.Warn(row.Line, "«%.80s» gets no redirect, because its ID or URL is too long", faq.Question)
		return
	}
	faq.OldID = id
	faq.OldURL = page
}

// WriteRedirects writes a CSV that maps the old URLs of published FAQs to their pages. A page's URL is
// prefix followed by the slug.
func WriteRedirects(w io.Writer, faqs []desk.FAQ, prefix string) error {
	rows := [][]string{{"old_url", "new_url", "old_id"}}
	for _, faq := range faqs {
		if faq.State == desk.FAQPublished && faq.OldID+faq.OldURL != "" {
			rows = append(rows, []string{sheet.EscapeFormulas(faq.OldURL), prefix + faq.Slug, sheet.EscapeFormulas(faq.OldID)})
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}
