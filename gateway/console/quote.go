// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/gateway/wording"
)

// straightQuotes adapts the quotations in a text that was written for the staff pages.
var straightQuotes = strings.NewReplacer("“", `"`, "”", `"`)

// quotedStart is like quoted, but cuts s between words.
func quotedStart(s string, n int) string {
	return wording.Quoted(wording.TruncateAtWord(wording.OneLine(s), n), n+1)
}
