// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"slices"
	"strings"
	"unicode"
)

// CutWord splits s at the first white space and trims leading invisible characters from rest.
func CutWord(s string) (tok, rest string) {
	i := strings.IndexFunc(s, unicode.IsSpace)
	if i < 0 {
		return s, ""
	}
	return s[:i], strings.TrimLeftFunc(s[i:], IsInvisible)
}

// NormalizeWord lower-cases tok and removes invisible characters and trailing punctuation.
func NormalizeWord(tok string) string {
	tok = strings.Map(func(r rune) rune {
		if IsInvisible(r) {
			return -1
		}
		return unicode.ToLower(FoldSigil(r))
	}, tok)
	return strings.TrimRight(tok, ":,.;")
}

// FoldSigil maps the full-width and small forms of '!', '>' and '/' to ASCII.
func FoldSigil(r rune) rune {
	switch r {
	case '！', '﹗', '︕':
		return '!'
	case '＞', '﹥':
		return '>'
	case '／':
		return '/'
	}
	return r
}

// IsInvisible reports whether r is white space, a byte order mark, a zero-width or directional
// character, or a filler.
func IsInvisible(r rune) bool { return unicode.IsSpace(r) || IsZeroWidth(r) }

func IsZeroWidth(r rune) bool {
	return unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) ||
		r == '\u2800'
}

// SplitLines splits s at every character that a client may render as a line break, dropping empty
// lines.
func SplitLines(s string) []string { return strings.FieldsFunc(s, IsLineBreak) }

func IsLineBreak(r rune) bool {
	return slices.Contains([]rune{'\n', '\r', '\v', '\f', '\u0085', '\u2028', '\u2029'}, r)
}

// PlainWord is like NormalizeWord, but removes all surrounding punctuation.
func PlainWord(tok string) string {
	return strings.TrimFunc(strings.ReplaceAll(NormalizeWord(tok), "’", "'"), unicode.IsPunct)
}
