// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"regexp"
	"strings"

	"refdesk/cluster/desk"
)

// particles are written apart from the verb before them: log in, check out.
var particles = map[string]bool{"in": true, "on": true, "off": true, "out": true, "up": true, "over": true, "back": true, "down": true}

// maxJoined limits the length of two words that may be one, in bytes.
const maxJoined = 24

// lineEnd matches a hyphen that breaks a word at the end of a line. Programs that read scans write ¬ for it.
var lineEnd = regexp.MustCompile(` ?[-\x{2010}\x{2011}\x{ad}¬] *\r?\n\s*`)

// Unbroken returns a text with the words joined that are broken at the ends of its lines.
func Unbroken(text string) string {
	if !strings.Contains(text, "\n") {
		return text
	}
	return lineEnd.ReplaceAllString(text, "")
}

// Joined returns the term of two neighbouring words of a text that are also written as one: Wi-Fi, e book, log in, and the halves of a word
// that is broken at the end of a line. A small word joins only behind a hyphen or as a verb's particle.
func (l *Language) Joined(text string, a, b Token) (term string, ok bool) {
	if a.Script != Latin || b.Script != Latin {
		return "", false
	}
	between := text[a.End:b.Start]
	if len(between) > 1 && Unbroken(between) == "" {
		return l.Stem(desk.CutBytes(a.Word+b.Word, maxTerm)), true
	}
	if len(a.Word)+len(b.Word) > maxJoined {
		return "", false
	}
	switch between {
	case "-", "\u2010", "\u2011":
	case " ", "\u00a0":
		if a.Stop || b.Stop && !particles[b.Word] {
			return "", false
		}
	default:
		return "", false
	}
	return l.Stem(a.Word + b.Word), true
}

// DetectLanguage guesses in which of some languages a text is written, by its small words: those of another language are no stop words in
// it. When nothing tells, it is the first.
func DetectLanguage(languages []*Language, text string) *Language {
	l, _ := GuessLanguage(languages, text)
	return l
}

// GuessLanguage does the same as DetectLanguage, and reports whether no other language has as many of the text's small words.
func GuessLanguage(languages []*Language, text string) (best *Language, clear bool) {
	best, most := languages[0], 0
	for _, l := range languages {
		n := 0
		for _, t := range l.Tokens(text) {
			if t.Stop {
				n++
			}
		}
		if n > most {
			best, most, clear = l, n, true
		} else if n == most {
			clear = false
		}
	}
	return best, clear
}
