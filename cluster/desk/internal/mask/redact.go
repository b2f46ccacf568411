// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
)

// minTruncatedLen is the length in bytes from which the beginning of a term is recognised.
const minTruncatedLen = 4

// RedactTruncated redacts the beginning of a term at the end of a text that was shortened with "…",
// and reports whether there was one.
func RedactTruncated(text string, terms ...string) (string, bool) {
	start, cut := strings.CutSuffix(text, "…")
	for _, term := range terms {
		for n := len(term) - 1; cut && n >= minTruncatedLen; n-- {
			if i := len(start) - n; i >= 0 && strings.EqualFold(start[i:], term[:n]) {
				return start[:i] + Redacted, true
			}
		}
	}
	return text, false
}

// ReplaceCopies replaces each verbatim copy of a message that fills whole lines of a text.
func ReplaceCopies(text, message, replacement string) string {
	copies := slices.DeleteFunc(findSubstring(text, message), func(s span) bool {
		startsLine := s.from == 0 || text[s.from-1] == '\n'
		endsLine := s.to == len(text) || text[s.to] == '\n'
		return !startsLine || !endsLine
	})
	return replaceSpans(text, copies, replacement)
}

// ReplaceQuotations replaces the lines of a text that quote a message with ">", however they were
// wrapped. What the message itself quotes is another person's text, and is kept.
func ReplaceQuotations(text, message, replacement string) string {
	if !strings.Contains(text, ">") {
		return text
	}

	padded := func(s string) string { return " " + strings.Join(strings.Fields(s), " ") + " " }
	own := padded(strings.Join(slices.DeleteFunc(strings.Split(message, "\n"), isQuoted), " "))

	lines := strings.Split(text, "\n")
	for i, line := range lines {
		quoted := strings.TrimLeft(line, "> \t")
		if isQuoted(line) && quoted != "" && strings.Contains(own, padded(quoted)) {
			lines[i] = strings.TrimSuffix(line, quoted) + replacement
		}
	}
	return strings.Join(lines, "\n")
}
