// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/query"
)

// matches are the documents of one segment that match a plan.
type matches struct {
	*segmentReader
	concepts []*roaring.Bitmap
	set      *roaring.Bitmap
	narrowed bool // set is smaller than the union of concepts
}

// docs returns the documents of segment i that contain a concept.
func (c *concept) docs(i int) *roaring.Bitmap {
	var sets []*roaring.Bitmap
	for _, t := range c.allTerms() {
		if t.tag != nil || t.postings[i] != nil {
			sets = append(sets, t.docs(i))
		}
	}

	for _, synonym := range c.synonyms {
		sets = append(sets, docsWithAll(synonym, i))
	}
	return union(sets)
}

// docsWithAll returns the documents of segment i that contain every concept.
func docsWithAll(all []*concept, i int) *roaring.Bitmap {
	sets := make([]*roaring.Bitmap, len(all))
	for n, c := range all {
		sets[n] = c.docs(i)
		if sets[n].IsEmpty() {
			return roaring.New()
		}
	}
	return roaring.FastAnd(sets...)
}

// match finds the matching documents according to Options.Mode. relaxed is true if no document had
// all concepts and it fell back to matching any.
func (s *searcher) match() (relaxed bool) {
	s.sets = nil
	for _, seg := range s.snap.segments {
		m := &matches{segmentReader: seg}
		for _, c := range s.plan.concepts {
			m.concepts = append(m.concepts, c.docs(m.index))
		}
		s.sets = append(s.sets, m)
	}

	if s.opts.Mode == Any {
		s.computeSets(true)
		return false
	}

	relaxed = !s.computeSets(false) && s.opts.Mode == AllOrAny && len(s.plan.concepts) > 1
	if relaxed {
		s.computeSets(true)
	}
	return relaxed
}

// computeSets computes the matching documents of each segment and reports whether there are any.
func (s *searcher) computeSets(matchAny bool) (nonEmpty bool) {
	p := s.plan
	for _, m := range s.sets {
		switch {
		case s.snap.aborted():
			m.set = roaring.New()
			continue
		case len(p.concepts) == 0:
			m.set = m.liveDocs()
		case matchAny:
			m.set = roaring.FastOr(m.concepts...)
		default:
			m.set = roaring.FastAnd(m.concepts...)
		}

		constrained := len(p.phrases)+len(p.excluded)+len(p.filters)+len(p.anyOf) > 0
		scoped := s.opts.Kinds != nil || s.opts.Depts != nil || s.opts.hidesComments()
		m.narrowed = !matchAny || constrained || scoped

		for i, c := range p.concepts {
			if c.required {
				m.set.And(m.concepts[i])
				m.narrowed = true
			}
		}
		for _, ph := range p.phrases {
			if !ph.negated {
				m.set.And(docsWithAll(ph.words, m.index))
			}
		}

		for _, parts := range p.excluded {
			m.set.AndNot(docsWithAll(parts, m.index))
		}

		s.applyScope(m)
		s.applyFilters(m)
		for _, d := range p.anyOf {
			s.applyDisjunction(m, d)
		}
	}

	s.excludeConversations()
	s.applyPeriod()
	return slices.ContainsFunc(s.sets, func(m *matches) bool { return !m.set.IsEmpty() })
}

// keepKinds restricts m to some kinds of documents; nil means all.
func (m *matches) keepKinds(kinds []Kind) {
	var values []string
	for _, k := range kinds {
		values = append(values, string(k))
	}

	if values != nil {
		m.set = roaring.And(m.set, m.docsWithValue("kind", values...))
		m.narrowed = true
	}
}

// applyScope restricts m to the requested kinds and to the documents that the user may see.
func (s *searcher) applyScope(m *matches) {
	m.keepKinds(s.opts.Kinds)
	if s.opts.Depts != nil && !m.set.IsEmpty() {
		own := roaring.AndNot(m.docsWithValue("staff", s.opts.Staff), m.docsWithValue(formerKey, s.opts.Staff))
		m.set.And(roaring.FastOr(
			m.docsWithValue("dept", s.opts.Depts...),
			own,
			m.docsWithValue(partnerKey, s.opts.memberOf...),
		))
	}
	m.set.AndNot(s.hiddenComments(m.segmentReader))
}

// applyFilters restricts m by the query's filters. Repeated dept, staff, patron and id filters are
// ORed, since a document usually has one such value. All others are ANDed.
func (s *searcher) applyFilters(m *matches) {
	either := map[query.Key][]*roaring.Bitmap{}
	for _, f := range s.plan.filters {
		if m.set.IsEmpty() {
			return
		}
		switch b := s.evalFilter(m, f); {
		case f.Not:
			m.set.AndNot(b)
		case f.Key == query.Dept || f.Key == query.Staff || f.Key == query.Patron || f.Key == query.ID:
			either[f.Key] = append(either[f.Key], b)
		default:
			m.set.And(b)
		}
	}

	for _, sets := range either {
		m.set.And(union(sets))
	}
}

// evalFilter returns the documents that match a filter.
func (s *searcher) evalFilter(m *matches, f query.Filter) *roaring.Bitmap {
	switch f.Key {
	case query.During, query.Since, query.Before, query.After, query.Last:
		return m.between(f.Span(s.opts.Now, s.opts.Zone))
	case query.ID:
		return roaring.FastOr(m.docsWithID(f.Value), m.inChat(f.Value), m.docsWithValue(aliasKey, strings.TrimPrefix(f.Value, "#")))
	case query.Rating:
		return s.withVisibleRating(m.segmentReader, m.docsWithValue("rating", ratings(f)...))
	case query.Patron:
		return s.patronDocs(m.segmentReader, f)
	case query.Tag:
		return s.opts.tagRenames.docs(m.segmentReader, f.Value)
	case query.Has:
		if f.Value == "rating" {
			return s.evalFilter(m, query.Filter{Key: query.Rating, Op: ">=", Value: "1"})
		}
	}
	return m.docsWithValue(string(f.Key), f.Value)
}

// ratings returns the ratings that satisfy a rating filter.
func ratings(f query.Filter) []string {
	all := []string{"1", "2", "3", "4", "5"}
	n := f.Number()
	return map[string][]string{"<": all[:n-1], "<=": all[:n], "": all[n-1 : n], ">=": all[n-1:], ">": all[n:]}[f.Op]
}

// between returns the matches dated within [from, to). A zero time means unbounded.
func (m *matches) between(from, to time.Time) *roaring.Bitmap {
	lo := from.UnixMilli()
	hi := to.UnixMilli()
	var in []uint32
	for it := m.set.Iterator(); it.HasNext(); {
		doc := it.Next()
		t := m.cols.times[doc]
		if t != 0 && (from.IsZero() || t >= lo) && (to.IsZero() || t < hi) {
			in = append(in, doc)
		}
	}

	return roaring.BitmapOf(in...)
}

// inChat returns the matches that belong to the chat or ticket with the given number.
func (m *matches) inChat(number string) *roaring.Bitmap {
	b := roaring.New()
	n, err := strconv.ParseUint(strings.TrimPrefix(number, "#"), 10, 32)
	if err != nil || n == 0 {
		return b
	}

	for it := m.set.Iterator(); it.HasNext(); {
		if doc := it.Next(); m.cols.chats[doc] == uint32(n) {
			b.Add(doc)
		}
	}
	return b
}
