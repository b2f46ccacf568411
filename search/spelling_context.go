// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

const (
	maxTinyWord    = 3   // letters; analysis.Closest corrects only longer words
	minCommonCount = 4   // the meaning.Reader.Count from which a word is no typo
	slipWeight     = 0.6 // of a correction, relative to a word as typed
)

// correctInContext corrects the words that are too doubtful to correct alone: very short ones ("renew
// bok") and those of another language ("grup room"). The correction must occur together with all the
// query's indexed words.
func (p *planner) correctInContext() {
	var known, unknown []*concept
	var words []string
	for _, c := range p.plan.concepts {
		if c.indexed() || len(c.synonyms) > 0 {
			known = append(known, c)
			words = append(words, c.word)
		} else if c.lowercase && !c.stop {
			unknown = append(unknown, c)
		}
	}
	if len(known) == 0 || len(unknown) == 0 {
		return
	}

	var docs []*roaring.Bitmap // by segment
	for i := range p.snap.segments {
		docs = append(docs, docsWithAll(known, i))
	}

	language := meaning.For(strings.Join(words, " "))
	for _, c := range unknown {
		if p.corrections > 0 && mayBeSlip(c.word, language) {
			p.corrections--
			c.guesses = p.commonestIn(docs, undoSlip(c.word))
			p.addGuesses(c)
		}
	}
}

// mayBeSlip reports whether a word that correct leaves alone is unusual in the query's language.
func mayBeSlip(word string, language meaning.Reader) bool {
	if len(word) < 2 || strings.Trim(word, alphabet) != "" || language.Count(word) >= minCommonCount {
		return false
	}
	return len(word) <= maxTinyWord || (language.English() && isValidWord(word) && !meaning.IsEnglish(word))
}

const alphabet = "abcdefghijklmnopqrstuvwxyz"

// undoSlip returns word with a letter added or two swapped, after the first. Replacing a letter would
// turn almost any short word into another.
func undoSlip(word string) (out []string) {
	for i := 1; i <= len(word); i++ {
		for _, letter := range alphabet {
			out = append(out, word[:i]+string(letter)+word[i:])
		}
		if i+1 < len(word) {
			out = append(out, word[:i]+word[i+1:i+2]+word[i:i+1]+word[i+2:])
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// commonestIn returns the one candidate that most of docs contain, or nil if they contain none.
func (p *planner) commonestIn(docs []*roaring.Bitmap, candidates []string) (best []analysis.Guess) {
	var highest uint64
	for _, word := range candidates {
		var count uint64
		for i, s := range p.snap.segments {
			if !docs[i].IsEmpty() {
				count += docs[i].AndCardinality(bitmapOf(s.postings(wordField, word)))
			}
		}

		if count > highest {
			highest = count
			best = []analysis.Guess{{Word: word, Weight: slipWeight}}
		}
	}
	return best
}
