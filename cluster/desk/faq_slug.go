// SPDX-License-Identifier: Apache-2.0

package desk

import "strconv"

// A draft's question may quote a patron, and so may the slug that was derived from it. That slug is
// provisional: it is derived again when the FAQ first stops being a draft.

// settleSlug sets faq.ProvisionalSlug, and moves the FAQ to the slug wanted if its provisional one ends.
// old is the stored FAQ, and has no slug if there is none. The caller stores faq.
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
