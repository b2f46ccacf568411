// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"strings"
	"unicode/utf8"
)

// OneLine collapses each run of white space and control characters to one space. It also removes
// bidi controls, so that untrusted text can't reorder the line that contains it.
func OneLine(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case r < ' ' || (r >= 0x7f && r < 0xa0) || r == '\u2028' || r == '\u2029':
			return ' '
		case (r >= '\u202a' && r <= '\u202e') || (r >= '\u2066' && r <= '\u2069'):
			return -1
		}
		return r
	}, s)
	return strings.Join(strings.Fields(s), " ")
}

// Capitalize upper-cases the first letter of s.
func Capitalize(s string) string {
	_, n := utf8.DecodeRuneInString(s)
	return strings.ToUpper(s[:n]) + s[n:]
}

// FAQTopic returns a topic as a heading. One that has any capitals, such as "eBooks", stays as it is.
func FAQTopic(topic string) string {
	if topic != strings.ToLower(topic) {
		return topic
	}
	return Capitalize(topic)
}

// List joins words with commas and "and": "a", "a and b", "a, b and c".
func List(words []string) string { return joinList(words, " and ") }

// ListWithOr joins words with commas and "or": "a", "a or b", "a, b or c".
func ListWithOr(words []string) string { return joinList(words, " or ") }

func joinList(words []string, last string) string {
	if n := len(words); n > 1 {
		return strings.Join(words[:n-1], ", ") + last + words[n-1]
	}
	return strings.Join(words, "")
}

// Truncate truncates s to at most n runes, including the trailing "…".
func Truncate(s string, n int) string {
	if _, more := firstRunes(s, n); !more {
		return s
	}
	s, _ = firstRunes(s, n-1)
	return strings.TrimRight(s, " \u200d") + "…"
}

// FirstWords collapses white space and truncates s to n runes, appending "…" if it was longer.
func FirstWords(s string, n int) string {
	s, more := firstRunes(strings.Join(strings.Fields(s), " "), n)
	if more {
		s += "…"
	}
	return s
}

// TruncateAtWord truncates s to at most n runes plus "…", breaking at a space in the second half if
// there is one.
func TruncateAtWord(s string, n int) string {
	s, more := firstRunes(s, n)
	if !more {
		return s
	}
	if i := strings.LastIndexByte(s, ' '); i > len(s)/2 {
		s = s[:i]
	}
	return s + "…"
}

// firstRunes returns the first n runes of s and whether s is longer.
func firstRunes(s string, n int) (string, bool) {
	for i := range s {
		if n == 0 {
			return s[:i], true
		}
		n--
	}
	return s, false
}

// Action renders a /me message (XEP-0245): "/me waves" by Ana becomes "* Ana waves". Other text is
// returned unchanged.
func Action(text, by string) string {
	if action, ok := strings.CutPrefix(text, "/me "); ok {
		return strings.TrimSpace("* "+by) + " " + action
	}
	return text
}

// DiffersByOneTypo reports whether a and b differ by exactly one substitution, insertion, deletion or
// transposition of adjacent letters.
func DiffersByOneTypo(a, b []rune) bool {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return max(len(a), len(b)) == 1 || (len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0])
}
