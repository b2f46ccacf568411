// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"strings"
	"unicode/utf8"
)

// OneLine makes one line of a text: white space and control characters become one space, and the characters that turn the
// direction of the text around are left out, so that nobody's name can rearrange the line it stands in.
func OneLine(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case r < ' ' || r >= 0x7f && r < 0xa0 || r == '\u2028' || r == '\u2029':
			return ' '
		case r >= '\u202a' && r <= '\u202e' || r >= '\u2066' && r <= '\u2069':
			return -1
		}
		return r
	}, s)
	return strings.Join(strings.Fields(s), " ")
}

// Capital makes the first letter a capital one.
func Capital(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	return strings.ToUpper(string(r)) + s[n:]
}

// List lists words: "a", "a and b", "a, b and c".
func List(words []string) string { return listed(words, " and ") }

// Either lists words of which one will do: "a", "a or b", "a, b or c".
func Either(words []string) string { return listed(words, " or ") }

func listed(words []string, last string) string {
	if n := len(words); n > 1 {
		return strings.Join(words[:n-1], ", ") + last + words[n-1]
	}
	return strings.Join(words, "")
}

// Cut shortens a text to n code points, the last of them "…".
func Cut(s string, n int) string {
	if _, more := first(s, n); !more {
		return s
	}
	s, _ = first(s, n-1)
	return strings.TrimRight(s, " \u200d") + "…"
}

// FirstWords puts a text on one line and shortens it to n code points; "…" follows where there was more.
func FirstWords(s string, n int) string {
	s, more := first(strings.Join(strings.Fields(s), " "), n)
	if more {
		s += "…"
	}
	return s
}

// CutAtBlank shortens a text to about n code points, at a blank where there is one in the second half; "…" follows.
func CutAtBlank(s string, n int) string {
	s, more := first(s, n)
	if !more {
		return s
	}
	if i := strings.LastIndexByte(s, ' '); i > len(s)/2 {
		s = s[:i]
	}
	return s + "…"
}

// first is the first n code points of a text, and whether there are more.
func first(s string, n int) (string, bool) {
	for i := range s {
		if n == 0 {
			return s[:i], true
		}
		n--
	}
	return s, false
}

// Action returns a message of somebody's as XEP-0245 shows it: "/me waves" by Ana is "* Ana waves". Other texts stay as they are.
func Action(text, by string) string {
	if does, ok := strings.CutPrefix(text, "/me "); ok {
		return strings.TrimSpace("* "+by) + " " + does
	}
	return text
}

// OneTypo reports whether two words differ by one letter that was replaced, added or left out, or by two neighbours that were swapped.
func OneTypo(a, b []rune) bool {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return max(len(a), len(b)) == 1 || len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
}
