// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
)

// pattern is a regular expression that is compiled when it is first asked for. All of this package's together take 5 MB and 18 ms, also of
// programs that read no mail.
func pattern(text string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(text) })
}

// contains reports whether one of some words stands in a text.
func contains(s string, words []string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(s, w) })
}

func isASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII })
}

// clip shortens a text to a number of characters.
func clip(s string, most int) string {
	for i := range s {
		if most--; most < 0 {
			return s[:i]
		}
	}
	return s
}

// oneLine makes a value fit for one line of a page or a header: blanks single, no controls, and none of the characters that make text read in
// another order than it is written (UAX #9 §2).
func oneLine(s string) string { return strings.Join(strings.Fields(withoutControls(s)), " ") }

// withoutControls turns all white space into spaces, and drops other control and bidi characters.
func withoutControls(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t' || r == '\n' || r == '\r' || unicode.Is(unicode.Z, r):
			return ' '
		case unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r):
			return -1
		}
		return r
	}, s)
}

// unquote reads a quoted string from behind its opening mark, and undoes its escapes (RFC 5322 §3.2.4). One that never ends takes all that is there.
func unquote(s string) (text, rest string) {
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] == '"' {
			return b.String(), s[i+1:]
		}
		if s[i] == '\\' && i+1 < len(s) {
			i++
		}
		b.WriteByte(s[i])
	}
	return b.String(), ""
}

// unquoteAll removes the quotes and escapes of all quoted strings in s.
func unquoteAll(s string) string {
	var out strings.Builder
	for s != "" {
		var text string
		text, s = unquote(s)
		out.WriteString(text)
	}
	return out.String()
}
