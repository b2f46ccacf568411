// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// withholdsMail reports whether replies to a patron who has left are not emailed, even if their
// address is known. Emailing them would create a ticket, which stores a NoStore chat's question, name
// and address. Only a person's request creates such a ticket.
func withholdsMail(src ReadTx, chat *Chat) bool {
	return chat.NoStore && answerTicket(src, chat) == nil
}

// WithholdsMail reports whether replies in a chat are not emailed, because it must not be stored and
// has no ticket.
func (r Reader) WithholdsMail(chat *Chat) bool { return withholdsMail(r.src, chat) }

// optedOut reports whether t originates in a chat that its patron asked not to keep. A merge passes
// nothing on.
func optedOut(src ReadTx, t *Ticket) bool {
	for t != nil {
		origin := cmp.Or(t.Parent, t.Origin, t.Chat)
		if chat := load[Chat](src, chatKey(origin)); chat != nil {
			return chat.OptedOut
		}
		if origin >= t.Number { // only damaged data has a cycle
			break
		}
		t = load[Ticket](src, ticketKey(origin))
	}
	return false
}

// deleteOptedOutText deletes from a masked ticket or forward the text that its patron asked not to keep.
func (s *state) deleteOptedOutText(t *Ticket) {
	switch {
	case t.Erased():
	case optedOut(s.tx, t):
		s.deleteMessages(t)
	case t.Parent != 0:
		s.deleteOptedOutCopies(t)
	}
}

// deleteMessages deletes a ticket's subject, and all its entries except the history of merges and splits.
// Erasure and redaction follow that history to other tickets.
func (s *state) deleteMessages(t *Ticket) {
	history := []string{merged, mergedFrom, unmerged, unmergedFrom, split, splitFrom}
	entries := find[TicketEntry](s, Range{Prefix: string(t.key())})

	var seqs []uint64
	for _, e := range entries {
		if !slices.Contains(history, e.What) {
			seqs = append(seqs, e.Seq)
			remove(s, e)
		}
	}
	if len(seqs) == 0 && t.Subject == expiredSubject {
		return
	}

	last := t.Entries
	gone := clearTicketText(t)
	if len(seqs) < len(entries) {
		t.Entries = last
	}

	put(s, t)
	s.emitGone(gone, seqs)
	s.emitTicket(t, Event{Kind: TicketChanged, Value: ValueMasked}) // search indexes the rest of the thread again
}

// deleteOptedOutCopies deletes what the forward of another ticket has taken from an opted-out one during
// a merge. The messages that it included from other tickets are still in those.
func (s *state) deleteOptedOutCopies(forward *Ticket) {
	isSource := func(t *Ticket) bool { return slices.Contains(t.Forwards, forward.Number) && optedOut(s.tx, t) }
	hasCopy := slices.ContainsFunc(relatedTickets(s.tx, loadOr(s.tx, &Ticket{Number: forward.Parent})), isSource)
	hasSubject := optedOut(s.tx, get[Ticket](s, ticketKey(forward.SubjectFrom)))
	if !hasCopy && !hasSubject {
		return
	}

	for _, e := range find[TicketEntry](s, Range{Prefix: string(forward.key())}) {
		if hasCopy && e.What == ForwardIncludedEntry {
			e.Text = personalMask
		}
		if hasSubject {
			e.Subject = ""
			e.NewSubject = false
		}
		put(s, e)
	}

	if hasSubject {
		forward.Subject = expiredSubject
		put(s, forward)
	}
	s.emitTicket(forward, Event{Kind: TicketChanged, Value: ValueMasked})
}
