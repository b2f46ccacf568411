// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// A patron who leaves someone off an email may not want them to read the answer. That address moves
// from Ticket.Cc to Ticket.Listed. Only staff, or the patron's authenticated email, move it back.

// tracksOmittedCc reports whether that rule applies to t. In a forward, the requester is not the patron.
func (t *Ticket) tracksOmittedCc() bool { return t.Parent == 0 }

// mayBeFromRequester reports whether t's requester wrote e, or may have: the desk cannot tell a new
// sender from the requester's second address.
func (e *TicketEntry) mayBeFromRequester(t *Ticket) bool {
	return e.needsAnswer() && (sameAddress(t.Email, e.Email) || (e.NewSender && e.Ticket == t.Number))
}

// markLaterEmail sets NewSender on a participant's email if staff have accepted its sender as a new one, so
// that it counts like their first.
func (s *state) markLaterEmail(t *Ticket, e *TicketEntry) {
	if !t.tracksOmittedCc() || e.Auto || sameAddress(t.Email, e.Email) {
		return
	}

	e.NewSender = slices.ContainsFunc(s.requesterTickets(t), func(part *Ticket) bool { return s.joinedAsNewSender(part, e.Email) })
}

// joinedAsNewSender reports whether t has a NewSender's email from an address, or had one before a split.
func (s *state) joinedAsNewSender(t *Ticket, address string) bool {
	for e := range each[TicketEntry](s.tx, Range{Prefix: string(t.key()), Desc: true}) {
		if e.What == split {
			e = loadOr(s.tx, &TicketEntry{Ticket: e.Ref, N: 1})
		}
		if e.NewSender && sameAddress(e.Email, address) {
			return true
		}
	}
	return false
}

// deselectOmittedCc deselects each Cc that e omits, if t's requester may have written it. That includes
// their other tickets in the thread, since one reply answers them all.
func (s *state) deselectOmittedCc(t *Ticket, e *TicketEntry) {
	if !t.tracksOmittedCc() || !e.mayBeFromRequester(t) {
		return
	}

	for _, part := range s.requesterTickets(t) {
		kept := slices.DeleteFunc(slices.Clone(part.Cc), func(a string) bool { return !e.HasSenderOrRecipient(a) })
		if len(kept) < len(part.Cc) {
			s.deselectInDrafts(part, kept)
			part.selectCc(kept)
			put(s, part)
		}
	}
}

// deselectInDrafts removes t's Cc recipients, except kept, from drafts to its requester whose authors
// chose the recipients. Other drafts follow the ticket's defaults.
func (s *state) deselectInDrafts(t *Ticket, kept []string) {
	root := s.resolveTicket(t.Number)
	if root == nil {
		return
	}

	omitted := func(a string) bool { return containsAddress(t.Cc, a) && !containsAddress(kept, a) }
	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(root.key())}) {
		if d.Options.Chosen && containsAddress(d.To, t.Email) && slices.ContainsFunc(d.To, omitted) {
			d.To = slices.DeleteFunc(slices.Clone(d.To), omitted)
			d.ShownIn = nil
			put(s, d)
		}
	}
}

// isUnticked reports whether an address takes part in merged tickets, but is a default recipient of none.
func isUnticked(parts []*Ticket, address string) bool {
	return slices.ContainsFunc(parts, func(t *Ticket) bool { return containsAddress(t.Listed, address) }) &&
		!slices.ContainsFunc(parts, func(t *Ticket) bool { return containsAddress(t.Ticked(), address) })
}

// withoutOmittedCc returns the recipients of a withdrawn reply in t, except those who have been
// deselected since it was written. The ticket must have been restored.
func (s *state) withoutOmittedCc(t *Ticket, u *sendUndo, reply *TicketEntry, to []string) []string {
	parts := s.withMerged(t)
	if t.Parent != 0 || !includesRequester(to, parts) {
		return to
	}

	later := s.laterMessages(t, reply.Seq)
	return slices.DeleteFunc(slices.Clone(to), func(address string) bool {
		wasDefault := slices.ContainsFunc(u.Tickets, func(effect sendEffect) bool { return containsAddress(effect.Before.Cc, address) })
		omitted := slices.ContainsFunc(later, func(e *TicketEntry) bool {
			fromRequester := e.NewSender || includesRequester([]string{e.Email}, parts)
			return e.needsAnswer() && fromRequester && !e.HasSenderOrRecipient(address)
		})
		return (wasDefault || omitted) && isUnticked(parts, address)
	})
}

// newSendersSince returns the new senders' emails that staff have accepted in t since a reply had its
// effect, which was after seq. Such an email may be older than the reply.
func (s *state) newSendersSince(t *Ticket, effect sendEffect, seq uint64) []*TicketEntry {
	return slices.DeleteFunc(newestEntries(s.tx, t), func(e *TicketEntry) bool {
		joined := effect.After.roleOf(e.Email) == addressAbsent
		acceptedAgain := e.DeselectedSeq > seq
		return !e.NewSender || !(joined || acceptedAgain)
	})
}

// selectNamed adds the addresses on a recipient's authenticated email to Cc.
func (s *state) selectNamed(t *Ticket, from string, named []string) {
	if !t.tracksOmittedCc() {
		t.addCc(named)
		return
	}

	own := s.requesterTickets(t)
	for _, address := range named {
		deselected := slices.ContainsFunc(own, func(part *Ticket) bool { return containsAddress(part.Listed, address) })
		hasRoom := len(t.Cc)+len(t.Listed) < 2*MaxCc // deselecting makes room in Cc, but must not do so for ever
		switch {
		case deselected && !sameAddress(t.Email, from):
			t.addListed([]string{address})
		case hasRoom || t.HasParticipant(address):
			t.addCc([]string{address})
		}
	}
}

// requesterTickets returns t and its requester's other tickets in the same thread.
func (s *state) requesterTickets(t *Ticket) []*Ticket {
	own := []*Ticket{t}
	root := s.resolveTicket(t.Number)
	if root == nil {
		return own
	}

	for _, part := range s.withMerged(root) {
		if part.Number != t.Number && sameAddress(part.Email, t.Email) {
			own = append(own, part)
		}
	}
	return own
}
