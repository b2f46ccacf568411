// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"refdesk/cluster/desk/internal/mask"
)

// An FAQ's slug is derived from its first question, and outlasts edits of it.

// slugged returns the search terms as a slug has them.
func (p Person) slugged() Person {
	return Person{Email: mask.Slug(p.Email), Name: mask.Slug(p.Name), Card: mask.Slug(p.Card), Phone: p.Phone}
}

func (p Person) inSlug(slug string) bool {
	return slices.ContainsFunc(p.SearchTerms(), func(term string) bool {
		return len(mask.Slug(term)) >= minSearchTermLen && mask.SlugHas(slug, term)
	})
}

// inFAQSlug reports whether an FAQ's slug may identify the person.
func (p Person) inFAQSlug(faq *FAQ) bool {
	rest := faq.Question
	if !p.redactFrom(&rest) {
		return p.inSlug(faq.Slug) && p.matcher().LongerName(rest) == ""
	}

	// The slug may have the mention in a truncated or transliterated form.
	removed := func(word string) bool { return mask.SlugHas(faq.Question, word) && !mask.SlugHas(rest, word) }
	transliterated := strings.ContainsFunc(p.Name, func(r rune) bool { return r > unicode.MaxASCII })
	return p.inSlug(faq.Slug) || transliterated || slices.ContainsFunc(strings.Split(faq.Slug, "-"), removed)
}

// renameDraft gives a draft a neutral slug. The caller stores it.
func (r *eraser) renameDraft(faq *FAQ) {
	free := FAQ{Slug: faq.Slug}
	for n := 1; get[FAQ](r.state, free.key()) != nil; n++ {
		free.Slug = "draft-" + strconv.Itoa(n)
	}
	r.moveFAQ(faq, free.Slug)
}

// slugSearches returns the searches that remove the person from the short-lived records of FAQ changes.
func slugSearches() []tableSearch {
	all := []tableSearch{
		searchEach(1000, false, func(r *eraser, e *Event) {
			if e.Kind == FAQChanged && r.isErasedSlug(e.Value) {
				e.Value = ""
				put(r.state, e)
			}
		}),
		searchEach(1000, false, func(r *eraser, k *keyRecord) {
			if r.isErasedSlug(k.Reply.Value) {
				k.Reply.Value = ""
				put(r.state, k)
			}
		}),
		searchEach(100, false, func(r *eraser, b *faqBefore) {
			if r.isErasedSlug(b.Slug) {
				remove(r.state, b)
			}
		}),
	}

	for i := range all {
		all[i].spell = Person.slugged
	}
	return all
}

// isErasedSlug reports whether a slug names the person and no FAQ has it any more.
func (r *eraser) isErasedSlug(slug string) bool {
	return validName(slug) && r.work.Person.inSlug(slug) && get[FAQ](r.state, faqKey(slug)) == nil
}
