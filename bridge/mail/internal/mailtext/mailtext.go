// SPDX-License-Identifier: Apache-2.0

// Package mailtext has the string functions that bridge/mail shares with its MIME parser.
package mailtext

import (
	"strings"
	"unicode"
)

// IsASCII reports whether s has only ASCII characters.
func IsASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII })
}

// Clip truncates s to limit runes.
func Clip(s string, limit int) string {
	for i := range s {
		limit--
		if limit < 0 {
			return s[:i]
		}
	}
	return s
}

// OneLine collapses whitespace, and removes control and bidi characters (UAX #9 §2).
func OneLine(s string) string { return strings.Join(strings.Fields(WithoutControls(s)), " ") }

// WithoutControls turns all white space into spaces, and drops other control and bidi characters.
func WithoutControls(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r) || unicode.Is(unicode.Z, r):
			return ' '
		case unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r):
			return -1
		}
		return r
	}, s)
}

// Clean replaces invalid UTF-8, converts line endings to \n, and removes control characters other
// than tab and newline.
func Clean(s string) string {
	s = strings.ToValidUTF8(s, "\ufffd")
	s = strings.TrimPrefix(s, "\ufeff")
	s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\r", "\n")
	return strings.Map(func(r rune) rune {
		if r == '\v' || r == '\f' { // U+0085 is more often a misdecoded ellipsis than a line break
			return '\n'
		}
		if (r < ' ' && r != '\n' && r != '\t') || (r >= 0x7f && r < 0xa0) {
			return -1
		}
		return r
	}, s)
}

func FirstWord(s string) string {
	s, _, _ = strings.Cut(s, ";")
	s, _, _ = strings.Cut(strings.TrimSpace(s), " ")
	return strings.ToLower(s)
}
