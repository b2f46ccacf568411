// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// nextRune returns the character at text[i] and its length there. It decodes percent-encoding (RFC 3986
// §2.1), so that the words of a wrapped link can be found.
func nextRune(text string, i int) (r rune, size int) {
	if text[i] != '%' {
		return utf8.DecodeRuneInString(text[i:])
	}

	decoded := make([]byte, 0, utf8.UTFMax)
	for !utf8.FullRune(decoded) {
		b, n := escapedByte(text[i+size:])
		if n == 0 {
			return '%', 1
		}
		decoded = append(decoded, b)
		size += n
	}

	// Turkish writes percentages as %20, and links do not encode ASCII letters or digits.
	r, _ = utf8.DecodeRune(decoded)
	_, letter := classify(r)
	startsWord := i == 0 || text[i-1] <= ' ' || text[i-1] == '('
	if r == utf8.RuneError || (r < utf8.RuneSelf && (letter || startsWord)) {
		return '%', 1
	}
	return r, size
}

// escapedByte decodes a leading %2F, or %252F in a link that was wrapped twice. size is 0 if there is none.
func escapedByte(text string) (b byte, size int) {
	for _, prefix := range []string{"%25", "%"} {
		if digits, ok := strings.CutPrefix(text, prefix); ok && len(digits) >= 2 {
			if n, err := strconv.ParseUint(digits[:2], 16, 8); err == nil {
				return byte(n), len(prefix) + 2
			}
		}
	}
	return 0, 0
}

// unescape applies nextRune to a whole text.
func unescape(text string) string {
	if !strings.Contains(text, "%") {
		return text
	}

	var out strings.Builder
	for i := 0; i < len(text); {
		r, n := nextRune(text, i)
		out.WriteRune(r)
		i += n
	}
	return out.String()
}
