// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"regexp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/format/slugify"
	"refdesk/gateway/ops/faqops"
)

// faqRow is an FAQ in a file.
type faqRow struct {
	desk.FAQ
	source       faqfile.Source
	held         bool // see faqfile.Table.Held
	namesLibrary bool
	stored       *desk.FAQ // the FAQ that it updates; nil if it is new
}

// matchFAQs finds the stored FAQ that each row updates, and gives the other rows unused slugs.
func (p *Plan) matchFAQs(r desk.Reader, t *faqfile.Table) (rows []*faqRow) {
	libraries := readFAQLibraries(r)
	for i, q := range t.FAQs {
		row := &faqRow{FAQ: q, source: t.Sources[i], held: t.Held[q.Slug]}
		if err := libraries.assign(row); err != nil {
			p.Skip(row.source.Line, "%s", err)
			continue
		}
		rows = append(rows, row)
	}

	// Each rule runs on all rows before the next, so that weak evidence cannot take another row's FAQ.
	index := newFAQIndex(r)
	for _, rule := range faqMatchRules {
		for _, row := range rows {
			if row.stored == nil {
				row.stored = index.take(row, rule)
			}
		}
	}

	slugs := faqops.NewSlugs(r)
	var colliding []*faqRow
	for _, row := range rows {
		if row.stored == nil && !slugs.TryClaim(row.Slug) {
			colliding = append(colliding, row)
		}
	}
	for _, row := range colliding {
		row.Slug = slugs.Claim(row.Library, row.source.Name)
	}
	return rows
}

// faqEvidence is what a row and a stored FAQ have in common.
type faqEvidence struct {
	unchanged bool // the question is the same, and so are the ID and URL, even if they are empty
	id, url   bool
	otherURL  bool // both have old URLs, and they differ
	slug      bool
	name      bool // the slugs are equal except for the suffixes that made them unique
	question  bool // the questions are equal, and the file names no usable slug
}

// faqMatchRules say when a row updates a stored FAQ, strongest first. Neither IDs nor short names are
// unique across the sites of a library.
var faqMatchRules = []func(faqEvidence) bool{
	func(e faqEvidence) bool { return e.unchanged && e.slug },
	func(e faqEvidence) bool { return e.unchanged && e.name && (e.id || e.url || e.question) },
	func(e faqEvidence) bool { return e.id && e.url },
	func(e faqEvidence) bool { return e.id && (e.name || e.question) },
	func(e faqEvidence) bool { return e.url && e.name },
	func(e faqEvidence) bool { return e.name && e.question && !e.otherURL },
	func(e faqEvidence) bool { return e.slug && !e.otherURL },
}

// faqIndex holds the FAQs that the actor may change. Each matches at most one row.
type faqIndex struct{ byID, byName map[string][]*indexedFAQ }

type indexedFAQ struct {
	*desk.FAQ
	page  string // see faqops.OldPage
	taken bool
}

var slugNumber = regexp.MustCompile(`-\d+$`)

func newFAQIndex(r desk.Reader) faqIndex {
	index := faqIndex{byID: map[string][]*indexedFAQ{}, byName: map[string][]*indexedFAQ{}}
	for _, q := range r.FAQs() {
		if !r.CanWriteFAQs(q.Library) {
			continue
		}

		entry := &indexedFAQ{FAQ: q, page: faqops.OldPage(q)}
		if q.OldID != "" {
			index.byID[q.OldID] = append(index.byID[q.OldID], entry)
		}

		names := []string{nameKey(q.Slug)}
		if q.Slug != slugify.Slug(q.Question) { // the number in "room-101" is no suffix
			names = append(names, nameKey(slugNumber.ReplaceAllString(q.Slug, "")))
		}
		for _, name := range slices.Compact(names) {
			index.byName[name] = append(index.byName[name], entry)
		}
	}
	return index
}

// nameKey drops the end of a long slug, which a number may have replaced.
func nameKey(slug string) string { return desk.CutBytes(slug, 60) }

// take returns the first free FAQ that matches a row by a rule, or nil. A row that names a library
// matches only that library's FAQs.
func (x faqIndex) take(row *faqRow, rule func(faqEvidence) bool) *desk.FAQ {
	slugs := row.spellings(row.Slug)
	var candidates []*indexedFAQ
	for _, name := range slices.Concat(slugs, row.spellings(row.source.Name)) {
		candidates = append(candidates, x.byName[nameKey(name)]...)
	}

	named := len(candidates)
	page := faqops.OldPage(&row.FAQ)
	usableSlug := row.source.HasSlug && !faqops.IsReserved(row.Slug)
	for i, q := range append(candidates, x.byID[row.OldID]...) {
		if q.taken || (row.namesLibrary && q.Library != row.Library) {
			continue
		}

		q.taken = rule(faqEvidence{
			unchanged: row.Question == q.Question && row.OldID == q.OldID && page == q.page,
			id:        row.OldID != "" && row.OldID == q.OldID,
			url:       page != "" && page == q.page,
			otherURL:  conflicts(page, q.page),
			slug:      slices.Contains(slugs, q.Slug),
			name:      i < named,
			question:  !usableSlug && row.Question == q.Question,
		})
		if q.taken {
			return q.FAQ
		}
	}
	return nil
}

// spellings returns the forms in which the row's library may have a slug.
func (row *faqRow) spellings(slug string) []string {
	if row.Library == "" {
		return []string{slug}
	}
	return []string{slug, slugify.SlugFor(row.Library, slug)}
}

// conflicts reports whether two values are both set and differ.
func conflicts(a, b string) bool { return a != "" && b != "" && a != b }
