// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// cutWord splits s at the first white space and trims leading invisible characters from rest.
func cutWord(s string) (tok, rest string) {
	i := strings.IndexFunc(s, unicode.IsSpace)
	if i < 0 {
		return s, ""
	}
	return s[:i], strings.TrimLeftFunc(s[i:], isInvisible)
}

// normalizeWord lower-cases tok and removes invisible characters and trailing punctuation.
func normalizeWord(tok string) string {
	tok = strings.Map(func(r rune) rune {
		if isInvisible(r) {
			return -1
		}
		return unicode.ToLower(foldSigil(r))
	}, tok)
	return strings.TrimRight(tok, ":,.;")
}

// parseNumber parses a positive number of at most nine digits.
func parseNumber(word string) (int, bool) {
	if word == "" || len(word) > 9 || strings.Trim(word, "0123456789") != "" {
		return 0, false
	}
	n, err := strconv.Atoi(word)
	return n, err == nil && n > 0
}

// cutSigil is like strings.CutPrefix for a character such as '!', but also accepts its full-width
// and small forms.
func cutSigil(s string, sigil rune) (string, bool) {
	r, size := utf8.DecodeRuneInString(s)
	if foldSigil(r) != sigil {
		return "", false
	}
	return s[size:], true
}

// foldSigil maps the full-width and small forms of '!', '>' and '/' to ASCII.
func foldSigil(r rune) rune {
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

// isInvisible reports whether r is white space, a byte order mark, a zero-width or directional
// character, or a filler.
func isInvisible(r rune) bool { return unicode.IsSpace(r) || isZeroWidth(r) }

func isZeroWidth(r rune) bool {
	return unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) ||
		r == '\u2800'
}

// splitLines splits s at every character that a client may render as a line break, dropping empty
// lines.
func splitLines(s string) []string { return strings.FieldsFunc(s, isLineBreak) }

func isLineBreak(r rune) bool {
	return slices.Contains([]rune{'\n', '\r', '\v', '\f', '\u0085', '\u2028', '\u2029'}, r)
}

// mapSlice returns the result of applying f to each element.
func mapSlice[T, U any](all []T, f func(T) U) []U {
	out := make([]U, len(all))
	for i, x := range all {
		out[i] = f(x)
	}
	return out
}
