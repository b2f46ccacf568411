// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"iter"
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/format/slugify"
	"refdesk/gateway/ops/faqops"
)

// faqRow is an FAQ in a file.
type faqRow struct {
	desk.FAQ
	source       faqfile.Source
	held         bool   // see faqfile.Table.Held
	uncut        string // the question's slugify.Uncut
	namesLibrary bool
	stored       *desk.FAQ // the FAQ that it updates; nil if it is new
}

// matchFAQs finds the stored FAQ that each row updates, and gives the other rows unused slugs.
func (p *Plan) matchFAQs(r desk.Reader, t *faqfile.Table) (rows []*faqRow) {
	libraries := readFAQLibraries(r)
	for i, q := range t.FAQs {
		row := &faqRow{FAQ: q, source: t.Sources[i], held: t.Held[q.Slug], uncut: slugify.Uncut(q.Question)}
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

	for _, row := range rows {
		p.noteLookalike(row, index.lookalike(row))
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

// noteLookalike warns that a row may be an earlier wording of another FAQ, which may be nil. If an import
// could not publish that FAQ, it does not publish the row either.
func (p *Plan) noteLookalike(row *faqRow, other *desk.FAQ) {
	if other == nil {
		return
	}

	unpublished := row.stored == nil || row.stored.State == desk.FAQDraft
	switch {
	case unpublished && row.State == desk.FAQPublished && isKeptFromPatrons(other):
		row.State = desk.FAQDraft
		p.Warn(row.source.Line, "«%.200s» is a draft, because it may be an earlier wording of «%.200s», which staff keep "+
			"from patrons; to publish it, edit it on its page", row.Question, other.Question)
	case row.stored == nil:
		p.Warn(row.source.Line, "«%.200s» is a new FAQ; to update «%.200s» instead, give it the short name %s",
			row.Question, other.Question, other.Slug)
	}
}

func isKeptFromPatrons(q *desk.FAQ) bool {
	return faqops.CheckImportedState(q, desk.FAQPublished) != nil
}

// faqEvidence is what a row and a stored FAQ have in common.
type faqEvidence struct {
	unchanged bool // the question is the same, and so are the ID and URL, even if they are empty
	id, url   bool
	otherURL  bool // both have old URLs, and they differ
	slug      bool
	name      bool // the slugs are equal except for the suffixes that made them unique
	question  bool // the questions are equal, and the file names no usable slug
	cut       bool // the file names no slug, and the derived one lacks the end of either question
	words     bool // the questions differ at most in case, accents and punctuation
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
	func(e faqEvidence) bool { return e.slug && (!e.cut || e.words) && !e.otherURL },
	func(e faqEvidence) bool { return e.name && e.cut && e.words && !e.otherURL },
}

// faqIndex holds the FAQs that the actor may change. Each matches at most one row.
type faqIndex struct{ byID, byName map[string][]*indexedFAQ }

type indexedFAQ struct {
	*desk.FAQ
	page         string // see faqops.OldPage
	short, uncut string // the question's slugify.Slug and slugify.Uncut
	taken        bool
}

var slugNumber = regexp.MustCompile(`-\d+$`)

func newFAQIndex(r desk.Reader) faqIndex {
	index := faqIndex{byID: map[string][]*indexedFAQ{}, byName: map[string][]*indexedFAQ{}}
	for _, q := range r.FAQs() {
		if !r.CanWriteFAQs(q.Library) {
			continue
		}

		entry := &indexedFAQ{FAQ: q, page: faqops.OldPage(q), short: slugify.Slug(q.Question), uncut: slugify.Uncut(q.Question)}
		if q.OldID != "" {
			index.byID[q.OldID] = append(index.byID[q.OldID], entry)
		}

		names := []string{nameKey(q.Slug)}
		if q.Slug != entry.short { // the number in "room-101" is no suffix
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

// take returns the first free FAQ that matches a row by a rule, or nil.
func (x faqIndex) take(row *faqRow, rule func(faqEvidence) bool) *desk.FAQ {
	for q, evidence := range x.candidates(row) {
		if rule(evidence) {
			q.taken = true
			return q.FAQ
		}
	}
	return nil
}

// lookalike returns a free FAQ that has only a cut short name in common with a row, or nil. Staff may
// have reworded it since the row was imported. One that they keep from patrons takes precedence.
func (x faqIndex) lookalike(row *faqRow) (found *desk.FAQ) {
	for q, e := range x.candidates(row) {
		if !e.name || !e.cut || e.otherURL || conflicts(row.OldID, q.OldID) {
			continue
		}
		if isKeptFromPatrons(q.FAQ) {
			return q.FAQ
		}
		found = cmp.Or(found, q.FAQ)
	}
	return found
}

// candidates yields the free FAQs that have a row's short name or ID. For a row that names a library,
// it yields only that library's FAQs.
func (x faqIndex) candidates(row *faqRow) iter.Seq2[*indexedFAQ, faqEvidence] {
	slugs := row.spellings(row.Slug)
	var named []*indexedFAQ
	for _, name := range slices.Concat(slugs, row.spellings(row.source.Name)) {
		named = append(named, x.byName[nameKey(name)]...)
	}

	page := faqops.OldPage(&row.FAQ)
	usableSlug := row.source.HasSlug && !faqops.IsReserved(row.Slug)
	return func(yield func(*indexedFAQ, faqEvidence) bool) {
		for i, q := range append(named, x.byID[row.OldID]...) {
			if q.taken || (row.namesLibrary && q.Library != row.Library) {
				continue
			}

			cutsRow := !strings.HasPrefix(q.Slug, row.uncut) // a suffix can also cut a slug
			cutsStored := q.short == row.source.Name && q.short != q.uncut
			evidence := faqEvidence{
				unchanged: row.Question == q.Question && row.OldID == q.OldID && page == q.page,
				id:        row.OldID != "" && row.OldID == q.OldID,
				url:       page != "" && page == q.page,
				otherURL:  conflicts(page, q.page),
				slug:      slices.Contains(slugs, q.Slug),
				name:      i < len(named),
				question:  !usableSlug && row.Question == q.Question,
				cut:       !row.source.HasSlug && (cutsRow || cutsStored),
				words:     row.uncut == q.uncut,
			}
			if !yield(q, evidence) {
				return
			}
		}
	}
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
