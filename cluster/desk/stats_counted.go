// SPDX-License-Identifier: Apache-2.0

package desk

import "iter"

// Statistics decode only these fields. All others are zero in what countedChats and countedTickets
// yield.
var (
	countedChatFields = []string{
		"Number", "Token", "Department", "State", "Owner", "Tags", "Opened", "ClaimedAt", "ClosedAt", "MissedAt",
		"Answered", "Since", "Fields", "Score", "Partner", "FollowUp", "Invited", "Helped", "ImportedTicket",
	}
	countedTicketFields = []string{
		"Number", "Department", "State", "Assignee", "Chat", "Tags", "Merged", "By", "Opened", "Updated", "ClosedAt",
		"AnsweredAt", "Spam", "With", "Channel", "FirstReply", "WasClosedAt", "Parent", "Fields", "Question", "Parts",
		"ImportedChat", "Quiet",
	}
)

// countedChat is a chat with the other records that its statistics depend on.
type countedChat struct {
	*Chat
	wait   *firstWait // may be nil
	ticket *Ticket    // its own ticket, or nil
	root   *Ticket    // ticket, or the one that it was merged into
}

// countedChats yields the chats of a filter's period, except practice chats and spam. Each is valid
// only until the next.
func countedChats(src ReadTx, f StatsFilter) iter.Seq[countedChat] {
	return func(yield func(countedChat) bool) {
		chatDecoder := newProjection[Chat](countedChatFields...)
		waitDecoder := newProjection[firstWait]("Chat", "Wait", "At")
		tickets := lookahead[Ticket, *Ticket]{src: src, number: func(t *Ticket) uint64 { return t.Chat }}
		waits := make([]firstWait, pageSize) // by chat number modulo pageSize

		for after, last := range openedSpans(src, f, chatOpened) {
			for w := range eachProjected(src, waitDecoder, after, last) {
				waits[w.Chat%pageSize] = *w
			}

			for chat := range eachProjected(src, chatDecoder, after, last) {
				c := countedChat{Chat: chat}
				if w := &waits[chat.Number%pageSize]; w.Chat == chat.Number {
					c.wait = w
				}
				c.setTicket(src, tickets.at(chat.Number))

				spam := c.root != nil && c.root.Spam
				if chat.Opened < f.To && !chat.Practice() && !spam && !yield(c) {
					return
				}
			}
		}
	}
}

// setTicket sets ticket and root, given the tickets that were created from the chat.
func (c *countedChat) setTicket(src ReadTx, created []*Ticket) {
	if len(created) > 0 {
		c.ticket = created[len(created)-1]
	} else if c.ImportedTicket != 0 {
		c.ticket = load[Ticket](src, ticketKey(c.ImportedTicket))
	}

	c.root = c.ticket
	if c.ticket == nil || c.ticket.Merged == 0 {
		return
	}
	if root := mergeRoot(src, c.ticket.Merged); root != nil {
		c.root = root
	}
}

// countedTickets yields the tickets of a filter's period, except merged and quiet tickets, forwards and
// spam. Each is valid only until the next.
func countedTickets(src ReadTx, f StatsFilter) iter.Seq[*Ticket] {
	return func(yield func(*Ticket) bool) {
		decoder := newProjection[Ticket](countedTicketFields...)
		for after, last := range openedSpans(src, f, ticketOpened) {
			for t := range eachProjected(src, decoder, after, last) {
				counts := t.Merged == 0 && t.Parent == 0 && !t.Spam && !t.Quiet
				if t.Opened < f.To && counts && !yield(t) {
					return
				}
			}
		}
	}
}
