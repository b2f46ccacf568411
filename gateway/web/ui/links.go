// SPDX-License-Identifier: Apache-2.0

package ui

import "regexp"

// textPart is a piece of a plain text.
type textPart struct {
	Text string
	Link bool // it is a web address
}

// webAddress finds what withLinks finds in the pages' scripts.
var webAddress = regexp.MustCompile(`https?://[^\s<>"']+[^\s<>"'.,;:!?)\]]`)

// linked splits a plain text into web addresses and what stands between them.
func linked(text string) (parts []textPart) {
	from := 0
	for _, m := range webAddress.FindAllStringIndex(text, -1) {
		parts = append(parts, textPart{Text: text[from:m[0]]}, textPart{Text: text[m[0]:m[1]], Link: true})
		from = m[1]
	}
	return append(parts, textPart{Text: text[from:]})
}
