// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// relatedThreshold is the match count below which a query is expanded with similar words.
const relatedThreshold = 5

// relatedWeight is the weight of a similar word relative to the original.
const relatedWeight = 0.5

// If a query has exact matches, a word's similar words may together occur in this many times as many
// documents as the word itself. Commoner ones are broader terms, which would bury those matches.
const maxRelatedRatio = 4

// addRelated expands each concept with similar words, such as "noise" for "loud". hasExact says whether
// the query has matches without them.
func (p *planner) addRelated(hasExact bool) {
	for _, c := range p.plan.concepts {
		if c.stop {
			continue
		}

		budget := maxRelatedRatio * p.snap.frequency(c)
		for _, neighbour := range meaning.Related(c.word) {
			stem := p.index.langs[0].Stem(neighbour.Word)
			ambiguous := len(neighbour.Word) <= 2 // "ai" is also in "j'ai"
			if ambiguous || c.hasTerm(stem) || isFragment(neighbour.Word, c.word) || isFragment(stem, c.word) {
				continue
			}

			related := &concept{word: neighbour.Word, terms: p.lookup(stem, analysis.Latin, relatedWeight*neighbour.Like)}
			if hasExact {
				docs := p.snap.frequency(related)
				if docs > budget {
					continue
				}
				budget -= docs
			}
			c.terms = append(c.terms, related.terms...)
			c.related = append(c.related, related)
		}
	}
	p.addHighlights(p.plan.concepts)
}

// isFragment reports whether word is a compound of part, as "chatgpt" is of "chat". Their vectors are
// close because of the spelling. A short ending, as in "printer", makes no compound.
func isFragment(part, word string) bool {
	const maxEnding = 2
	return len(word) > len(part)+maxEnding && strings.Contains(word, part)
}

// frequency returns the number of documents that contain c.
func (sn *snapshot) frequency(c *concept) (docs uint64) {
	for i := range sn.segments {
		docs += c.docs(i).GetCardinality()
	}
	return docs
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
