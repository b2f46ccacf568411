// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// match is the ticket that a mail belongs to, and why.
type match struct {
	ticket *Ticket
	number uint64 // by which the mail speaks of it: that of a ticket that was merged into it, or its own
	kind   CandidateKind
	links  []uint64 // tickets that the mail speaks of too
	reader bool     // its writer knows the id of a mail of the ticket that they wrote themselves, or that staff wrote to them
}

// proves reports whether a mail may be taken as its sender's although nobody has authenticated it.
func (m match) proves(x *IngestMail) bool {
	return m.kind.strong() || m.reader && x.Auth == AuthUnknown
}

// matchTicket looks up the tickets that a mail may belong to, the surest first. The first that leads to a ticket wins; others that disagree
// become links.
func (s *state) matchTicket(x *IngestMail) match {
	var m match
	for _, c := range x.Candidates {
		n, reader := c.Ticket, false
		if c.Kind == ByForeignID {
			known := get[mailID](s, mailIDKey(c.MessageID, x.Group))
			if known == nil {
				continue
			}
			n, reader = known.Ticket, s.reads(known, x.From)
		}
		t := s.ticketForMail(n)
		switch {
		case t == nil:
		case c.Kind == BySubject && !s.subjectCounts(x, t):
			m.links = append(m.links, t.Number)
		case m.ticket == nil:
			m.ticket, m.number, m.kind = t, n, c.Kind
		case m.ticket.Number != t.Number:
			m.links = append(m.links, t.Number)
		}
		m.reader = m.reader || reader && m.ticket != nil && t != nil && m.ticket.Number == t.Number
	}
	if m.ticket == nil && s.meta.Level >= level4 {
		m.ticket, m.reader = sharedThread(s.tx, x)
		m.kind = ByForeignID
	}
	return m
}

// reads reports whether an address received or wrote the mail with a Message-ID. Others don't know the id.
func (s *state) reads(known *mailID, from string) bool {
	if s.meta.Level < level3 {
		return false
	}
	e := get[TicketEntry](s, entryKey(known.Ticket, known.Entry))
	return known.From == lower(from) && from != "" ||
		e != nil && e.Held == NotHeld && (e.From == FromStaff || s.meta.Level >= level4 && contains(e.Cc, from))
}

// subjectCounts reports whether to believe a ticket number in the subject: anybody can write one.
func (s *state) subjectCounts(x *IngestMail, t *Ticket) bool {
	return t.HasParticipant(x.From) && !x.Auth.suspect() && s.now.Sub(t.Updated) < subjectLife
}

// staffWithAddress returns the account of the member of staff with an address, or "".
func (s *state) staffWithAddress(addr string) string {
	if addr == "" {
		return ""
	}
	for _, p := range find[Staff](s, Range{}) {
		if !p.Disabled && sameAddress(p.Email, addr) {
			return p.Account
		}
	}
	return ""
}

// ownTicketIn returns the ticket in which somebody takes part: the one that their mail speaks of, or one that was merged with it. For a
// stranger it is the one that the mail speaks of. Below level 4 everybody takes part in the ticket that goes on.
func (s *state) ownTicketIn(m match, from string) *Ticket {
	if s.meta.Level < level4 {
		return m.ticket
	}
	named := s.loadTicket(cmp.Or(m.number, m.ticket.Number))
	if named.HasParticipant(from) {
		return named
	}
	for _, part := range s.withMerged(m.ticket) {
		if part.HasParticipant(from) {
			return part
		}
	}
	return named
}
