// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// heldMail lists a held email that staff have yet to admit or dismiss. Its ticket may be closed.
type heldMail struct {
	Ticket uint64
	Entry  uint64
	At     Time
}

func (m *heldMail) table() Table { return "held-mail" }
func (m *heldMail) key() key     { return entryKey(m.Ticket, m.Entry) }

// holdMail lists a held entry for staff review. Automatic messages are not listed.
func (s *state) holdMail(e *TicketEntry) {
	if e.Held != NotHeld && !e.Auto {
		put(s, &heldMail{Ticket: e.Ticket, Entry: e.N, At: s.now})
	}
}

// repliesAside reports whether x replies to a side conversation: an email that did not go to the
// ticket's requester. If x doesn't identify its parent, any recent such email counts, because
// omitting a default recipient is safer than adding a wrong one.
func (s *state) repliesAside(x *IngestMail, t *Ticket) bool {
	if s.onOtherSide(t, x.From) {
		return true
	}

	for _, c := range x.Candidates {
		if c.Kind != ByOwnID || c.Ticket != t.Number {
			continue
		}
		if e := get[TicketEntry](s, entryKey(c.Ticket, c.Entry)); e != nil {
			return e.Aside
		}
	}

	return slices.ContainsFunc(newestEntries(s.tx, t), func(e *TicketEntry) bool {
		return e.Aside && e.Purpose == MailAnswer && e.Mail != OutUndone
	})
}

// JoinsAsOptionalRecipient reports whether the sender of a held email, once admitted, receives replies only
// when staff select them.
func (e *TicketEntry) JoinsAsOptionalRecipient() bool { return e.Aside || isGroup(e.Email, e.Others) }

// releaseMail removes an entry from the review list.
func (s *state) releaseMail(e *TicketEntry) { remove(s, &heldMail{Ticket: e.Ticket, Entry: e.N}) }

// releaseAllMail removes all of a ticket's entries from the review list. Closing a ticket counts as
// reviewing them.
func (s *state) releaseAllMail(t *Ticket) {
	for _, number := range append([]uint64{t.Number}, t.Forwards...) {
		removeAll[heldMail](s, Range{Prefix: string(ticketKey(number))})
	}
}

// DismissEntry permanently rejects a held email whose sender staff don't trust. A ticket with
// nothing else in it is closed.
type DismissEntry struct{ Ticket, Entry uint64 }

func (x *DismissEntry) apply(s *state) (Result, error) {
	t, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Result{}, err
	}
	if e.Held == HeldDismissed {
		return Result{Ticket: t.Number, Entry: e.N}, nil
	}
	if e.Held == NotHeld {
		return Result{}, refuseField(Conflict, FieldEntry)
	}

	e.Held = HeldDismissed
	put(s, e)
	s.releaseMail(e)
	if s.hasOnlyHeldMail(t) {
		s.setRestingState(t, TicketClosed)
	}
	s.updateState(t)

	result := s.saveTicket(t, ValueDismissed, "")
	result.Entry = e.N
	return result, nil
}

// hasOnlyHeldMail reports whether a ticket was opened by a held email, and has no question or reply.
func (s *state) hasOnlyHeldMail(t *Ticket) bool {
	openedOtherwise := func(part *Ticket) bool { return loadOr(s.tx, &TicketEntry{Ticket: part.Number, N: 1}).Held == NotHeld }
	if slices.ContainsFunc(s.withMerged(t), openedOtherwise) {
		return false
	}
	return t.AnsweredAt == 0 && !s.hasWaits(t)
}

// Doubtful reports whether all email from the ticket's requester is held as unverified, so that a
// reply might go to a forged address.
func (t *Ticket) Doubtful(entries []*TicketEntry) bool {
	doubt := false
	for _, e := range entries {
		if !sameAddress(t.Email, e.Email) || e.Kind != EntryMailIn || slices.Contains(e.Problems, ProblemPatronRepliedToForward) {
			continue
		}
		if e.Held == NotHeld {
			return false
		}
		doubt = doubt || e.Held != HeldUnknownSender
	}

	return doubt && !t.Verified
}

// RequesterUnverified is Doubtful for a ticket's first entries, up to a limit; 0 = all.
func (r Reader) RequesterUnverified(t *Ticket, limit int) bool {
	return !t.Verified && t.Doubtful(scan[TicketEntry](r.src, Range{Prefix: string(ticketKey(t.Number)), Limit: limit}))
}

// maxHeldListed limits how many held emails are counted in one ticket.
const maxHeldListed = 1000

// HeldMail counts the held emails awaiting review, by ticket. It follows merges.
func (r Reader) HeldMail() map[uint64]int {
	count := map[uint64]int{}
	for m := range each[heldMail](r.src, Range{}) {
		if t := hostOf(r.src, mergeRoot(r.src, m.Ticket)); t != nil && r.canReadTicket(t) {
			count[t.Number]++
		}
	}
	return count
}

// CountHeldMail counts the held emails awaiting review in a ticket, its merged tickets and its forwards.
func (r Reader) CountHeldMail(t *Ticket) (n int) {
	for _, forward := range r.Forwards(t) {
		n += r.CountHeldMail(forward)
	}

	for _, number := range threadParts(r.src, t) {
		held := scan[heldMail](r.src, Range{Prefix: string(ticketKey(number)), Limit: maxHeldListed})
		if len(held) == 0 {
			continue
		}
		if mergeRoot(r.src, number).number() == t.Number {
			n += len(held)
		}
	}
	return n
}

// closedWithHeldMail lists the closed tickets that have held emails awaiting review.
func (r Reader) closedWithHeldMail() []*Ticket {
	var out []*Ticket
	for n := range r.HeldMail() {
		t := load[Ticket](r.src, ticketKey(n))
		if t.State == TicketClosed && !t.Spam {
			out = append(out, t)
		}
	}
	return out
}
