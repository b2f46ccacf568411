// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"cmp"
	"iter"
	"math/bits"
	"slices"
	"strings"
	"unicode/utf8"
)

// Vocabulary is a word list for spelling correction. The zero value is empty.
type Vocabulary struct {
	text      string         // the folded words, concatenated
	ends      []uint32       // end offset of each word in text
	letters   []uint32       // letterSet of each word
	originals map[int]string // original spelling by word index, if folding changed it
}

// NewVocabulary builds a Vocabulary. Pass whole words rather than stems, because corrections are
// shown to users.
func NewVocabulary(words iter.Seq[string]) *Vocabulary {
	v := &Vocabulary{originals: map[int]string{}}
	var text []byte
	for w := range words {
		folded := Fold(w)
		if folded != w {
			v.originals[len(v.ends)] = w
		}
		text = append(text, folded...)
		v.ends = append(v.ends, uint32(len(text)))
		v.letters = append(v.letters, letterSet(folded))
	}

	v.text = string(text)
	return v
}

// Guess is a candidate spelling correction.
type Guess struct {
	Word   string  // original spelling, with accents
	Weight float64 // below 1; decreases with edit distance and rank

	edits          int
	initialPenalty int // 1 if the first letter differs, otherwise 0
	count          int
}

// maxGuesses limits the guesses for one word.
const maxGuesses = 3

// Closest returns spelling corrections for a folded word, or nil if it is short or contains a
// digit. Only candidates at the smallest edit distance are kept. Those with the same first letter
// rank first, then the most frequent. count is called only for near matches, and returns a
// candidate's frequency, or 0 to exclude it.
func Closest(word string, count func(word string) int, from ...*Vocabulary) []Guess {
	letters := utf8.RuneCountInString(word)
	if letters < 4 || strings.ContainsAny(word, "0123456789") {
		return nil
	}

	edits := 1
	if letters >= 7 {
		edits = MaxEdits
	}

	var near []Guess
	within := WithinEdits(word, edits)
	for _, v := range from {
		near = v.appendNear(near, word, edits, within)
	}

	slices.SortFunc(near, compareGuesses)
	var best []Guess
	for _, g := range slices.Compact(near) {
		if len(best) > 0 && g.edits > best[0].edits {
			break
		}
		if g.edits+g.initialPenalty > MaxEdits { // too different, such as "lending" for "funding"
			continue
		}

		g.count = count(g.Word)
		if g.count > 0 {
			best = append(best, g)
		}
	}

	slices.SortFunc(best, compareGuesses)
	best = best[:min(len(best), maxGuesses)]
	for i, g := range best {
		best[i].Weight = (1 - 1.2*float64(g.edits)/float64(letters)) * (1 - 0.3*float64(g.initialPenalty)) / float64(i+1)
	}
	return best
}

func compareGuesses(a, b Guess) int {
	return cmp.Or(
		cmp.Compare(a.edits, b.edits),
		cmp.Compare(a.initialPenalty, b.initialPenalty),
		cmp.Compare(b.count, a.count),
		cmp.Compare(a.Word, b.Word),
	)
}

// appendNear appends the vocabulary words within the given edit distance of word. Cheap checks on
// letter sets and length reject most words before the automaton runs.
func (v *Vocabulary) appendNear(out []Guess, word string, edits int, within func(string) (int, bool)) []Guess {
	letters := letterSet(word)
	start := uint32(0)
	first, _ := utf8.DecodeRuneInString(word)
	for i, end := range v.ends {
		other := v.text[start:end]
		start = end
		// One edit changes at most two bits of the letter set.
		if bits.OnesCount32((v.letters[i]^letters)&^nonASCIIBit) > 2*edits {
			continue
		}
		bothASCII := (v.letters[i]|letters)&nonASCIIBit == 0
		lengthDiff := len(other) - len(word)
		if bothASCII && max(lengthDiff, -lengthDiff) > edits {
			continue
		}

		if d, ok := within(other); ok {
			g := Guess{Word: cmp.Or(v.originals[i], other), edits: d}
			if r, _ := utf8.DecodeRuneInString(other); r != first {
				g.initialPenalty = 1
			}
			out = append(out, g)
		}
	}

	return out
}

// nonASCIIBit is set in the letterSet of a word with multi-byte characters.
const nonASCIIBit = 1 << 31

// letterSet returns a bit set of the letters in word. Characters outside a-z are hashed into five
// bits.
func letterSet(word string) (set uint32) {
	for _, r := range word {
		if r >= 'a' && r <= 'z' {
			set |= 1 << (r - 'a')
		} else {
			set |= 1 << (26 + r%5)
		}
		if r >= utf8.RuneSelf {
			set |= nonASCIIBit
		}
	}
	return set
}
