// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"context"
	"strings"

	"refdesk/gateway/web/widget"
	"refdesk/search"
	"refdesk/search/faq"
)

// AdminFAQs implements admin.FAQSearch.
type AdminFAQs struct{ FAQs *search.FAQs }

// Likely implements admin.FAQSearch.
func (f AdminFAQs) Likely(question string, libraries []string, limit int) (slugs []string, good bool) {
	found := f.FAQs.Answer(question, search.FAQOptions{Limit: limit, Libraries: libraries})
	if found.Confidence < faq.Possible {
		return nil, false
	}
	for _, h := range found.Hits {
		slugs = append(slugs, h.Slug)
	}
	return slugs, found.Good
}

// Unpaired implements admin.FAQSearch.
func (AdminFAQs) Unpaired(text string) (lines []int) {
	number := 0
	for line := range strings.Lines(text) {
		number++
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") && len(search.ParseSynonyms(line)) == 0 {
			lines = append(lines, number)
		}
	}

	return lines
}

// PatronFAQs implements widget.FAQs. It only ranks; the widget service reads the FAQs from the
// store.
type PatronFAQs struct{ Service *Service }

// Answer implements widget.FAQs. After the top hit, it returns only likely matches.
func (f PatronFAQs) Answer(
	ctx context.Context, text, lang, library string, limit int,
) (hits []widget.FAQHit, good bool, err error) {
	answers := f.Service.FAQs.Answer(text, search.FAQOptions{
		Limit:     limit,
		Typing:    true,
		Language:  lang,
		Fitting:   true,
		Libraries: []string{library},
	})

	for i, h := range answers.Hits {
		if i > 0 && !h.Likely {
			continue
		}
		hits = append(hits, widget.FAQHit{
			Slug:     h.Slug,
			Question: h.Question.Text,
			Snippet:  h.Answer.Text,
			Score:    h.Score,
			Lang:     h.Language,
		})
	}

	return hits, answers.Good, nil
}
