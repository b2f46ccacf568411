// SPDX-License-Identifier: Apache-2.0

package desk

// redactMail deletes the content of the outgoing emails about a ticket that has lost text. Any of
// them may repeat the text, in an encoding that hides it from a search. The records stay, because
// replies, bounces and loop detection refer to them.
//
// A waiting queue notification is composed again. Other unsent emails keep their content until
// delivery ends.
func (s *state) redactMail(t *Ticket) {
	if !s.has(featureRedactMail) {
		return
	}

	for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(t.key())}) {
		if m.isDigest() && (m.State == OutQueued || m.State == OutDeferred) {
			s.recomposeDigest(m)
			continue
		}
		m.Redacted = true
		s.putMail(m)
	}

	if root := s.resolveTicket(t.Number); root != nil && root.Number != t.Number {
		s.redactMail(root)
	}
}

// putMail stores an email, without its content if it is redacted and delivery has ended.
func (s *state) putMail(m *MailOut) {
	ended := m.isFinal() || m.State == OutDoubtful // a resend composes a new email
	if !m.Redacted || !ended {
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
func redactedSince(src Source, ticket, seq uint64) bool {
	return changedSince(src, ticket, seq, ValueRedacted)
}

// changedSince reports whether a ticket has a TicketChanged event with a value after a sequence number.
func changedSince(src Source, ticket, seq uint64, value string) bool {
	prefix := ticketKey(ticket)
	for e := range each[Event](src, Range{Index: byChat, Prefix: string(prefix), After: string(prefix.num(seq))}) {
		if e.Seq > seq && e.Kind == TicketChanged && e.Value == value {
			return true
		}
	}
	return false
}
