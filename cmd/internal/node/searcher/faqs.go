// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/widget"
	"refdesk/search"
	"refdesk/search/faq"
)

// trimFAQs keeps the closest matches, so that a confident but wrong hit can't hide the right one.
// If the first is likely, it adds all further hits that have at least minConfidence.
func trimFAQs(found search.Answer, minConfidence float64) search.Answer {
	n := min(len(found.Hits), faq.Closest)
	further := slices.DeleteFunc(found.Hits[n:], func(h desk.FAQHit) bool { return !found.Good || h.Score < minConfidence })
	found.Hits = append(found.Hits[:n], further...)
	return found
}

// AdminFAQs implements faqs.Searcher.
type AdminFAQs struct{ FAQs *search.FAQs }

// Closest implements faqs.Searcher.
func (f AdminFAQs) Closest(question string, libraries []string) (slugs []string) {
	for _, h := range f.FAQs.Closest(question, search.FAQOptions{Limit: faq.Closest, Libraries: libraries}).Hits {
		slugs = append(slugs, h.Slug)
	}
	return slugs
}

// Likely implements faqs.Searcher.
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

// Unpaired implements faqs.Searcher.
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

// Building implements widget.FAQs.
func (f PatronFAQs) Building() bool { return f.Service.Building() }

// Answer implements widget.FAQs.
func (f PatronFAQs) Answer(
	ctx context.Context, text, lang, library string, limit int,
) (hits []widget.FAQHit, good bool, err error) {
	answers := trimFAQs(f.Service.FAQs.Answer(text, search.FAQOptions{
		Fill:      true,
		Limit:     limit,
		Typing:    true,
		Language:  lang,
		Libraries: []string{library},
	}), faq.Likely)
	if !answers.Relevant() {
		return nil, false, nil
	}

	smallTalk := !f.Service.FAQs.HasSubject(text)
	for _, h := range answers.Hits {
		hits = append(hits, widget.FAQHit{
			Slug:      h.Slug,
			Question:  h.Question.Text,
			Snippet:   withEllipses(h.Answer),
			Score:     h.Score,
			Lang:      h.Language,
			Weak:      !h.Likely,
			SmallTalk: smallTalk,
		})
	}

	return hits, answers.Good, nil
}

// withEllipses returns the text of an excerpt, with an ellipsis wherever it was cut.
func withEllipses(e desk.Excerpt) string {
	text := strings.TrimSpace(e.Text)
	if e.Cut {
		text = "…" + text
	}
	if e.More {
		text += "…"
	}
	return text
}
