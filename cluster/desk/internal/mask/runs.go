// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"
	"unicode"
)

// runLen is the number of consecutive words that count as a repetition.
const runLen = 4

type wordRun [runLen]string

// Runs recognises parts of messages, whatever their case, punctuation and wrapping.
type Runs struct {
	runs  map[wordRun]bool // a message shorter than runLen is one run
	words map[string]bool
}

// NewRuns indexes messages, except for the lines that they quote with ">".
func NewRuns(messages ...string) Runs {
	r := Runs{runs: map[wordRun]bool{}, words: map[string]bool{}}
	for _, message := range messages {
		var words []string
		for line := range strings.Lines(message) {
			if !isQuoted(line) {
				words = append(words, runWords(line)...)
			}
		}

		for i, word := range words {
			r.words[word] = true
			if i == 0 || i+runLen <= len(words) {
				var run wordRun
				copy(run[:], words[i:])
				r.runs[run] = true
			}
		}
	}
	return r
}

// FoundIn reports whether text shares a run with a message. One word is enough directly below a removed
// quotation, where it may be the rest of a wrapped line.
func (r Runs) FoundIn(text string) bool {
	var words []string
	belowRemoved := false
	for line := range strings.Lines(text) {
		next := runWords(line)
		if belowRemoved && len(next) > 0 && r.words[next[0]] {
			return true
		}
		belowRemoved = isQuoted(line) && len(next) == 0 && dropPlaceholders.Replace(line) != line
		words = append(words, next...)
	}

	for i := range words {
		var run wordRun
		for n, word := range words[i:min(i+runLen, len(words))] {
			run[n] = word
			if r.runs[run] {
				return true
			}
		}
	}
	return false
}

var dropPlaceholders = strings.NewReplacer(Redacted, " ", Erased, " ")

// runWords splits text into lower-case words. In scripts without spaces, each character is a word.
func runWords(text string) []string {
	var spaced strings.Builder
	for _, r := range dropPlaceholders.Replace(text) {
		switch {
		case isUnspaced(r):
			spaced.WriteString(" " + string(r) + " ")
		case isWordRune(r):
			spaced.WriteRune(unicode.ToLower(r))
		default:
			spaced.WriteByte(' ')
		}
	}
	return strings.Fields(spaced.String())
}

func isQuoted(line string) bool { return strings.HasPrefix(strings.TrimSpace(line), ">") }
