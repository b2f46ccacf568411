// SPDX-License-Identifier: Apache-2.0

package ui

import "regexp"

// textPart is a run of plain text or a URL.
type textPart struct {
	Text string
	Link bool // Text is a URL
}

// urlPattern matches the same URLs as withLinks in the browser scripts.
var urlPattern = regexp.MustCompile(`https?://[^\s<>"']+[^\s<>"'.,;:!?)\]]`)

// splitLinks splits plain text into URLs and the text between them.
func splitLinks(text string) (parts []textPart) {
	from := 0
	for _, m := range urlPattern.FindAllStringIndex(text, -1) {
		parts = append(parts, textPart{Text: text[from:m[0]]}, textPart{Text: text[m[0]:m[1]], Link: true})
		from = m[1]
	}
	return append(parts, textPart{Text: text[from:]})
}
