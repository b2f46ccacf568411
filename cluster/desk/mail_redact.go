// SPDX-License-Identifier: Apache-2.0

package desk

// redactMail deletes the content of the outgoing emails about a ticket that has lost text. Any of
// them may repeat the text, in an encoding that hides it from a search. The records stay, because
// replies, bounces and loop detection refer to them.
//
// A waiting queue notification is composed again. So is the unsent email of an entry, which keeps its
// record, and thereby its remaining recipients and its retry time. Other unsent emails keep their content
// until delivery ends.
func (s *state) redactMail(t *Ticket) {
	for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(t.key())}) {
		if m.isDigest() && (m.State == OutQueued || m.State == OutDeferred) {
			s.recomposeDigest(m)
			continue
		}
		s.markMailRedacted(m)
	}

	if root := s.resolveTicket(t.Number); root != nil && root.Number != t.Number {
		s.redactMail(root)
	}
}

// markMailRedacted is redactMail for one email.
func (s *state) markMailRedacted(m *MailOut) {
	m.Redacted = true
	m.Revised = false
	if m.State == OutClaimed && s.isOutdated(m) {
		s.setMailState(m, OutDeferred) // this aborts a running transaction
		return
	}
	s.putMail(m)
}

// isOutdated reports whether an email must be composed again before its next attempt.
func (s *state) isOutdated(m *MailOut) bool {
	return m.Redacted && !m.Revised &&
		loadOr(s.tx, &TicketEntry{Ticket: m.Ticket, N: m.Entry}).MailID == m.ID
}

// awaitsRevision reports whether an unsent email has lost its content, and waits for ComposeMail.
func (m *MailOut) awaitsRevision() bool {
	return m.Redacted && m.isUnsent() && len(m.Body) == 0 && m.Blob == ""
}

// mailToRevise returns an entry's email if that awaits revision, and otherwise nil.
func mailToRevise(src ReadTx, e *TicketEntry) *MailOut {
	if m := load[MailOut](src, key("").num(e.MailID)); m != nil && m.awaitsRevision() {
		return m
	}
	return nil
}

// reviseMail stores the new content of an email that awaits revision.
func (s *state) reviseMail(m *MailOut, x *ComposeMail) {
	m.From = x.From
	m.MessageID = x.MessageID
	m.Date = x.Date
	m.Body = x.Body
	m.Blob = x.Blob
	m.Revised = true
	put(s, m)
}

// putMail stores an email. A redacted one loses its content, unless an attempt may still need that.
func (s *state) putMail(m *MailOut) {
	ended := m.isFinal() || m.State == OutUnconfirmed // a resend composes a new email
	unneeded := ended || (m.isUnsent() && s.isOutdated(m))
	if !m.Redacted || !unneeded {
		put(s, m)
		return
	}

	blob := m.Blob
	m.Body = nil
	m.Blob = ""
	put(s, m)
	s.releaseFiles(blob)
}

// redactedSince reports whether a ticket has lost text since the event with a sequence number.
func redactedSince(src ReadTx, ticket, seq uint64) bool {
	return changedSince(src, ticket, seq, ValueRedacted)
}

// changedSince reports whether a ticket has a TicketChanged event with a value after a sequence number.
func changedSince(src ReadTx, ticket, seq uint64, value string) bool {
	prefix := ticketKey(ticket)
	for e := range each[Event](src, Range{Index: byChat, Prefix: string(prefix), After: string(prefix.num(seq))}) {
		if e.Seq > seq && e.Kind == TicketChanged && e.Value == value {
			return true
		}
	}
	return false
}
