// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"cmp"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/slugify"
)

// IsReserved reports whether a slug would collide with another route under /faqs.
func IsReserved(slug string) bool { return slices.Contains([]string{"new", "preview", "import"}, slug) }

// finalSlug returns the value for desk.SetFAQ.FinalSlug.
func finalSlug(question string) string {
	slug := cmp.Or(slugify.Slug(question), "faq")
	if IsReserved(slug) {
		return slugify.SlugFor("2", slug)
	}
	return slug
}

// Slugs chooses the slugs of new FAQs. All libraries share one namespace.
type Slugs struct {
	rd      desk.Reader
	claimed map[string]bool
}

// NewSlugs returns a Slugs that is valid as long as rd is.
func NewSlugs(rd desk.Reader) *Slugs { return &Slugs{rd: rd, claimed: map[string]bool{}} }

// ForLibrary appends the library to a slug that a shared FAQ or another library's has.
func (s *Slugs) ForLibrary(library, slug string) string {
	if owner, exists := s.rd.FAQLibrary(slug); exists && library != "" && owner != library {
		return slugify.SlugFor(library, slug)
	}
	return slug
}

// TryClaim takes a slug if it is free, and reports whether it was.
func (s *Slugs) TryClaim(slug string) bool {
	if s.claimed[slug] || IsReserved(slug) {
		return false
	}

	s.claimed[slug] = true
	_, exists := s.rd.FAQLibrary(slug)
	return !exists
}

// Claim takes the slug that ForLibrary returns, with a number appended if that is not free.
func (s *Slugs) Claim(library, wanted string) string {
	base := s.ForLibrary(library, cmp.Or(wanted, "faq"))
	slug := base
	for n := 2; !s.TryClaim(slug); n++ {
		slug = slugify.SlugFor(strconv.Itoa(n), base)
	}
	return slug
}
