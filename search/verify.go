// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
)

// Term positions are not indexed, since they would grow the index by half. Phrases are verified
// against the stored text instead, and normally only for documents that reach the page.

// The shares of Options.Timeout after which verification stops. Exclusions come first, and must leave time
// for the page. The rest of the timeout is for assembling the result.
const (
	exclusionShare    = 0.5
	verificationShare = 0.8
)

// matchesPhrases reports whether a document is known to contain all required phrases and no excluded one.
func (s *searcher) matchesPhrases(sg *segmentReader, doc uint32) bool {
	if !s.plan.hasPhrases() {
		return true
	}

	holds := func(ph *phrase) bool {
		found, known := s.findPhrase(sg, doc, ph, verificationShare)
		return known && found != ph.negated
	}

	for _, d := range s.plan.anyOf {
		if !d.satisfied[sg.index].Contains(doc) && !slices.ContainsFunc(d.phrases, holds) {
			return false
		}
	}
	return !slices.ContainsFunc(s.plan.phrases, func(ph *phrase) bool { return !holds(ph) })
}

// findPhrase reports whether a document contains a phrase. If that is not known before a share of the timeout
// has passed, the result becomes Partial.
func (s *searcher) findPhrase(sg *segmentReader, doc uint32, ph *phrase, share float64) (found, known bool) {
	v := s.verification.verdictsFor(verdictKey{sg.cols, ph.key, s.opts.messagesOnly})
	if v.checked.Contains(doc) {
		return v.found.Contains(doc), true
	}

	deadline := s.verification.deadline(s.opts.Timeout, share)
	if s.verification.now().After(deadline) || s.snap.aborted() {
		s.outOfTime = true
		return false, false
	}

	if s.lastRead.segment != sg || s.lastRead.doc != doc { // a query may have several phrases
		s.lastRead = tokenizedDoc{sg, doc, s.storedTokens(sg, doc)}
	}

	v.checked.Add(doc)
	if found = slices.ContainsFunc(s.lastRead.texts, ph.occursIn); found {
		v.found.Add(doc)
	}
	return found, true
}

// tokenizedDoc holds the tokens of each of a document's stored texts.
type tokenizedDoc struct {
	segment *segmentReader
	doc     uint32
	texts   [][]analysis.Token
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
		values = append(values, detailTexts(sg.withRenamedTags(doc, d.details))...)
	}
	if whole := analysis.Dehyphenate(d.text); whole != d.text {
		values = append(values, whole)
	}

	language := s.index.storedAnalyzer(d).languages[0]
	for _, v := range values {
		tokens := language.Words(v)
		for i, t := range tokens {
			tokens[i].Term, _ = symbolTerm(t, v)
		}
		texts = append(texts, tokens)
	}
	return texts
}

// verifyAll removes the documents that lack a phrase, and those for which there is no time.
func (s *searcher) verifyAll() {
	for _, m := range s.sets {
		kept := roaring.New()
		for doc := range roaring.Values(m.set) {
			if s.matchesPhrases(m.segmentReader, doc) {
				kept.Add(doc)
			}
		}
		m.set = kept
	}
}

// mayMatchPhrases reports whether any candidate, by segment, has the phrases or could not be verified in time.
func (s *searcher) mayMatchPhrases(candidates []*roaring.Bitmap) bool {
	defer func(before bool) { s.outOfTime = before }(s.outOfTime) // the candidates need not be part of the result

	for i, set := range candidates {
		for doc := range roaring.Values(set) {
			if s.matchesPhrases(s.snap.segments[i], doc) || s.outOfTime {
				return true
			}
		}
	}
	return false
}

func newPhrase(words []*concept, negated bool) *phrase {
	var key strings.Builder
	for _, c := range words {
		fmt.Fprintf(&key, "%q %q %t,", c.word, c.spellings, c.needsSymbol)
	}
	return &phrase{words: words, negated: negated, key: key.String()}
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
