// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"math"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/mention"
)

// Reading a ticket marks the notifications about its notes and replies as read, mentions included. Each
// ticket of a merge has its own read marker, so that neither merging nor unmerging changes what is read.

// maxReadEntries limits how many of a thread's newest entries TicketMarkers examines.
const maxReadEntries = 100

// ticketScope returns the scope of a ticket's read marker. No chat has the same number.
func ticketScope(ticket uint64) desk.ReadScope { return desk.ReadScope{Chat: ticket} }

// TicketMarkers returns the commands that record that the account has read a ticket's thread up to the
// seq seen. It returns none if that would change no notification.
func (in *Inbox) TicketMarkers(t *desk.Ticket, seen uint64) (commands []*desk.MoveReadMarker) {
	unmarked := append([]uint64{t.Number}, t.Parts...)
	markIfUnread := func(e desk.Event) {
		if e.Seq > seen || !in.Unread(e) {
			return
		}
		if i := slices.Index(unmarked, in.ticketShowing(e)); i >= 0 {
			commands = append(commands, &desk.MoveReadMarker{Seq: seen, Scope: ticketScope(unmarked[i])})
			unmarked = slices.Delete(unmarked, i, i+1)
		}
	}

	for _, entry := range in.r.Thread(t, desk.PageRequest{Limit: maxReadEntries}).Rows {
		if entry.By == "" || entry.By == in.me {
			continue
		}
		if e := in.r.OwnEvent(entry.Seq); e != nil && IsKeptWhileAway(in.me, *e) {
			markIfUnread(*e)
		}
	}

	for m := range in.r.DirectMessages("", math.MaxUint64) {
		if m.Seq <= in.readUpTo(desk.ReadScope{}) {
			break
		}
		if _, ticket := mention.Target(m); in.isIncoming(m) && slices.Contains(unmarked, ticket) {
			markIfUnread(eventOf(m))
		}
	}
	return commands
}

// readInTicket reports whether e is about a note or reply that was read on its ticket's page.
func (in *Inbox) readInTicket(e desk.Event) bool {
	ticket := in.ticketShowing(e)
	return ticket != 0 && e.Seq <= in.marker(ticketScope(ticket))
}

// ticketShowing returns the ticket with the note, reply or mention that e reports, or 0 for other events.
func (in *Inbox) ticketShowing(e desk.Event) (ticket uint64) {
	if isColleagueEntry(e) {
		return e.Ticket
	}
	if e.Kind != desk.DirectMessageSent {
		return 0
	}

	if m, err := in.r.DirectMessage(e.Ref); err == nil {
		_, ticket = mention.Target(m)
	}
	return ticket
}
