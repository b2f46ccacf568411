// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// receiveMail files an ordinary email as the first of these that applies: a duplicate, a
// colleague's reply, a message in an existing ticket, a repeated question, or a new ticket.
func (s *state) receiveMail(x *IngestMail) Result {
	x = s.bypassBlock(x)
	if first := s.firstCopy(x); first != nil {
		return s.addCopy(x, first)
	}

	flood, noLoop := s.countMail(x)
	m := s.matchTicket(x)
	if x.Kind == MailColleague {
		return s.receiveColleague(x, m)
	}

	if m.ticket != nil && x.Kind == MailHuman && s.isSpamElsewhere(m.ticket.Number, x.Department) {
		m.ticket = nil
	}
	if s.isNextReport(x, m) {
		m = ticketMatch{}
	}

	if m.ticket != nil {
		elsewhere := s.sentElsewhere(x, m.ticket)
		result, filed := s.holdOnParent(x, m.ticket)
		if !filed {
			result, filed = s.joinTicket(x, m, flood)
		}

		if filed {
			if result.Value == ResultHeld && !flood {
				s.notifyOfHeldMail(x, result.Ticket)
			}
			if elsewhere && result.Value != ResultNote {
				s.recordOtherDepartment(x, result, x.Department)
				result.Seq = s.meta.Seq
			}
			if x.Kind == MailHuman {
				s.recordAddressees(x, result)
			}
			return result
		}
		m.links = append(m.links, m.ticket.Number)
		if s.staysArchived(m.ticket) { // the new ticket goes to that department's successor
			redirected := *x
			redirected.Department = m.ticket.Department
			x = &redirected
		}
	} else if first := s.repeatedQuestion(x); first != nil && s.mayCollect(first.Ticket, x.Department) {
		return s.addCopy(x, first)
	}

	result := s.openFromMail(x, m, flood, noLoop)
	s.recordAddressees(x, result)
	return result
}

// mayCollect reports whether an email to a department may be filed in an existing ticket, as a copy, as
// a repeat or as part of a flood.
func (s *state) mayCollect(ticket uint64, department string) bool {
	return !s.inDifferentLibraries(s.loadTicket(ticket).Department, department) && !s.isSpamElsewhere(ticket, department)
}

// receiveColleague files an email that staff sent to a patron from one of the desk's mailboxes with
// a mail client. It counts as a reply, so the ticket becomes pending. If it matches no ticket, one
// is opened for its recipient.
func (s *state) receiveColleague(x *IngestMail, m ticketMatch) Result {
	e := x.entry()
	e.From = FromStaff
	if x.Auth.suspect() {
		e.Held = HeldUnverified
	}

	t := m.ticket
	if t == nil || (m.kind == BySubject && !slices.ContainsFunc(x.Cc, t.HasParticipant)) {
		to := ""
		if len(x.Cc) > 0 && e.Held == NotHeld {
			to = x.Cc[0]
		}

		t = s.newTicket(Ticket{
			Department: intakeDepartment(s.tx, x.Department),
			Subject:    cmp.Or(x.Subject, firstWords(x.Text)),
			Email:      to,
			Locale:     x.Locale,
		})
	}

	s.linkAll(t, m.links)
	if e.Held != NotHeld {
		return s.addMailEntry(x, t, e, ResultHeld)
	}

	own := t // the addressed patron's own ticket, which may be merged into t
	for _, addr := range x.Cc {
		if t == m.ticket && !own.HasParticipant(addr) {
			own = s.ownTicketIn(m, addr)
		}
		if own.HasParticipant(addr) {
			break
		}
	}

	if t.State != TicketClosed && slices.ContainsFunc(x.Cc, own.HasParticipant) {
		s.setRestingState(t, TicketPending)
		t.markAnswered()
	}

	return s.addMailEntry(x, own, e, ResultAnswer)
}

