// SPDX-License-Identifier: Apache-2.0

package board

import "slices"

// primaryCommands are shown first on the chat page.
var primaryCommands = []string{"claim", "accept", "decline", "close", "tag", "note", "transfer", "ticket"}

// unlistedCommands are left out of the chat page's menu. They can still be typed.
var unlistedCommands = []string{
	// The page has its own controls for these.
	"send", "upload", "followup",

	// These only print text for XMPP clients.
	"answers", "help", "lookup", "tags", "who",

	// These belong to the live conversation, in the chat pane.
	"ask", "c", "endwait", "faq", "form", "still", "verify", "wait",
}

// fillMenu sorts the commands that apply to the transcript into First and More.
func (c *chatData) fillMenu() {
	for _, x := range c.Head.Commands {
		switch {
		case slices.Contains(unlistedCommands, x.Name):
		case x.Name == "undo" && (!c.undoable || c.Restorable):
		case x.Name == "ticket" && c.Head.Ticket != 0 && !c.Head.quietTicket && c.Head.Ended != 0:
		case slices.Contains(primaryCommands, x.Name):
			c.First = append(c.First, x)
		default:
			c.More = append(c.More, x)
		}
	}
}
