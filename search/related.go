// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// relatedThreshold is the match count below which a query is expanded with similar words.
const relatedThreshold = 5

// relatedWeight is the weight of a similar word relative to the original.
const relatedWeight = 0.5

// addRelated expands each concept with similar words, such as "noise" for "loud".
func (p *planner) addRelated() {
	for _, c := range p.plan.concepts {
		if c.stop {
			continue
		}
		for _, neighbour := range meaning.Related(c.word) {
			if stem := p.index.langs[0].Stem(neighbour.Word); !c.hasTerm(stem) {
				terms := p.lookup(stem, analysis.Latin, relatedWeight*neighbour.Like)
				c.terms = append(c.terms, terms...)
				c.related = append(c.related, &concept{word: neighbour.Word, terms: terms})
			}
		}
	}
	p.addHighlights(p.plan.concepts)
}

// exactBonus exceeds any BM25 score.
const exactBonus = 1e4

// boostExact ranks documents that match the original words above those that match only similar
// ones.
func (s *searcher) boostExact(all []scoredDoc) {
	if s.exact == nil {
		return
	}
	for i, f := range all {
		if s.exact[f.segment].set.Contains(f.doc) {
			all[i].score += exactBonus
		}
	}
}

// relatedWords returns the similar words that occur in a match. Listing others could reveal words
// from chats that the user may not read.
func (s *searcher) relatedWords() (words []string) {
	for _, c := range s.plan.concepts {
		for _, r := range c.related {
			occursIn := func(m *matches) bool { return s.relatedOnly(m).Intersects(r.docs(m.index)) }
			if !slices.Contains(words, r.word) && slices.ContainsFunc(s.sets, occursIn) {
				words = append(words, r.word)
			}
		}
	}
	return words
}

// relatedOnly returns the matches of a segment that the original words did not find.
func (s *searcher) relatedOnly(m *matches) *roaring.Bitmap {
	if s.exact == nil {
		return m.set
	}
	return roaring.AndNot(m.set, s.exact[m.index].set)
}
