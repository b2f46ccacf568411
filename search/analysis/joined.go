// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// particles are the second words of phrasal verbs such as "log in" and "check out".
var particles = map[string]bool{
	"in": true, "on": true, "off": true, "out": true, "up": true, "over": true, "back": true, "down": true,
}

// maxJoined is the maximum length in bytes of a compound formed from two words.
const maxJoined = 24

// lineEndHyphen matches end-of-line hyphenation. OCR software writes the hyphen as ¬.
var lineEndHyphen = lazyregexp.New(` ?[-\x{2010}\x{2011}\x{ad}¬] *\r?\n\s*`)

// Dehyphenate removes end-of-line hyphenation from text.
func Dehyphenate(text string) string {
	if !strings.Contains(text, "\n") {
		return text
	}
	return lineEndHyphen().ReplaceAllString(text, "")
}

// CompoundTerm returns the compound term for two adjacent tokens that may also be written as one word:
// "Wi-Fi", "e book", "log in", or a word hyphenated at a line break. A stop word is joined only
// across a hyphen or as a verb particle.
func (l *Language) CompoundTerm(text string, a, b Token) (term string, ok bool) {
	if a.Script != Latin || b.Script != Latin {
		return "", false
	}

	between := text[a.End:b.Start]
	if len(between) > 1 && Dehyphenate(between) == "" {
		return l.Stem(desk.CutBytes(a.Word+b.Word, maxTerm)), true
	}
	if len(a.Word)+len(b.Word) > maxJoined {
		return "", false
	}

	switch between {
	case "-", "\u2010", "\u2011":
	case " ", "\u00a0":
		if a.Stop || (b.Stop && !particles[b.Word]) {
			return "", false
		}
	default:
		return "", false
	}

	return l.Stem(a.Word + b.Word), true
}

// DetectLanguage returns the language with the most stop words in text. The earliest language wins
// a tie.
func DetectLanguage(languages []*Language, text string) *Language {
	l, _ := GuessLanguage(languages, text)
	return l
}

// GuessLanguage is like DetectLanguage, but also reports whether there was a single winner.
func GuessLanguage(languages []*Language, text string) (best *Language, unambiguous bool) {
	var words []string
	for _, t := range plain.Words(text) {
		if t.Script == Latin {
			words = append(words, Fold(unescape(text[t.Start:t.End])))
		}
	}

	best = languages[0]
	bestCount := 0
	for _, l := range languages {
		n := 0
		for _, word := range words {
			if l.isStopWord(word, l.bareWord(word)) {
				n++
			}
		}

		if n > bestCount {
			best = l
			bestCount = n
			unambiguous = true
		} else if n == bestCount {
			unambiguous = false
		}
	}

	return best, unambiguous
}
