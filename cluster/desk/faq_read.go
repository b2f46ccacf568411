// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// canReadFAQ reports whether the actor may read an FAQ. A library's drafts are for its own staff.
func (r Reader) canReadFAQ(faq *FAQ) bool {
	switch {
	case faq.State == FAQPublished:
		return true
	case faq.State == FAQStaffOnly:
		return !faq.hiddenFrom(r.src, *r.who)
	case !Can(*r.who, ReadDirectory, AccessObject{}):
		return false
	case faq.Library == "", r.who.Kind != StaffKind:
		return true
	}
	return faq.For(r.FAQLibraries(0)) || r.CanWriteFAQs(faq.Library)
}

// FAQLibrary returns the library whose FAQ has a slug, even if that is a draft that the actor may
// not read: all libraries share one namespace of slugs. Another library's staff-only FAQ does not
// count; see vacateSlug. Staff only.
func (r Reader) FAQLibrary(slug string) (library string, exists bool) {
	faq, err := readOneAuthorized[FAQ](r, ReadDirectory, faqKey(slug), FieldFAQ)
	if err != nil || faq.hiddenFrom(r.src, *r.who) {
		return "", false
	}
	return faq.Library, true
}

// FAQs lists all FAQs, sorted by slug. Only staff get unpublished ones.
func (r Reader) FAQs() []*FAQ { return r.FAQsAfter("", 0) }

// FAQsAfter lists up to limit FAQs after a slug, sorted by slug; "" = from the beginning.
func (r Reader) FAQsAfter(slug string, limit int) []*FAQ {
	found := scan[FAQ](r.src, Range{After: string(faqKey(slug)), Limit: limit})
	return slices.DeleteFunc(found, func(faq *FAQ) bool { return !r.canReadFAQ(faq) })
}

// FAQ returns an FAQ by its slug.
func (r Reader) FAQ(slug string) (*FAQ, error) {
	faq, err := readOne[FAQ](r, faqKey(slug), FieldFAQ)
	if err == nil && !r.canReadFAQ(faq) {
		return nil, refuseField(NotFound, FieldFAQ)
	}
	return faq, err
}

// FAQMisses lists searches that found no good FAQ, most frequent first. Admins get all of them,
// leads those on their own library's pages, and other staff none.
func (r Reader) FAQMisses(limit int) []*FAQMiss {
	libraries := slices.DeleteFunc(append(r.FAQLibraries(0), ""), func(library string) bool {
		return !mayReadMiss(r.src, *r.who, []string{library})
	})
	found := slices.DeleteFunc(scanAuthorized[FAQMiss](r, ReadDirectory, Range{}), func(m *FAQMiss) bool {
		return !overlap(missScopes(m.Libraries), libraries)
	})

	slices.SortFunc(found, func(a, b *FAQMiss) int {
		return -cmp.Or(cmp.Compare(a.Count, b.Count), cmp.Compare(a.Last, b.Last))
	})

	if limit > 0 {
		found = firstN(found, limit)
	}
	return found
}
