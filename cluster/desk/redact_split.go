// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// A split separates emails that quote each other, so redaction and erasure discard originals on both
// sides of it.

// discardSplitOriginals discards the original emails of the ticket to which an entry was moved, if it was.
// The entry follows removed content.
func (s *state) discardSplitOriginals(e *TicketEntry) {
	if e.What != split {
		return
	}
	if t := s.loadTicket(e.Ref); t != nil && !t.Erased() && s.removalReaches(e.Ref) {
		s.removeFromThread(t, func(*TicketEntry) bool { return true })
	}
}

// discardOriginalsAfterSplit discards the original emails that followed a message before it was split
// off into t, if it was. The message has lost text.
func (s *state) discardOriginalsAfterSplit(t *Ticket, message *TicketEntry) {
	if t.SplitFrom == 0 || message.N != 1 {
		return
	}

	for _, other := range s.copyHolders(t.Number) {
		s.removeFromThread(other, func(e *TicketEntry) bool { return e.What == split && e.Ref == t.Number })
	}
}

// withdrawFromSplits removes the quotes of t, which is about to be erased, from the tickets that were
// split from it and stay.
func (r *eraser) withdrawFromSplits(t *Ticket) {
	if len(t.Links) == 0 {
		return
	}

	erasedToo := append(erasedWith(r.tx, t, r.work.Person), r.work.Queue...)
	var earlier strings.Builder
	for _, e := range scan[TicketEntry](r.tx, Range{Prefix: string(t.key())}) {
		if e.Kind == EntryPublic || e.Kind == EntryMailIn {
			earlier.WriteString(messageBody(r.tx, e) + "\n" + e.Trimmed + "\n")
		}
		if e.What != split || slices.Contains(erasedToo, e.Ref) {
			continue
		}

		if other := r.loadTicket(e.Ref); other != nil && !other.Erased() && !r.work.Person.selectsTicket(other) {
			r.removeFromThread(other, func(later *TicketEntry) bool {
				later.Text = mask.ReplaceQuotations(later.Text, earlier.String(), erasedMask)
				later.Trimmed = mask.ReplaceQuotations(later.Trimmed, earlier.String(), erasedMask)
				return true
			})
		}
	}
}
