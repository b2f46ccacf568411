// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
)

// Term positions are not indexed, since they would grow the index by half. Phrases are verified
// against the stored text instead, and normally only for documents that reach the page.

// matchesPhrases reports whether a document contains all required phrases and no excluded one.
func (s *searcher) matchesPhrases(sg *segmentReader, doc uint32) bool {
	if s.phrasesVerified || !s.plan.hasPhrases() {
		return true
	}
	if s.snap.aborted() {
		return false
	}

	texts := s.storedTokens(sg, doc)
	holds := func(ph *phrase) bool { return slices.ContainsFunc(texts, ph.occursIn) != ph.negated }
	for _, d := range s.plan.anyOf {
		if !d.satisfied[sg.index].Contains(doc) && !slices.ContainsFunc(d.phrases, holds) {
			return false
		}
	}
	return !slices.ContainsFunc(s.plan.phrases, func(ph *phrase) bool { return !holds(ph) })
}

// hasPhrases reports whether matches need to be verified against the stored text.
func (p *plan) hasPhrases() bool {
	return len(p.phrases) > 0 || slices.ContainsFunc(p.anyOf, func(d *disjunction) bool { return len(d.phrases) > 0 })
}

// storedTokens returns the tokens of each of a document's stored texts.
func (s *searcher) storedTokens(sg *segmentReader, doc uint32) (texts [][]analysis.Token) {
	d := sg.stored(doc)
	values := append([]string{d.title, d.text}, d.people...)
	if !s.opts.messagesOnly {
		values = append(values, detailTexts(d.details)...)
	}
	if whole := analysis.Unbroken(d.text); whole != d.text {
		values = append(values, whole)
	}

	language := s.index.storedAnalyzer(d).languages[0]
	for _, v := range values {
		tokens := language.Tokens(v)
		for i, t := range tokens {
			tokens[i].Term, _ = symbolTerm(t, v) // phrases need no stems
		}
		texts = append(texts, tokens)
	}
	return texts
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
	sameWord := func(t analysis.Token, c *concept) bool {
		if c.needsSymbol {
			return t.Term == c.word
		}
		inBigram := t.Script == analysis.CJK && strings.Contains(t.Word, c.word)
		return inBigram || slices.Contains(c.spellings, t.Word)
	}

	for i := range len(text) - len(ph.words) + 1 {
		if slices.EqualFunc(text[i:i+len(ph.words)], ph.words, sameWord) {
			return true
		}
	}
	return false
}
