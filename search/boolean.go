// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/query"
)

// disjunction is a group of alternatives joined by OR, one of which must hold.
type disjunction struct {
	words    [][]*concept
	excluded [][]*concept
	phrases  []*phrase
	filters  []query.Filter

	// satisfied holds, by segment, the matches that need no phrase verification.
	satisfied []*roaring.Bitmap
}

// addDisjunction adds one of query.Query.AnyOf to the plan.
func (p *planner) addDisjunction(group query.Query) {
	d := &disjunction{filters: group.Filters, satisfied: make([]*roaring.Bitmap, len(p.snap.segments))}
	either := &concept{count: 1}
	for _, c := range group.Clauses {
		sub := p.subplan(c)
		p.plan.numbers = append(p.plan.numbers, sub.numbers...)
		d.excluded = append(d.excluded, sub.excluded...)
		d.phrases = append(d.phrases, sub.phrases...)
		if len(sub.concepts) == 0 {
			continue
		}

		either.synonyms = append(either.synonyms, sub.concepts)
		if len(sub.phrases) == 0 {
			d.words = append(d.words, sub.concepts)
		}
	}

	// The group ranks like one word, unless a document can satisfy it without containing any.
	alternatives := len(group.Clauses) + len(group.Filters)
	if len(either.synonyms) == alternatives {
		p.plan.concepts = append(p.plan.concepts, either)
	}
	if len(d.words) < alternatives {
		p.plan.anyOf = append(p.plan.anyOf, d)
	}
	p.addHighlights([]*concept{either})
}

// subplan plans one alternative. It does not correct spelling, since alternatives are often
// deliberate variants that may not occur.
func (p *planner) subplan(c query.Clause) *plan {
	sub := *p
	sub.plan = &plan{highlights: p.plan.highlights}
	sub.byTerm = map[string]*concept{}
	sub.corrections = 0
	sub.addClauses([]query.Clause{c})

	p.expansions = sub.expansions
	p.compounds = sub.compounds
	p.truncated = sub.truncated
	return sub.plan
}

// applyDisjunction restricts m to the documents that may satisfy d. Phrases are verified later.
func (s *searcher) applyDisjunction(m *matches, d *disjunction) {
	satisfied := roaring.New()
	for _, words := range d.words {
		satisfied.Or(docsWithAll(words, m.index))
	}
	for _, words := range d.excluded {
		satisfied.Or(roaring.AndNot(m.set, docsWithAll(words, m.index)))
	}

	for _, f := range d.filters {
		docs := s.evalFilter(m, f)
		if f.Not {
			docs = roaring.AndNot(m.set, docs)
		}
		satisfied.Or(docs)
	}
	d.satisfied[m.index] = satisfied

	possible := satisfied.Clone()
	for _, ph := range d.phrases {
		if ph.negated {
			return // any document may lack the phrase
		}
		possible.Or(docsWithAll(ph.words, m.index))
	}
	m.set.And(possible)
}

// excludeConversations drops the chats and tickets that have an excluded word or phrase in any
// message, if results are grouped. Otherwise their other messages would still match.
func (s *searcher) excludeConversations() {
	negated := slices.DeleteFunc(slices.Clone(s.plan.phrases), func(ph *phrase) bool { return !ph.negated })
	if !s.opts.Group || len(s.plan.excluded)+len(negated) == 0 {
		return
	}

	kept := roaring.New()
	for _, m := range s.sets {
		for doc := range roaring.Values(m.set) {
			kept.Add(m.cols.chats[doc])
		}
	}

	for _, m := range s.sets {
		for _, words := range s.plan.excluded {
			for doc := range roaring.Values(s.visibleWithAll(words, m.segmentReader)) {
				kept.Remove(m.cols.chats[doc])
			}
		}
	}
	s.removeWithPhrases(kept, negated)

	kept.Add(0) // documents that belong to no conversation
	for _, m := range s.sets {
		for _, doc := range m.set.ToArray() {
			if !kept.Contains(m.cols.chats[doc]) {
				m.set.Remove(doc)
			}
		}
	}
}

// removeWithPhrases removes from chats the numbers of those that contain one of the phrases, or that there is
// no time to verify. It finishes one chat after another, newest first.
func (s *searcher) removeWithPhrases(chats *roaring.Bitmap, phrases []*phrase) {
	type candidate struct {
		chat, doc uint32
		segment   *segmentReader
		phrase    *phrase
	}

	var candidates []candidate
	for _, sg := range s.snap.segments {
		for _, ph := range phrases {
			for doc := range roaring.Values(s.visibleWithAll(ph.words, sg)) {
				if chat := sg.cols.chats[doc]; chats.Contains(chat) {
					candidates = append(candidates, candidate{chat, doc, sg, ph})
				}
			}
		}
	}
	slices.SortFunc(candidates, func(a, b candidate) int { return cmp.Compare(b.chat, a.chat) })

	for _, c := range candidates {
		if !chats.Contains(c.chat) {
			continue
		}
		if found, known := s.findPhrase(c.segment, c.doc, c.phrase, exclusionShare); found || !known {
			chats.Remove(c.chat)
		}
	}
}
