// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"refdesk/gateway/wording"
)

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
	if wording.FoldSigil(r) != sigil {
		return "", false
	}
	return s[size:], true
}

// mapSlice returns the result of applying f to each element.
func mapSlice[T, U any](all []T, f func(T) U) []U {
	out := make([]U, len(all))
	for i, x := range all {
		out[i] = f(x)
	}
	return out
}
