// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// WholeThread returns the entries of a ticket and of those merged into it, oldest first, with the
// messages of their forwards as notes. Exports and the search index share this view.
func (r Reader) WholeThread(t *Ticket) []*TicketEntry {
	var entries []*TicketEntry
	for part, more := (PageRequest{Limit: 200}), true; more; more = part.From != "" {
		found := r.Thread(t, part)
		entries = append(entries, found.Rows...)
		part.From = found.After
	}

	slices.Reverse(entries)
	return r.WithForwardNotes(entries)
}

// ThreadTickets returns t and the tickets that were merged into it, by number.
func (r Reader) ThreadTickets(t *Ticket) (parts []*Ticket) {
	for _, number := range threadParts(r.src, t) {
		if part, err := r.UnmergedTicket(number); err == nil {
			parts = append(parts, part)
		}
	}
	return parts
}

// Withdrawn reports whether e is a reply that staff unsent. Its text is never shown or indexed.
func (e *TicketEntry) Withdrawn() bool {
	return e.Mail == OutUndone && e.Purpose == MailAnswer && e.Ref == 0
}
