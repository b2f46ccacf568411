// SPDX-License-Identifier: Apache-2.0

// Package textutil cleans and folds text for comparison. Repeated imports are matched by these
// results, so they must not change. The search index has its own folding, in search/analysis.
package textutil

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Clean collapses a cell to a single line and removes control, zero-width and bidi characters.
func Clean(cell string) string {
	cell = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r), r < ' ', r >= 0x7f && r < 0xa0:
			return ' '
		case r == 0x061c, r == 0x200b, r == 0x200e, r == 0x200f,
			r >= 0x202a && r <= 0x202e, r >= 0x2060 && r <= 0x206f, r == 0xfeff:
			return -1
		}
		return r
	}, cell)
	return strings.Join(strings.Fields(cell), " ")
}

// plainLetters replaces letters that have no Unicode decomposition with their usual ASCII spelling.
var plainLetters = strings.NewReplacer(
	"ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "đ", "d", "ð", "d", "ł", "l", "þ", "th", "ı", "i")

// Fold normalises a text for comparison: lower case, without accents.
func Fold(s string) string {
	ascii := true
	for i := 0; i < len(s) && ascii; i++ {
		ascii = s[i] < utf8.RuneSelf
	}

	s = strings.ToLower(s)
	if ascii {
		return s
	}

	return plainLetters.Replace(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, norm.NFKD.String(s)))
}

// HasDigit reports whether text contains an ASCII digit.
func HasDigit(text string) bool { return strings.ContainsAny(text, "0123456789") }

// IsNotDigit reports whether r is anything but an ASCII digit.
func IsNotDigit(r rune) bool { return r < '0' || r > '9' }
