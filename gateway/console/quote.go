// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/gateway/wording"
)

// separatorReplacer neutralises the dashes and quotes that delimit fields in the desk's messages.
var separatorReplacer = strings.NewReplacer("–", "-", "—", "-", `"`, "'", "«", "'", "»", "'", "“", "'", "”", "'")

// straightQuotes adapts the quotations in a text that was written for the staff pages.
var straightQuotes = strings.NewReplacer("“", `"`, "”", `"`)

// nameReplacer removes the punctuation that ends a name in a heading or an entry of a list.
var nameReplacer = strings.NewReplacer(",", " ", ":", " ", "(", " ", ")", " ")

// inline prepares untrusted text for embedding in a message. It collapses s to one line, replaces
// field separators and truncates it to n characters.
func inline(s string, n int) string {
	return wording.Truncate(separatorReplacer.Replace(wording.OneLine(s)), n)
}

// inlineName is inline for an unquoted name that other fields follow, as in "Mia Chen, 3 h ago: …".
func inlineName(s string) string { return inline(nameReplacer.Replace(s), 40) }

// quoted is like inline, but adds double quotes.
func quoted(s string, n int) string {
	return `"` + inline(s, n) + `"`
}

// quotedStart is like quoted, but cuts s between words.
func quotedStart(s string, n int) string {
	return quoted(wording.TruncateAtWord(wording.OneLine(s), n), n+1)
}
