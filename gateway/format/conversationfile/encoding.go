// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"iter"

	"refdesk/gateway/format/sheet"
)

// WrongDecodings yields conversation n as it would be read in each wrong encoding, as the only conversation
// of a file.
func (r Interpretation) WrongDecodings(n int) iter.Seq[*File] {
	return func(yield func(*File) bool) {
		g := r.groups[n]
		var messages []message
		for table, rows := range r.table.WrongDecodings(g.rows, "opened", "sent") {
			if messages == nil {
				messages = r.parseConversation(g).messages
			}

			garbled := *r.File
			garbled.table = table
			garbled.groups = []rowGroup{{opened: g.opened, rows: rows}}
			garbled.authorCounts = map[string]int{}

			// The other conversations had the same garbled names.
			garbledMessages := garbled.parseConversation(garbled.groups[0]).messages
			for i, m := range garbledMessages[:min(len(garbledMessages), len(messages))] {
				garbled.authorCounts[sheet.Key(m.author)] = r.authorCounts[sheet.Key(messages[i].author)]
			}

			if len(garbledMessages) > 0 && !yield(&garbled) {
				return
			}
		}
	}
}
