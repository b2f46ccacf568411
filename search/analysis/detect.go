// SPDX-License-Identifier: Apache-2.0

package analysis

import (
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

// Detector finds the languages of texts. It is safe for concurrent use.
type Detector struct {
	languages []*Language
	stopVotes map[string][]vote // by stop word; saves a lookup in each language
}

// vote is a word's evidence for the language at a position of Detector.languages.
type vote struct{ language, evidence int }

// NewDetector returns a Detector that chooses among languages, which must not be empty.
func NewDetector(languages []*Language) *Detector {
	d := &Detector{languages: languages, stopVotes: map[string][]vote{}}
	for _, l := range languages {
		for word := range l.stops {
			d.stopVotes[word] = d.poll(clue{folded: word})
		}
	}
	return d
}

// LanguagesOf returns the languages that text is written in, the main one first. Unlike
// DetectLanguage, it returns several if they fit equally well or the text mixes them, and none
// without evidence. certain is false if the evidence is weak, as in most very short messages.
func (d *Detector) LanguagesOf(text string) (found []*Language, certain bool) {
	text = desk.CutBytes(text, maxDetectBytes)
	words := make([][]vote, 0, 128)
	plain.eachWord(text, func(t Token) {
		if t.Script != Latin {
			return
		}
		if votes := d.votes(newClue(text[t.Start:t.End])); len(votes) > 0 {
			words = append(words, votes)
		}
	})

	// Each round picks the languages that best explain the words left over from the previous one.
	for required := 1; ; {
		scores := make([]int, len(d.languages))
		for _, votes := range words {
			for _, v := range votes {
				scores[v.language] += v.evidence
			}
		}

		best := slices.Max(scores)
		if best < required {
			return found, certain
		}

		certain = certain || best >= clearEvidence
		required = max(required, clearEvidence, best/minorityRatio)
		for i, l := range d.languages {
			if scores[i] == best {
				found = append(found, l)
			}
		}

		isPicked := func(v vote) bool { return scores[v.language] == best }
		words = slices.DeleteFunc(words, func(votes []vote) bool { return slices.ContainsFunc(votes, isPicked) })
	}
}

// votes is like poll, but faster for most words. The caller must not modify the result.
func (d *Detector) votes(w clue) []vote {
	if w.special == "" && w.elided == "" {
		return d.stopVotes[w.folded]
	}
	return d.poll(w)
}

// poll returns a vote for each language that w suggests.
func (d *Detector) poll(w clue) (votes []vote) {
	for i, l := range d.languages {
		if evidence := l.evidence(w); evidence > 0 {
			votes = append(votes, vote{i, evidence})
		}
	}
	return votes
}

// clue is a word prepared for language detection.
type clue struct {
	folded  string
	special string // its non-ASCII letters, in lower case
	elided  string // the part before an apostrophe
}

func newClue(word string) clue {
	c := clue{folded: Fold(word)}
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
	case l.stops[w.folded], w.elided != "" && slices.Contains(l.elision, w.elided):
		return 1
	}
	return 0
}