// joinTicket adds an email to its matched ticket: as a colleague's note, held for review, or as a
// participant's message. It returns false for an unknown sender with only a weak match, and for a
// person's email to a ticket that cannot be reopened.
func (s *state) joinTicket(x *IngestMail, m ticketMatch, flood bool) (result Result, joined bool) {
	t := m.ticket
	own := s.ownTicketIn(m, x.From)
	e := x.entry()
	participant := own.HasParticipant(x.From)
	colleague := s.staffWithAddress(x.From)
	stranger := !participant && colleague == ""

	switch {
	case stranger && !m.kind.strong() && (flood || !joinsThread(x, m)):
		return Result{}, false
	case x.Auth.suspect():
		e.Held = HeldUnverified
	case stranger:
		e.Held = HeldUnknownSender
	case x.Auth != AuthPass && (!participant || !m.provesSender(x)):
		e.Held = HeldUnverified
	}

	if e.Held != NotHeld && s.needsNewTicket(t) {
		return Result{}, false
	}

	s.linkAll(t, m.links)
	switch {
	case e.Held != NotHeld:
		e.Aside = !containsAddress(own.Recipients(), x.From) && s.repliesAside(x, own)
		return s.addMailEntry(x, own, e, ResultHeld), true
	case !participant:
		e.Kind = EntryNote
		e.From = FromStaff
		e.By = colleague
		return s.addMailEntry(x, own, e, ResultNote), true
	case !e.Auto && s.needsNewTicket(t):
		return Result{}, false
	}

	return s.addParticipantsMail(x, m, e, flood), true
}

// addParticipantsMail adds an email to its sender's own ticket. Unless it is automatic, it reopens
// a closed ticket and notifies the assignee.
func (s *state) addParticipantsMail(x *IngestMail, m ticketMatch, e TicketEntry, flood bool) Result {
	own := s.ownTicketIn(m, x.From) // reload to pick up the new links
	if e.Auto {
		return s.addMailEntry(x, own, e, ResultEntry)
	}

	if sameAddress(own.Email, x.From) {
		own.Verified = own.Verified || x.Auth == AuthPass || m.kind.strong()
	}

	s.addMailParticipants(own, x, &e)
	own.updateReplyTo(x)

	result := s.addMailEntry(x, own, e, ResultEntry)
	if !flood {
		s.notifyAssignee(own, StaffReplied, result.Entry)
	}
	return result
}

// openFromMail opens a ticket for an email where the email rules send it, and acknowledges it. Spam, and a
// sender's flood, are collected in one ticket instead.
func (s *state) openFromMail(x *IngestMail, m ticketMatch, flood, noLoop bool) Result {
	e := x.entry()
	if x.Auth.suspect() {
		e.Held = HeldUnverified
	}

	route := s.routeMail(x, m)
	if route.department != route.from {
		routed := *x
		routed.Department = route.department
		x = &routed
	}

	if t := s.spamTicket(x); t != nil && !s.inDifferentLibraries(t.Department, x.Department) {
		return s.addMailEntry(x, t, e, ResultSpam)
	}
	if route.closes() {
		return s.fileClosedMail(x, route, flood)
	}

	collect := flood && !s.isStaffForward(x)
	if collect {
		if t := s.floodTicket(x.From); t != nil && s.mayCollect(t.Number, x.Department) {
			return s.addMailEntry(x, t, e, ResultEntry)
		}
	}

	t, result := s.newMailTicket(x, e, m, route)
	s.recordSenderTicket(x, t)
	if collect {
		s.setFloodTicket(x.From, t.Number)
	}
	if noLoop && !flood && !e.Auto && e.Held == NotHeld && !x.Silent {
		s.acknowledge(t, cmp.Or(x.ReturnPath, x.From), mailAcksPerHour, mailAcksPerDay)
	}

	result.Seq = s.meta.Seq // the acknowledgement's, if there is one
	return result
}

// newMailTicket creates the ticket whose first entry, e, is the email x.
func (s *state) newMailTicket(x *IngestMail, e TicketEntry, m ticketMatch, route mailRoute) (*Ticket, Result) {
	t := s.newTicket(Ticket{
		Department: route.department,
		Subject:    x.subject(), Name: x.FromName, Email: x.From, Locale: x.Locale,
		Verified: x.Auth == AuthPass && x.From != "", Others: x.Others,
		Origin: s.repliedTicket(x, m),
		Tags:   route.tags,
	})

	if route.department != route.from {
		t.FormerDepartments = []string{route.from} // so that it gets no SentToOtherDepartment notice
	}
	if e.Held == NotHeld {
		s.addMailParticipants(t, x, &e)
	}

	s.linkAll(t, append(m.links, s.ticketsOfSameMail(x)...))
	result := s.addMailEntry(x, t, e, ResultNew)
	if len(t.Links) > 0 {
		result.Value = ResultLinked
	}

	if route.entry.What != "" {
		s.addEntry(t, route.entry)
	}
	if route.assignee != "" {
		s.assign(t, route.assignee, "")
		s.cover(t)
	}
	return t, result
}

