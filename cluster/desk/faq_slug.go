// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// A draft's question may quote a patron, and so may the slug that was derived from it. That slug is
// provisional: it is derived again when the FAQ first stops being a draft.

// settleSlug keeps faq.ProvisionalSlug while the FAQ is a draft. When it stops being one, it clears that
// flag and moves the FAQ to the wanted slug. old is the stored FAQ, and has no slug if faq is new. The
// caller stores faq.
func (s *state) settleSlug(old, faq *FAQ, wanted string) {
	if old.Slug != "" {
		faq.ProvisionalSlug = old.ProvisionalSlug
	}
	if !faq.ProvisionalSlug || faq.State == FAQDraft {
		return
	}

	faq.ProvisionalSlug = false
	if old.Slug == "" || wanted == "" {
		return
	}

	slug := wanted
	for n := 2; slug != old.Slug && s.visibleFAQ(slug) != nil; n++ {
		slug = numberedSlug(wanted, n)
	}
	if slug != old.Slug {
		s.vacateSlug(slug)
		s.moveFAQ(faq, slug)
	}
}

// markProvisionalSlugs sets ProvisionalSlug on the drafts from before that field existed, if the records
// show that staff started them, that their slug came from a question, and that they were never published.
func (s *state) markProvisionalSlugs() {
	imported := map[string]bool{}
	for _, b := range find[faqBefore](s, Range{}) {
		imported[b.Slug] = true
	}
	suggested := map[string]bool{}
	for _, w := range find[Phrasing](s, phrasingsIn(PhrasingAdded)) {
		suggested[w.Target()] = suggested[w.Target()] || w.Draft
	}

	for _, faq := range find[FAQ](s, Range{}) {
		mayBeImported := faq.By == "" || faq.OldID != "" || faq.OldURL != "" || imported[faq.Slug]
		if faq.DraftReason != draftUnpublished || mayBeImported {
			continue
		}

		versions := find[FAQVersion](s, faqHistory{slug: faq.Slug}.versions())
		fromVersion := slices.ContainsFunc(versions, func(v *FAQVersion) bool { return isSlugOf(faq.Slug, v.Question) })
		if suggested[faq.Slug] || fromVersion || isSlugOf(faq.Slug, faq.Question) {
			faq.ProvisionalSlug = true
			put(s, faq)
		}
	}
}

// minTruncatedSlug is the length from which a slug that begins its question counts as truncated, not typed.
const minTruncatedSlug = 40

// isSlugOf reports whether a slug is the one that a front end derives from a question in Latin script.
func isSlugOf(slug, question string) bool {
	whole := mask.Slug(question)
	return slug == whole || (len(slug) >= minTruncatedSlug && strings.HasPrefix(whole, slug+"-"))
}

func numberedSlug(slug string, n int) string { return CutBytes(slug, 56) + "-" + strconv.Itoa(n) }

// moveFAQ gives an FAQ a free slug, along with its versions and phrasings. The caller stores it.
func (s *state) moveFAQ(faq *FAQ, slug string) {
	old := faq.Slug
	faq.Slug = slug
	remove(s, &FAQ{Slug: old})
	s.moveFAQVersions(faqHistory{slug: old}, faqHistory{slug: slug})

	for _, w := range find[Phrasing](s, Range{}) {
		if w.Slug != old && w.To != old {
			continue
		}

		remove(s, w)
		if w.Slug == old {
			w.Slug = slug
		}
		if w.To == old {
			w.To = slug
		}
		put(s, w)
	}
}
