// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// token cuts off the first word. rest starts with something visible.
func token(s string) (tok, rest string) {
	i := strings.IndexFunc(s, unicode.IsSpace)
	if i < 0 {
		return s, ""
	}
	return s[:i], strings.TrimLeftFunc(s[i:], isInvisible)
}

// plainWord returns a word as the table has it: in lower case, without invisible characters and without a full stop at the end.
func plainWord(tok string) string {
	tok = strings.Map(func(r rune) rune {
		if isInvisible(r) {
			return -1
		}
		return unicode.ToLower(folded(r))
	}, tok)
	return strings.TrimRight(tok, ":,.;")
}

// number parses a positive number of at most nine digits.
func number(word string) (int, bool) {
	if word == "" || len(word) > 9 || strings.Trim(word, "0123456789") != "" {
		return 0, false
	}
	n, err := strconv.Atoi(word)
	return n, err == nil && n > 0
}

// marked cuts a mark off the start of s. It also recognises full-width forms.
func marked(s string, mark rune) (string, bool) {
	r, size := utf8.DecodeRuneInString(s)
	if folded(r) != mark {
		return "", false
	}
	return s[size:], true
}

// folded replaces the full-width and small forms of the marks with the plain ones.
func folded(r rune) rune {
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

// isInvisible reports whether a character at the start of a line is invisible: white space, byte order marks, zero-width and
// direction characters, fillers.
func isInvisible(r rune) bool { return unicode.IsSpace(r) || zeroWidth(r) }

func zeroWidth(r rune) bool {
	return unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) || r == '\u2800'
}

// lines splits a text at everything that a client may display as a line break.
func lines(s string) []string { return strings.FieldsFunc(s, endsLine) }

func endsLine(r rune) bool {
	return slices.Contains([]rune{'\n', '\r', '\v', '\f', '\u0085', '\u2028', '\u2029'}, r)
}

// mapped returns what f makes of each element.
func mapped[T, U any](all []T, f func(T) U) []U {
	out := make([]U, len(all))
	for i, x := range all {
		out[i] = f(x)
	}
	return out
}
