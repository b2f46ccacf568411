// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Channels that only tickets have.
const (
	ChannelForm     Channel = "form"     // the question form
	ChannelStaff    Channel = "staff"    // staff created the ticket for a patron
	ChannelImported Channel = "imported" // imported from another system
	ChannelOutgoing Channel = "outgoing" // staff wrote first, so it is not a question
)

// summaryPageSize is how many entries are read at once in search of a ticket's first reply.
const summaryPageSize = 4

// ticketSummary returns a ticket's channel and the time of its first reply (0 = none). Values that
// the ticket doesn't store are derived from its entries.
func ticketSummary(src ReadTx, t *Ticket) (channel Channel, firstReply Time) {
	channel = t.Channel
	if channel != "" && (t.FirstReply != 0 || t.AnsweredAt == 0) {
		return channel, t.FirstReply
	}

	var first *TicketEntry
	for e := range each[TicketEntry](src, Range{Prefix: string(t.key()), Limit: summaryPageSize}) {
		if first == nil && e.From != FromSystem && e.Kind != EntryNote {
			first = e
		}
		if e.isReply() {
			firstReply = e.At
			break
		}
	}

	if channel == "" {
		channel = ticketChannel(src, t, first)
	}
	return channel, firstReply
}

// TicketChannel returns how a ticket's question reached the library, as statistics count it.
func (r Reader) TicketChannel(t *Ticket) Channel {
	if t.Channel != "" {
		return t.Channel
	}
	channel, _ := ticketSummary(r.src, t)
	return channel
}

// ticketChannel derives a ticket's channel from its first message, which may be nil.
func ticketChannel(src ReadTx, t *Ticket, first *TicketEntry) Channel {
	switch {
	case t.BySMS():
		return ChannelSMS
	case t.Chat != 0:
		return ChannelChat
	case first != nil && first.Kind == EntryMailIn && first.From == FromStaff:
		return ChannelOutgoing
	case first != nil && first.Kind == EntryMailIn:
		return ChannelEmail
	case t.By != "" && loadOr(src, &TicketEntry{Ticket: t.Number, N: 1}).What == "reached":
		return ChannelOutgoing
	case t.By != "":
		return ChannelStaff
	case slices.ContainsFunc(scan[Import](src, Range{}), func(i *Import) bool { return i.contains(t.Number) }):
		return ChannelImported
	case first != nil:
		return ChannelForm
	}
	return ChannelOther
}

// isReply reports whether staff wrote the entry to the patron and did not unsend it.
func (e *TicketEntry) isReply() bool {
	sent := e.Held == NotHeld && e.Mail != OutUndone
	return e.isMessage() && e.From == FromStaff && sent && !e.Auto && !e.Aside && !e.Unseen
}

// summarizeTicket copies the channel and first reply into the ticket, so that statistics need not
// read its entries, and outlive them. The caller stores the ticket.
func (s *state) summarizeTicket(t *Ticket) {
	t.Channel, t.FirstReply = ticketSummary(s.tx, t)
}

// summarizeEntry updates a ticket's summary for an entry that was just stored. The caller stores the
// ticket.
func (s *state) summarizeEntry(t *Ticket, e *TicketEntry) {
	if e.From == FromSystem {
		return
	}

	s.summarizeTicket(t)
	if t.FirstReply == 0 && e.isReply() {
		t.FirstReply = e.At
	}
}

// summarizeUnsent updates a ticket's summary after one of its replies was unsent.
func (s *state) summarizeUnsent(e *TicketEntry) {
	if t := s.loadTicket(e.Ticket); t != nil && t.FirstReply == e.At {
		t.FirstReply = 0
		s.summarizeTicket(t)
		put(s, t)
	}
}
