// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"strings"
)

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

// receiveMail handles an ordinary mail to the desk, by a person or a program.
func (s *state) receiveMail(x *IngestMail) Reply {
	if e := s.firstCopy(x); e != nil {
		return s.addCopy(x, e)
	}
	flood, calm := s.mailFrom(x)
	m := s.matchTicket(x)
	t := m.ticket
	if x.Kind == MailColleague && s.meta.Level >= level3 {
		return s.receiveColleague(x, m)
	}
	if t == nil {
		if e := s.askedAlready(x); e != nil {
			return s.addCopy(x, e)
		}
		return s.newFromMail(x, m, flood, calm)
	}
	own := s.ownTicketIn(m, x.From)
	part, colleague := own.HasParticipant(x.From), s.staffWithAddress(x.From)
	bad := x.Auth == AuthFail || x.Auth == AuthTemp
	e := x.entry()
	switch {
	case !part && colleague == "" && !m.kind.strong() && (flood || !s.joinsThread(x, m)):
		m.links = append(m.links, t.Number)
		m.ticket = nil
		return s.newFromMail(x, m, flood, calm)
	case bad:
		e.Held = HeldUnverified
	case !part && colleague != "" && x.Auth == AuthPass:
		e.By, e.Held = colleague, NotHeld
		s.linkAll(t, m.links)
		return s.addMailEntry(x, own, e, "note")
	case !part && colleague != "":
		e.Held = HeldUnverified
	case !part:
		e.Held = HeldUnknownSender
	case x.Auth != AuthPass && !m.proves(x):
		e.Held = HeldUnverified
	}
	if e.Held != NotHeld && t.endedLongAgo(s.now) && s.meta.Level >= level4 {
		m.ticket, m.links = nil, append(m.links, t.Number)
		return s.newFromMail(x, m, flood, calm)
	}
	s.linkAll(t, m.links)
	if e.Held != NotHeld {
		e.Aside = s.meta.Level >= level5 && !contains(own.Recipients(), x.From) && s.repliesAside(x, own)
		return s.addMailEntry(x, own, e, "held")
	}
	return s.receiveAnswer(x, m, e, flood, calm)
}

// receiveAnswer handles a participant's mail. It reopens a ticket that was closed recently; for one that was closed earlier it
// opens a linked ticket.
func (s *state) receiveAnswer(x *IngestMail, m match, e TicketEntry, flood, calm bool) Reply {
	t, own := m.ticket, s.ownTicketIn(m, x.From)
	if e.Auto {
		return s.addMailEntry(x, own, e, "entry")
	}
	if t.endedLongAgo(s.now) {
		m.ticket, m.links = nil, append(m.links, t.Number)
		return s.newFromMail(x, m, flood, calm)
	}
	if contains([]string{own.Email}, x.From) {
		own.Verified = own.Verified || x.Auth == AuthPass || m.kind.strong() || s.meta.Level < level3
		if x.Auth == AuthPass && m.kind.strong() && s.meta.Level < level4 {
			own.addCc(x.Cc)
		}
	}
	if s.meta.Level >= level4 {
		s.nameOthers(own, x)
		own.noteReplyTo(x)
	}
	before := t.State
	if s.meta.Level < level4 && (before == TicketClosed || before == TicketPending) {
		t.setState(TicketOpen, s.now)
	}
	reply := s.addMailEntry(x, own, e, "entry")
	if !flood {
		s.noticeStaff(own, StaffReplied, reply.Entry)
	}
	if before != t.State && s.meta.Level < level4 {
		reply = reply.and(s.emitTicket(t, Event{Kind: TicketChanged, Value: "state", To: string(t.State)}))
	}
	return reply
}

// endedLongAgo reports whether a ticket was closed so long ago that new mail opens another one.
func (t *Ticket) endedLongAgo(now Time) bool {
	return t.State == TicketClosed && now.Sub(t.ClosedAt) >= reopenTicket
}

// entry returns the ticket entry for a mail.
func (x *IngestMail) entry() TicketEntry {
	return TicketEntry{
		Kind: EntryMailIn, From: FromPatron, Name: x.FromName, Email: x.From, Text: x.Text, Truncated: x.Truncated,
		Blob: x.Blob, BlobSize: x.BlobSize, Files: x.Files, Auto: x.Kind != MailHuman && x.Kind != MailColleague, Auth: x.Auth,
		Problems: x.Problems, MessageID: x.MessageID, References: x.references(), Cc: x.Cc, PassedOn: x.PassedOn,
		Others: x.Others, Subject: x.Subject, NewSubject: x.NewSubject, Inline: x.Inline,
	}
}

