// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// opensWith reports whether the transcript already has the opening question. After a message from the
// other side, the same text is a repetition, unless its timestamp shows that it was sent at the start.
func (c *conversation) opensWith(question string, opened time.Time) bool {
	earlier := map[string]bool{} // authors
	for _, msg := range c.messages {
		if msg.from != desk.FromSystem && !msg.note {
			earlier[msg.author] = true
		}

		echo := !c.ticket && msg.author == c.assignee && !c.isPatron(msg.author) // staff also say "Hello"
		if !echo && repeats(msg.text, question) {
			return len(earlier) <= 1 || (msg.exact && !msg.at.After(opened))
		}
	}
	return false
}

func hasSeconds(timestamp string) bool { return strings.Count(timestamp, ":") > 1 }
