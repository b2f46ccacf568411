// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"sync"

	"github.com/blevesearch/vellum/levenshtein"
)

// MaxEdits is the largest distance that WithinEdits can find.
const MaxEdits = 2

// automata holds a Levenshtein automaton builder for each edit distance.
var automata = sync.OnceValue(func() (out [MaxEdits + 1]*levenshtein.LevenshteinAutomatonBuilder) {
	for n := 1; n < len(out); n++ {
		out[n], _ = levenshtein.NewLevenshteinAutomatonBuilder(uint8(n), true)
	}
	return out
})

// WithinEdits returns a function that reports whether another word is at most the given number of edits
// from word, and its distance. A transposition counts as one edit.
func WithinEdits(word string, edits int) func(other string) (distance int, near bool) {
	dfa, err := automata()[min(edits, MaxEdits)].BuildDfa(word, uint8(min(edits, MaxEdits)))
	if err != nil { // the word is too long for an automaton
		return func(string) (int, bool) { return 0, false }
	}
	return func(other string) (int, bool) {
		near, d := dfa.MatchAndDistance(other)
		return int(d), near
	}
}
