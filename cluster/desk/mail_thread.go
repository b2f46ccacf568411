// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// ticketMatch is the result of threading an incoming email: its ticket, and the evidence for it.
type ticketMatch struct {
	ticket      *Ticket
	number      uint64 // the referenced ticket, before following merges
	kind        CandidateKind
	links       []uint64 // other tickets that the email refers to
	knowsThread bool     // the sender references an email of the ticket that they wrote or received
}

// provesSender reports whether the match is enough to trust the sender of an unauthenticated email.
func (m ticketMatch) provesSender(x *IngestMail) bool {
	return m.kind.strong() || (m.knowsThread && x.Auth == AuthUnknown)
}

// matchTicket resolves an email's candidates, strongest first. The first that leads to a ticket
// wins, and other tickets become links.
func (s *state) matchTicket(x *IngestMail) ticketMatch {
	var m ticketMatch
	for _, c := range x.Candidates {
		n := c.Ticket
		knowsThread := false
		if c.Kind == ByForeignID {
			known := get[mailID](s, mailIDKey(c.MessageID, x.Group))
			if known == nil {
				continue
			}
			n = known.Ticket
			knowsThread = s.wroteOrReceived(known, x.From)
		}

		t := s.ticketForMail(n)
		switch {
		case t == nil:
		case c.Kind == BySubject && !s.trustsSubject(x, t):
			m.links = append(m.links, t.Number)
		case m.ticket == nil:
			m.ticket = t
			m.number = n
			m.kind = c.Kind
		case m.ticket.Number != t.Number:
			m.links = append(m.links, t.Number)
		}

		m.knowsThread = m.knowsThread || (knowsThread && m.ticket != nil && t != nil && m.ticket.Number == t.Number)
	}

	if m.ticket == nil {
		m.ticket, m.knowsThread = sharedThread(s.tx, x)
		m.kind = ByForeignID
	}
	return m
}

// wroteOrReceived reports whether from wrote or received the known email. Only those people should know its
// Message-ID.
func (s *state) wroteOrReceived(known *mailID, from string) bool {
	e := get[TicketEntry](s, entryKey(known.Ticket, known.Entry))
	wrote := known.From == lower(from) && from != ""
	received := e != nil && e.Held == NotHeld && (e.From == FromStaff || containsAddress(e.Cc, from))
	return wrote || received
}

// trustsSubject reports whether to trust a ticket number in the subject, which anyone can forge.
func (s *state) trustsSubject(x *IngestMail, t *Ticket) bool {
	return t.HasParticipant(x.From) && !x.Auth.suspect() && s.now.Sub(t.Updated) < subjectMatchWindow
}

// staffWithAddress returns the account of the member of staff with an address, or "".
func (s *state) staffWithAddress(addr string) string { return staffWithAddress(s.tx, addr) }

func staffWithAddress(src ReadTx, addr string) string {
	if addr == "" {
		return ""
	}

	for _, p := range scan[Staff](src, Range{}) {
		if !p.Disabled && sameAddress(p.Email, addr) {
			return p.Account
		}
	}
	return ""
}

// ownTicketIn returns the ticket in which from is a participant: the referenced ticket or one
// merged with it. For a non-participant it returns the referenced ticket.
func (s *state) ownTicketIn(m ticketMatch, from string) *Ticket {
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

// repliedTicket returns the ticket that an email certainly replies to, although it cannot join it, or 0.
func (s *state) repliedTicket(x *IngestMail, m ticketMatch) uint64 {
	if m.ticket != nil {
		if own := s.ownTicketIn(m, x.From); m.kind.strong() || own.HasParticipant(x.From) {
			return own.Number
		}
	}

	for _, c := range x.Candidates { // matchTicket skips erased tickets and expired forwards
		if c.Kind.strong() && get[Ticket](s, ticketKey(c.Ticket)) != nil {
			return c.Ticket
		}
	}
	return 0
}
