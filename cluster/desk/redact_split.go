// SPDX-License-Identifier: Apache-2.0

package desk

import "refdesk/cluster/desk/internal/mask"

// A split separates emails that quote each other, so a redaction discards originals on both sides of it.

// discardSplitOriginals discards the original emails of the ticket to which an entry was moved, if it was.
// The entry follows redacted content.
func (s *state) discardSplitOriginals(e *TicketEntry) {
	_, redacting := s.env.Command.(*RedactTicket)
	if e.What != split || !redacting || !s.has(featureExactRedaction) {
		return
	}
	if _, err := s.ticketOrErased(e.Ref); err == nil && !isErased(s.tx, e.Ref) {
		s.removeFromThread(s.loadTicket(e.Ref), func(*TicketEntry) bool { return true })
	}
}

// discardOriginalsAfterSplit discards the original emails that followed t's first message before it was
// split off, if that message has a word.
func (s *state) discardOriginalsAfterSplit(t *Ticket, related []*Ticket, word mask.Phrase) {
	if t.SplitFrom == 0 || !s.has(featureExactRedaction) {
		return
	}
	if first := get[TicketEntry](s, entryKey(t.Number, 1)); first == nil || len(word.Find(first.FullText())) == 0 {
		return
	}

	for _, other := range related {
		s.removeFromThread(other, func(e *TicketEntry) bool { return e.What == split && e.Ref == t.Number })
	}
}
