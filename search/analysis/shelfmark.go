// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"regexp"

	"refdesk/cluster/desk/lazyregexp"
)

// Call number patterns: Dewey or UDC (914.82 QUI), and Library of Congress (QA76.73.P98).
var (
	deweyPattern = lazyregexp.New(`(?:^|[\s(«"'])(\d{3}\.\d+(?:[\s/]+[A-Z]{2,4}\b)?)(?:[\s),;:?!»"']|\.?$|\.\s)`)
	lccPattern   = lazyregexp.New(`(?i)(?:^|[\s(«"'])([A-HJ-NP-VZ][A-Z]{0,2}\s?\d{1,4}(?:\.\d+)?\s?\.[A-Z]\d+(?:\s?\.?[A-Z]\d+)?)\b`)
)

// ShelfMarks returns the byte ranges of the call numbers in text.
func ShelfMarks(text string) (out [][2]int) {
	if !hasDecimal(text) {
		return nil
	}

	for _, form := range []*regexp.Regexp{deweyPattern(), lccPattern()} {
		for _, m := range form.FindAllStringSubmatchIndex(text, -1) {
			out = append(out, [2]int{m[2], m[3]})
		}
	}
	return out
}

// hasDecimal reports whether text has a dot after a digit or space. It is a cheap precheck for
// ShelfMarks.
func hasDecimal(text string) bool {
	for i := 1; i < len(text); i++ {
		if text[i] == '.' && (isDigit(text[i-1]) || text[i-1] == ' ') {
			return true
		}
	}
	return false
}