// isStaffForward reports whether a member of staff has forwarded x. Each such email may be another patron's
// question. Authentication need not pass, because email within a Microsoft 365 tenant has no result.
func (s *state) isStaffForward(x *IngestMail) bool {
	forwarded := x.Kind == MailHuman && x.PassedOn && authorAddress(x.From, x.Others) != ""
	return forwarded && !x.Auth.suspect() && s.staffWithAddress(x.From) != ""
}

// endedLongAgo reports whether a ticket was closed so long ago that new mail opens another one.
func (t *Ticket) endedLongAgo(now Time) bool {
	return t.State == TicketClosed && now.Sub(t.ClosedAt) >= ticketReopenWindow
}

// entry returns the ticket entry for an email.
func (x *IngestMail) entry() TicketEntry {
	return TicketEntry{
		Kind:       EntryMailIn,
		From:       FromPatron,
		Name:       x.FromName,
		Email:      x.From,
		Text:       x.Text,
		Truncated:  x.Truncated,
		Blob:       x.Blob,
		BlobSize:   x.BlobSize,
		Files:      x.Files,
		Auto:       !x.Kind.byPerson(),
		Auth:       x.Auth,
		Problems:   x.Problems,
		MessageID:  x.MessageID,
		References: x.references(),
		Cc:         x.Cc,
		PassedOn:   x.PassedOn,
		Others:     x.Others,
		Subject:    x.Subject,
		NewSubject: x.NewSubject,
		Inline:     x.Inline,
		Trimmed:    x.Trimmed,
		MayRepeat:  x.MayRepeat,
		Date:       x.Date,

		RemotePictures: x.RemotePictures,
		CharsetAssumed: x.CharsetAssumed,
	}
}

// addMailEntry appends an email's entry and remembers its Message-ID.
func (s *state) addMailEntry(x *IngestMail, t *Ticket, e TicketEntry, outcome string) Result {
	if !e.Auto && (e.From != FromStaff || e.Held != NotHeld) {
		if t.Merged == 0 {
			t.Unread++
		} else if target := s.resolveTicket(t.Number); target != nil {
			target.Unread++
		}
	}

	result := s.addEntry(t, e)
	result.Ticket = t.Number
	result.Value = outcome
	s.rememberMail(x, t.Number, result.Entry)
	return result
}

// sameMessageID lists the emails with the Message-ID of a new one, in whichever mailboxes they arrived.
func (s *state) sameMessageID(x *IngestMail) []*mailID {
	if x.MessageID == "" {
		return nil
	}
	return find[mailID](s, Range{Prefix: string(key("").word(x.MessageID)), Limit: 10})
}

// rememberMail records which entry has the mail with a Message-ID.
func (s *state) rememberMail(x *IngestMail, ticket, entry uint64) {
	if x.MessageID != "" && get[mailID](s, mailIDKey(x.MessageID, x.Group)) == nil {
		put(s, &mailID{
			MessageID: x.MessageID,
			Group:     x.Group,
			From:      lower(x.From),
			Ticket:    ticket,
			Entry:     entry,
			At:        s.now,
		})
	}
}

// subject returns the subject for a new ticket, falling back to the first words of the text.
func (x *IngestMail) subject() string {
	if strings.TrimSpace(x.Subject) == "" {
		return firstWords(x.Text)
	}
	return x.Subject
}

// linkAll links a ticket to those that an email mentions.
func (s *state) linkAll(t *Ticket, numbers []uint64) {
	for _, n := range numbers {
		other := s.resolveTicket(n)
		if other != nil && other.Parent != 0 {
			other = s.resolveTicket(other.Parent)
		}
		if other != nil && other.Number != t.Number && t.Parent == 0 {
			s.linkBoth(t, other)
		}
	}
}

// ticketsOfSameMail finds the tickets that the same mail has opened in other departments.
func (s *state) ticketsOfSameMail(x *IngestMail) []uint64 {
	var out []uint64
	for _, m := range s.sameMessageID(x) {
		if m.Group != x.Group {
			out = append(out, m.Ticket)
		}
	}
	return out
}