// addMailEntry appends a mail's entry and remembers its Message-ID.
func (s *state) addMailEntry(x *IngestMail, t *Ticket, e TicketEntry, outcome string) Reply {
	if outcome == "note" {
		e.Kind, e.From = EntryNote, FromStaff
	} else if !e.Auto && (e.From != FromStaff || e.Held != NotHeld) {
		if t.Merged == 0 {
			t.Unread++
		} else if on := s.resolveTicket(t.Number); on != nil {
			on.Unread++
		}
	}
	reply := s.addEntry(t, e)
	reply.Ticket, reply.Value = t.Number, outcome
	s.rememberMail(x, t.Number, reply.Entry)
	return reply
}

// rememberMail records which entry has the mail with a Message-ID.
func (s *state) rememberMail(x *IngestMail, ticket, entry uint64) {
	if x.MessageID != "" && get[mailID](s, mailIDKey(x.MessageID, x.Group)) == nil {
		put(s, &mailID{MessageID: x.MessageID, Group: x.Group, From: lower(x.From), Ticket: ticket, Entry: entry, At: s.now})
	}
}

// subject is what a ticket that the mail opens is about.
func (x *IngestMail) subject() string {
	if strings.TrimSpace(x.Subject) == "" {
		return firstWords(x.Text)
	}
	return x.Subject
}

// newFromMail opens a ticket for a mail, or adds the mail to the ticket that collects its sender's flood.
func (s *state) newFromMail(x *IngestMail, m match, flood, calm bool) Reply {
	e := x.entry()
	if x.Auth == AuthFail || x.Auth == AuthTemp {
		e.Held = HeldUnverified
	}
	if t := s.spamTicket(x); t != nil {
		return s.addMailEntry(x, t, e, "spam")
	}
	if flood {
		if t := s.floodTicket(x.From); t != nil {
			return s.addMailEntry(x, t, e, "entry")
		}
	}
	t := s.newTicket(Ticket{
		Department: x.Department, Subject: x.subject(), Name: x.FromName, Email: x.From, Locale: x.Locale,
		Verified: x.Auth == AuthPass && x.From != "", Others: x.Others,
	})
	if flood {
		s.setFloodTicket(x.From, t.Number)
	}
	if s.meta.Level >= level4 && e.Held == NotHeld {
		s.nameOthers(t, x)
	}
	m.links = append(m.links, s.ticketsOfSameMail(x)...)
	s.linkAll(t, m.links)
	reply := s.addMailEntry(x, t, e, "new")
	s.noteQuestion(x, t)
	if len(t.Links) > 0 {
		reply.Value = "linked"
	}
	if calm && !flood && !e.Auto && e.Held == NotHeld && !x.Silent {
		to := x.ReturnPath
		if to == "" {
			to = x.From
		}
		s.acknowledge(t, to, acksByMailHour, acksByMailDay)
	}
	reply.Seq = s.meta.Seq // the acknowledgement's, if there is one
	return reply
}

// linkAll links a ticket to those that a mail mentions.
func (s *state) linkAll(t *Ticket, numbers []uint64) {
	for _, n := range numbers {
		if other := s.resolveTicket(n); other != nil && other.Number != t.Number {
			s.linkBoth(t, other)
		}
	}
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
		t := s.resolveTicket(n)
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
		var err error
		m.ticket, m.reader, err = sharedThread(s.tx, x)
		s.fail(err)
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
	return t.HasParticipant(x.From) && x.Auth != AuthFail && x.Auth != AuthTemp && s.now.Sub(t.Updated) < subjectLife
}

// staffWithAddress returns the account of the member of staff with an address, or "".
func (s *state) staffWithAddress(addr string) string {
	if addr == "" {
		return ""
	}
	for _, p := range find[Staff](s, Range{}) {
		if !p.Disabled && contains([]string{p.Email}, addr) {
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

// ticketsOfSameMail finds the tickets that the same mail has opened in other departments.
func (s *state) ticketsOfSameMail(x *IngestMail) []uint64 {
	if x.MessageID == "" {
		return nil
	}
	var out []uint64
	for _, m := range find[mailID](s, Range{Prefix: string(key("").word(x.MessageID)), Limit: 10}) {
		if m.Group != x.Group {
			out = append(out, m.Ticket)
		}
	}
	return out
}
