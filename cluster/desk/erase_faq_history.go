// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// Erasure deletes old FAQ text instead of redacting it, because a copy with gaps is not worth restoring.

// faqHistorySearches returns the searches for old FAQ text. They must follow scrubDraftFAQ, which
// gives drafts neutral slugs, and they visit every record, because a slug hides a name from the filter.
func faqHistorySearches() []tableSearch {
	return []tableSearch{
		searchEach(100, true, func(r *eraser, d *DeletedFAQ) {
			if r.person.inDeletedFAQ(d) {
				r.erasure.Tally.Mentions += d.countRecords(r.tx)
				r.answers = append(append(r.answers, d.FAQ.Answer), r.oldAnswers(d.history())...)
				r.removeDeletedFAQ(d)
			}
		}),
		searchEach(100, true, func(r *eraser, v *FAQVersion) {
			if r.person.inFAQVersion(r.tx, v) {
				r.erasure.Tally.Mentions++
				r.answers = append(r.answers, v.Answer)
				remove(r.state, v)
			}
		}),
		searchEach(100, true, func(r *eraser, b *faqBefore) { // not counted, because it duplicates a version
			if r.person.inOldFAQ(FAQ{Question: b.Was.Question, Answer: b.Was.Answer}) {
				r.answers = append(r.answers, b.Was.Answer)
				b.forgetText(r.state)
			}
		}),
	}
}

// addFAQHistory counts what faqHistorySearches would delete.
func (c *erasureCounter) addFAQHistory() {
	erased := map[uint64]bool{}
	for d := range each[DeletedFAQ](c.src, Range{}) {
		if c.person.inDeletedFAQ(d) {
			erased[d.ID] = true
			c.tally.Mentions += d.countRecords(c.src)
		}
	}

	for v := range each[FAQVersion](c.src, Range{}) {
		if !erased[v.Deleted] && c.person.inFAQVersion(c.src, v) {
			c.tally.Mentions++
		}
	}
}

// countRecords counts a deleted FAQ and its versions.
func (d *DeletedFAQ) countRecords(src ReadTx) uint64 {
	return 1 + uint64(len(scan[FAQVersion](src, d.history().versions())))
}

func (p Person) inDeletedFAQ(d *DeletedFAQ) bool {
	faq := d.FAQ
	faq.Topics = slices.Clone(faq.Topics)
	for _, rename := range faq.Renames {
		faq.Topics = append(faq.Topics, rename.Was, rename.Now)
	}
	return p.inOldFAQ(faq)
}

// inFAQVersion reports whether a version mentions the person. A draft's slug does not count, because
// the erasure replaces it.
func (p Person) inFAQVersion(src ReadTx, v *FAQVersion) bool {
	old := FAQ{Question: v.Question, Answer: v.Answer}
	if current := load[FAQ](src, faqKey(v.Slug)); current != nil && current.State != FAQDraft {
		old.Slug = v.Slug
	}
	return p.inOldFAQ(old)
}

// withoutEmphasis removes the Markdown markers that can split a name, as in "Ada **Byron**".
var withoutEmphasis = strings.NewReplacer("*", "", "_", "")

// inOldFAQ reports whether any text or URL of an FAQ mentions the person.
func (p Person) inOldFAQ(faq FAQ) bool {
	if len(p.SearchTerms()) == 0 {
		return false
	}

	urls := []string{faq.OldID, faq.OldURL}
	for _, picture := range faq.Copied {
		urls = append(urls, picture.URL)
	}

	unescaped := strings.ReplaceAll(faq.Answer, `\`, "") // Markdown may have ada\_l@example.org
	unstyled := withoutEmphasis.Replace(unescaped)
	texts := slices.Concat([]string{faq.Question, faq.Answer, unescaped, unstyled}, faq.Topics, faq.Also, urls)

	inText := func(text string) bool { return p.redactFrom(&text) }
	inURL := func(url string) bool { return p.inSlug(mask.Slug(url)) }
	return slices.ContainsFunc(texts, inText) || slices.ContainsFunc(urls, inURL) || p.inFAQSlug(&faq)
}
