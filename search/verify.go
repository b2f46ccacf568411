// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
)

// Term positions are not indexed, since they would grow the index by half. Phrases are verified
// against the stored text instead, and normally only for documents that reach the page.

// matchesPhrases reports whether a document contains all required phrases and no excluded one.
func (s *searcher) matchesPhrases(sg *segmentReader, doc uint32) bool {
	if s.phrasesVerified || len(s.plan.phrases) == 0 {
		return true
	}
	if s.snap.aborted() {
		return false
	}

	d := sg.stored(doc)
	values := append([]string{d.title, d.text}, d.people...)
	if whole := analysis.Unbroken(d.text); whole != d.text {
		values = append(values, whole)
	}

	var texts [][]analysis.Token
	for _, v := range values {
		texts = append(texts, s.index.langs[0].Tokens(v))
	}

	violated := func(ph *phrase) bool { return slices.ContainsFunc(texts, ph.occursIn) == ph.negated }
	return !slices.ContainsFunc(s.plan.phrases, violated)
}

// verifyAll checks the phrases in every document, for exact counts.
func (s *searcher) verifyAll() {
	for _, m := range s.sets {
		kept := roaring.New()
		for it := m.set.Iterator(); it.HasNext(); {
			if doc := it.Next(); s.matchesPhrases(m.segmentReader, doc) {
				kept.Add(doc)
			}
		}
		m.set = kept
	}
	s.phrasesVerified = true
}

// occursIn reports whether text contains the phrase.
func (ph *phrase) occursIn(text []analysis.Token) bool {
	sameWord := func(t analysis.Token, c *concept) bool { return t.Word == c.word }
	for i := range len(text) - len(ph.words) + 1 {
		if slices.EqualFunc(text[i:i+len(ph.words)], ph.words, sameWord) {
			return true
		}
	}
	return false
}
