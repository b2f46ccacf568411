// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"hash/maphash"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
)

// specialLetters lists the non-ASCII letters of each language's alphabet.
var specialLetters = map[string]string{
	"de": "äöüß",
	"es": "áéíóúñ",
	"fr": "àâçéèêëîïôùûœ",
	"pt": "áàâãçéêíóôõú",
	"tr": "çğıöşü",
}

const (
	maxDetectBytes = 8 << 10 // only the start of a text is examined
	clearEvidence  = 2       // two stop words, or one word with special letters
	minorityRatio  = 10      // a further language needs a tenth of the first one's evidence
)

// LanguagesOf returns the languages that text is written in, the main one first. Unlike
// DetectLanguage, it returns several if they fit equally well or the text mixes them, and none
// without evidence. certain is false if the evidence is weak, as in most very short messages.
func LanguagesOf(languages []*Language, text string) (found []*Language, certain bool) {
	text = desk.CutBytes(text, maxDetectBytes)
	tokens := plain.Tokens(text)
	words := make([]clue, 0, len(tokens))
	for _, t := range tokens {
		if t.Script == Latin {
			words = append(words, newClue(text[t.Start:t.End]))
		}
	}

	// Each round picks the languages that best explain the words left over from the previous one.
	for required := 1; ; {
		scores := make([]int, len(languages))
		for i, l := range languages {
			for _, w := range words {
				scores[i] += l.evidence(w)
			}
		}

		best := slices.Max(scores)
		if best < required {
			return found, certain
		}

		certain = certain || best >= clearEvidence
		required = max(required, clearEvidence, best/minorityRatio)
		for i, l := range languages {
			if scores[i] == best {
				found = append(found, l)
				words = slices.DeleteFunc(words, func(w clue) bool { return l.evidence(w) > 0 })
			}
		}
	}
}

// clue is a word prepared for language detection.
type clue struct {
	folded  string
	slot    uint16 // stopSlot of folded
	special string // its non-ASCII letters, in lower case
	elided  string // the part before an apostrophe
}

func newClue(word string) clue {
	c := clue{folded: Fold(word)}
	c.slot = stopSlot(c.folded)
	for _, r := range word {
		if r >= utf8.RuneSelf && !IsApostrophe(r) {
			c.special += strings.ToLower(string(r))
		}
	}

	if before, _, ok := strings.Cut(c.folded, "'"); ok {
		c.elided = before
	}
	return c
}

// evidence returns how strongly a word suggests l.
func (l *Language) evidence(w clue) int {
	switch {
	case w.special != "" && strings.Trim(w.special, specialLetters[l.Code]) == "":
		return clearEvidence
	case l.cyrillic && strings.ContainsFunc(w.special, isCyrillic):
		return clearEvidence
	case l.stopSlots[w.slot] && l.stops[w.folded], w.elided != "" && slices.Contains(l.elision, w.elided):
		return 1
	}
	return 0
}

// numStopSlots is the size of Language.stopSlots, a Bloom filter with one hash function. Detection
// looks up every word in every language, and nearly all of those lookups miss.
const numStopSlots = 4096

var stopSeed = maphash.MakeSeed()

func stopSlot(word string) uint16 { return uint16(maphash.String(stopSeed, word) % numStopSlots) }
