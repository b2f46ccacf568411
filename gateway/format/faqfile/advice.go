// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"net/url"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/articleurl"
	"refdesk/gateway/format/sheet"
)

// noteLinkColumn warns if the column of old URLs may hold links for patrons instead. An ID, in the row
// or in the URL, shows that the file is another system's export.
func (t *Table) noteLinkColumn(rows *sheet.Table, overrides sheet.Overrides) {
	if !rows.Has("url") || rows.Has("id") {
		return
	}

	for row := range rows.Peek() {
		for heading, cell := range row.Cells("url") {
			u, err := url.Parse(cell)
			hasID := err == nil && articleurl.ID(u) != ""
			if cell == "" || hasID || overrides[sheet.Key(heading)] != "" {
				continue
			}

			t.Warn(0, "the column «%.60s» is read as each FAQ's URL on your old site, which patrons don't see; "+
				"if it holds links for patrons, move them into the answers and remove the column", heading)
			return
		}
	}
}

// noteCommaTopics warns about the first topic that may be a list. A topic's name can have a comma, so
// it is not split.
func (t *Table) noteCommaTopics() {
	for i, faq := range t.FAQs {
		if len(faq.Topics) == 1 && strings.Contains(faq.Topics[0], ",") {
			t.Warn(t.Sources[i].Line, "«%.80s» is read as one topic; separate topics with semicolons throughout the file, as in «%.80s»",
				faq.Topics[0], strings.ReplaceAll(faq.Topics[0], ",", ";"))
			return
		}
	}
}

var questionSubheading = lazyregexp.New(`(?m)^#{2,6} +(.+[?？؟])[ *]*$`)

// noteNestedQuestions warns about each FAQ of a text file that looks like a title above several FAQs.
// Exported FAQs have a slug, and get no warning.
func (t *Table) noteNestedQuestions() {
	for i, faq := range t.FAQs {
		if t.Sources[i].HasSlug || strings.ContainsAny(faq.Question, "?？؟") {
			continue
		}

		if m := questionSubheading().FindStringSubmatch(faq.Answer); m != nil {
			t.Warn(t.Sources[i].Line, "«%.80s» and the questions below it are read as one FAQ; to separate them, "+
				"start each question with a single #, as in «# %.80s», and remove the title and section headings",
				faq.Question, strings.Trim(m[1], "*"))
		}
	}
}
