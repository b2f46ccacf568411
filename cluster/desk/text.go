// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// isPlainText reports whether s is 1 to maxLen bytes of UTF-8 without control characters, and so can be
// part of a key.
func isPlainText(s string, maxLen int) bool {
	return s != "" && len(s) <= maxLen && utf8.ValidString(s) && !strings.ContainsFunc(s, isControl)
}

// isControl reports whether r is an ASCII control character.
func isControl(r rune) bool { return r < ' ' || r == 0x7f }

// forbiddenInText reports whether r is a control character other than tab and newline.
func forbiddenInText(r rune) bool { return isControl(r) && r != '\n' && r != '\t' }

// validName reports whether s is a valid account or department ID: 1 to 64 lower-case letters, digits,
// dots, dashes or underscores.
func validName(s string) bool {
	return s != "" && len(s) <= 64 && onlyOf(s, lowerLetters+digitsOnly+".-_")
}

// DeriveID derives an account or department ID from s, replacing invalid characters with dashes.
func DeriveID(s string) string {
	s = strings.Map(func(r rune) rune {
		if strings.ContainsRune(lowerLetters+digitsOnly+"._", r) {
			return r
		}
		return '-'
	}, strings.ToLower(s))
	return strings.Trim(s[:min(len(s), 64)], "-.")
}

// Sets of characters, for onlyOf.
const (
	lowerLetters = "abcdefghijklmnopqrstuvwxyz"
	letters      = "ABCDEFGHIJKLMNOPQRSTUVWXYZ" + lowerLetters
	digitsOnly   = "0123456789"
)

// onlyOf reports whether all characters of s are in a set.
func onlyOf(s, set string) bool { return strings.TrimLeft(s, set) == "" }

// checkText refuses a text that is empty, too long, not UTF-8, or contains control characters other
// than tab and newline.
func checkText(s, field string) error {
	if s == "" || !utf8.ValidString(s) || utf8.RuneCountInString(s) > MaxText || strings.ContainsFunc(s, forbiddenInText) {
		return refuseField(Invalid, field)
	}
	return nil
}

// checkShort validates an optional single-line text of at most maxLen bytes.
func checkShort(s, field string, maxLen int) error {
	if s != "" && !isPlainText(s, maxLen) {
		return refuseField(Invalid, field)
	}
	return nil
}

// checkBody refuses a text that is longer than MaxBody bytes, not UTF-8, or contains control
// characters other than tab and newline.
func checkBody(s, field string, allowEmpty bool) error {
	if (s == "" && !allowEmpty) || len(s) > MaxBody || cleanText(s) != s {
		return refuseField(Invalid, field)
	}
	return nil
}

// cleanText removes what checkBody refuses, and converts all line ends to newlines.
func cleanText(s string) string {
	s = strings.ReplaceAll(strings.ToValidUTF8(s, "\uFFFD"), "\r\n", "\n")
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\r':
			return '\n'
		case forbiddenInText(r):
			return -1
		}
		return r
	}, s)
}

// cleanLine turns a text into a single line without control characters.
func cleanLine(s string) string { return strings.Join(strings.Fields(cleanText(s)), " ") }

// StanzaID returns the IdempotencyKey.ID for a stanza's number. It has a fixed width, so that ids sort by
// number.
func StanzaID(n uint32) string { return fmt.Sprintf("%010d", n) }

// CutBytes shortens a text to at most n bytes without splitting a character.
func CutBytes(s string, n int) string {
	if len(s) <= n {
		return s
	}
	for n > 0 && !utf8.RuneStart(s[n]) {
		n--
	}
	return s[:n]
}

var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\f", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")

// NormalizeLineBreaks replaces every mandatory line break of UAX #14 with a newline. Word processors
// put such characters on the clipboard, and dropping them would join two words.
func NormalizeLineBreaks(s string) string { return lineBreaks.Replace(s) }
