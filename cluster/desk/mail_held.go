// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// heldMail marks a mail that staff still have to accept or dismiss. Its ticket may be closed.
type heldMail struct {
	Ticket uint64
	Entry  uint64
	At     Time
}

func (m *heldMail) table() Table { return "held-mail" }
func (m *heldMail) key() key     { return entryKey(m.Ticket, m.Entry) }

// holdMail marks a mail as one that staff have to accept or dismiss. What a program wrote disturbs nobody.
func (s *state) holdMail(e *TicketEntry) {
	if e.Held != NotHeld && !e.Auto && s.meta.Level >= level3 {
		put(s, &heldMail{Ticket: e.Ticket, Entry: e.N, At: s.now})
	}
}

// repliesAside reports whether a mail replies to one that wasn't for a ticket's requester. If it doesn't say which one it replies to, any
// such mail counts: a missing tick does less harm than one too many.
func (s *state) repliesAside(x *IngestMail, t *Ticket) bool {
	for _, c := range x.Candidates {
		if c.Kind != ByOwnID || c.Ticket != t.Number {
			continue
		}
		if e := get[TicketEntry](s, entryKey(c.Ticket, c.Entry)); e != nil {
			return e.Aside
		}
	}
	return slices.ContainsFunc(newestEntries(s.tx, t), func(e *TicketEntry) bool { return e.Aside && e.Purpose == MailAnswer && e.Mail != OutUndone })
}

// JoinsUnticked reports whether the sender of a held mail, once it is accepted, gets answers only if staff tick them.
func (e *TicketEntry) JoinsUnticked() bool { return e.Aside || isGroup(e.Email, e.Others) }

// releaseMail removes the mark from a mail.
func (s *state) releaseMail(e *TicketEntry) { remove(s, &heldMail{Ticket: e.Ticket, Entry: e.N}) }

// releaseAllMail removes the marks from all mails of a ticket: whoever closes it has looked at them.
func (s *state) releaseAllMail(t *Ticket) {
	removeAll[heldMail](s, Range{Prefix: string(ticketKey(t.Number))})
}

// DismissEntry rejects a held mail for good, because staff don't believe its sender. A ticket that has nothing else closes.
type DismissEntry struct{ Ticket, Entry uint64 }

func (x *DismissEntry) apply(s *state) (Reply, error) {
	t, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Reply{}, err
	}
	if e.Held == HeldDismissed {
		return Reply{Ticket: t.Number, Entry: e.N}, nil
	}
	if e.Held == NotHeld {
		return Reply{}, refuseField(Conflict, "entry")
	}
	e.Held = HeldDismissed
	put(s, e)
	s.releaseMail(e)
	switch {
	case s.meta.Level >= level4:
		if t.AnsweredAt == 0 && !s.somebodyWaits(t) {
			s.leaveAs(t, TicketClosed)
		}
		s.updateState(t)
	case t.State == TicketNew && t.Entries == 1:
		t.setState(TicketClosed, s.now)
	}
	reply := s.saveTicket(t, "dismissed", "")
	reply.Entry = e.N
	return reply, nil
}

// Doubtful reports whether a held mail is all that the desk has from a ticket's patron: an answer may go to somebody who never asked.
func (t *Ticket) Doubtful(entries []*TicketEntry) bool {
	doubt := false
	for _, e := range entries {
		if !sameAddress(t.Email, e.Email) || e.Kind != EntryMailIn {
			continue
		}
		if e.Held == NotHeld {
			return false
		}
		doubt = doubt || e.Held != HeldUnknownSender
	}
	return doubt && !t.Verified
}

// DoubtfulPatron is Doubtful for a ticket's first entries, up to a limit; 0 = all.
func (r Reader) DoubtfulPatron(t *Ticket, limit int) bool {
	return !t.Verified && t.Doubtful(scan[TicketEntry](r.src, Range{Prefix: string(ticketKey(t.Number)), Limit: limit}))
}

// maxHeldListed is the number of held mails that a list looks at.
const maxHeldListed = 1000

// HeldMail counts the mails that staff still have to accept or dismiss, by the ticket in which staff read them.
func (r Reader) HeldMail() map[uint64]int {
	held := scan[heldMail](r.src, Range{Limit: maxHeldListed})
	count := map[uint64]int{}
	for _, m := range held {
		if t := followMerges(r.src, m.Ticket); t != nil && r.handles(t) {
			count[t.Number]++
		}
	}
	return count
}

// HeldIn counts the mails that staff still have to accept or dismiss in a ticket and in those that were merged into it.
func (r Reader) HeldIn(t *Ticket) (n int) {
	for _, number := range threadParts(r.src, t) {
		held := scan[heldMail](r.src, Range{Prefix: string(ticketKey(number)), Limit: maxHeldListed})
		if len(held) == 0 {
			continue
		}
		if followMerges(r.src, number).number() == t.Number {
			n += len(held)
		}
	}
	return n
}

// closedHeld lists the closed tickets with mail that staff still have to accept or dismiss.
func (r Reader) closedHeld() []*Ticket {
	var out []*Ticket
	for n := range r.HeldMail() {
		t := load[Ticket](r.src, ticketKey(n))
		if t.State == TicketClosed && !t.Spam {
			out = append(out, t)
		}
	}
	return out
}
