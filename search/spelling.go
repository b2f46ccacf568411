// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// Limits on query expansion, which bound the cost of a search.
const (
	maxCorrected        = 12     // spelling corrections per query
	maxExpansions       = 1024   // terms per prefix
	maxTotalExpansions  = 2048   // terms for all prefixes together
	maxCompounds        = 128    // German compounds per word
	maxTotalCompounds   = 384    // German compounds per query
	maxPrefixCandidates = 20_000 // candidate terms scanned per prefix
)

// shortWord is the maximum length at which a correction must keep the first letter: "bike" is not a
// typo for "like".
const shortWord = 5

// isValidWord reports whether the embedding table knows a folded word in any language. "Lost" is not
// a typo for "last" just because no chat has it.
func isValidWord(word string) bool {
	_, known := meaning.Reader{}.Vector(word)
	return known
}

// correct expands a word that is not in the index with its spelling corrections. Indexed words are
// never corrected, because that loses more good results than it gains.
func (p *planner) correct(c *concept, t analysis.Token) {
	if t.Script != analysis.Latin || p.corrections == 0 || p.snap.aborted() || isValidWord(t.Word) {
		return
	}

	p.corrections--
	count := func(word string) (n int) {
		for _, s := range p.snap.segments {
			if l := s.postings(wordField, word); l != nil {
				n += int(l.Count())
			}
		}
		return n
	}

	closest := func(word string) []analysis.Guess {
		return slices.DeleteFunc(analysis.Closest(word, count, p.snap.vocabularies()...), func(g analysis.Guess) bool {
			return len(word) <= shortWord && analysis.Fold(g.Word)[0] != word[0]
		})
	}

	c.guesses = closest(t.Word)
	if len(c.guesses) == 0 && t.Term != t.Word { // "borowing", where only "borrow" occurs
		c.guesses = closest(t.Term)
	}

	p.addGuesses(c)
}

// addGuesses adds the terms of c's spelling corrections.
func (p *planner) addGuesses(c *concept) {
	for _, g := range c.guesses {
		for _, form := range slices.Concat(p.tokens(g.Word)...) {
			if !c.hasTerm(form.Term) {
				c.terms = append(c.terms, p.lookup(form.Term, form.Script, g.Weight)...)
			}
		}
	}
}

// vocabularies returns each segment's word list. The lists are cached, because segments are
// immutable and scanning their dictionaries takes longer than the rest of a search.
func (sn *snapshot) vocabularies() (all []*analysis.Vocabulary) {
	for _, s := range sn.segments {
		if sn.aborted() {
			break
		}
		load := func() *analysis.Vocabulary { return analysis.NewVocabulary(s.terms(wordField, "")) }
		all = append(all, s.cols.words.get(sn, load))
	}
	return all
}

// warmVocabularies preloads the vocabularies, so that the first misspelt query does not have to.
// Loading takes seconds for a million messages.
func (f *Indexer) warmVocabularies(ctx context.Context) {
	if err := f.index.view(ctx, func(r *snapshot) { r.vocabularies() }); err != nil && ctx.Err() == nil {
		f.log.Warn("failed to preload the spelling dictionary; the first search will load it", "err", err)
	}
}

// corrections maps each misspelt word to its best correction that occurs in a match. Reporting
// others could reveal words from chats that the user may not read.
func (s *searcher) corrections() map[string]string {
	out := map[string]string{}
	for _, c := range s.plan.concepts {
		for _, g := range slices.Backward(c.guesses) {
			occursIn := func(m *matches) bool { return m.set.Intersects(bitmapOf(m.postings(wordField, g.Word))) }
			if slices.ContainsFunc(s.sets, occursIn) {
				out[c.word] = g.Word
			}
		}
	}

	return out
}

// addPrefix adds a prefix clause. Only the last token of text is a prefix; earlier ones are
// ordinary words.
func (p *planner) addPrefix(text string) {
	all := p.tokens(text)
	if len(all) == 0 {
		return
	}

	last := all[len(all)-1][0]
	p.addWord(text[:last.Start])
	c := p.concept(all[len(all)-1], text)
	c.stop = false
	p.expandPrefix(c, last)
	if !c.indexed() {
		p.correct(c, last)
	}

	p.plan.concepts = append(p.plan.concepts, c)
}

// expandPrefix adds the most frequent terms that start with t to c, which already has the exact
// term.
func (p *planner) expandPrefix(c *concept, t analysis.Token) {
	if p.expansions == 0 {
		p.truncated = append(p.truncated, t.Word+"*")
		return
	}

	counts := map[string]uint64{}
	for name := range fieldNames {
		p.snap.countCompletions(fieldName(fieldOf(name, t.Script)), t.Word, counts, maxPrefixCandidates)
	}
	p.snap.countRenamedTagCompletions(t.Word, counts)

	delete(counts, t.Term)
	all := slices.SortedFunc(maps.Keys(counts), func(a, b string) int {
		return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b))
	})
	if limit := min(maxExpansions, p.expansions); len(all) > limit {
		all = all[:limit]
		p.truncated = append(p.truncated, t.Word+"*")
	}

	p.expansions -= len(all)
	for _, text := range all {
		c.terms = append(c.terms, p.lookup(text, t.Script, 1)...)
	}
}
