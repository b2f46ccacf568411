// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ResultMailCancelled is the Result.Value of SetTicketRequester if it stopped a reply to the old address.
const ResultMailCancelled = "mail-cancelled"

// Values of MailOut.LastError for a cancelled email. They are stored, so they must not change.
const (
	addressChangedReason  = "cancelled because the patron's address was changed"
	addressProposedReason = "cancelled because another address was given in the chat"
	ccRemovedReason       = "cancelled because a recipient was removed from Cc"
	dangerReason          = "cancelled because the patron may be in danger"
)

// isUnsent reports whether the email has certainly not reached its remaining recipients yet. A claimed
// one can still be stopped, because the sender commits MailDataSent before it completes the transaction.
func (m *MailOut) isUnsent() bool {
	return m.State == OutQueued || m.State == OutDeferred || m.State == OutClaimed
}

// WasCancelled reports whether the email failed only because the desk stopped it in time.
func (m *MailOut) WasCancelled() bool {
	reasons := []string{addressChangedReason, addressProposedReason, ccRemovedReason, dangerReason}
	return m.State == OutFailed && slices.Contains(reasons, m.LastError)
}

// WasWithheld reports whether the email was cancelled because its patron may be in danger.
func (m *MailOut) WasWithheld() bool { return m.State == OutFailed && m.LastError == dangerReason }

// unsentRecipients returns the addresses whose copy of an entry's email can still be stopped.
func (s *state) unsentRecipients(e *TicketEntry) []string {
	if e.Mail == OutToCompose {
		return e.Recipients
	}
	if m := s.mailOut(e.MailID); m != nil && m.isUnsent() {
		return m.To
	}
	return nil
}

// failUnsentReply cancels a reply that has unsentRecipients, and reports that it missed address.
func (s *state) failUnsentReply(e *TicketEntry, address, why string) {
	if e.Mail == OutToCompose {
		s.queueEnvelope(e, "", why)
	}

	m := s.mailOut(e.MailID)
	m.To = []string{address}
	s.cancelMail(m, why)
}

// cancelMailTo stops the emails to t's former address, also in the patron's tickets that were merged into t.
func (s *state) cancelMailTo(t *Ticket, old string) (result Result) {
	if sameAddress(t.Email, old) {
		return result
	}

	for _, part := range s.withOwnMerged(t) {
		s.cancelSystemMailTo(part.Chat, old)
		s.moveTranscriptLink(get[Chat](s, chatKey(part.Chat)), old, t.Email)

		for _, e := range find[TicketEntry](s, Range{Prefix: string(part.key())}) {
			if e.Mail == OutToCompose && containsAddress(e.Recipients, old) {
				s.queueEnvelope(e, "", addressChangedReason)
			}
		}

		for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(part.key())}) {
			forPatron := m.Purpose == MailAnswer || m.Purpose == MailAck
			if forPatron && containsAddress(m.To, old) && !m.isFinal() && m.State != OutUnconfirmed {
				result = result.and(s.cancelMail(m, addressChangedReason))
			}
		}
	}
	return result
}

// cancelSystemMailTo stops a chat's unsent system emails to an address. They are deleted, because a
// stored one would keep the patron from requesting the same one again.
func (s *state) cancelSystemMailTo(chat uint64, address string) {
	if chat == 0 {
		return
	}

	for _, m := range systemMailsOf(s.tx, chat) {
		if m.isUnsent() && containsAddress(m.To, address) {
			s.removeMail(m)
		}
	}
}

// withOwnMerged returns t and the same patron's tickets that were merged into it. Like correctMerged, it
// follows Links, because t has no Parts once it is merged itself.
func (s *state) withOwnMerged(t *Ticket) []*Ticket {
	all := []*Ticket{t}
	for _, n := range t.Links {
		part := s.loadTicket(n)
		if part == nil || part.Merged != t.Number {
			continue
		}
		if sameAddress(part.Email, t.Email) || (lostAddress(s.tx, t) && lostAddress(s.tx, part)) {
			all = append(all, s.withOwnMerged(part)...)
		}
	}
	return all
}

// cancelMail ends the delivery of an email. It fails, or becomes doubtful if the server may have it.
func (s *state) cancelMail(m *MailOut, why string) Result {
	outcome := OutUnconfirmed
	what := mailDoubtful
	if m.isUnsent() {
		outcome = OutFailed
		what = mailFailed
	}
	m.LastError = why

	e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
	if e == nil || e.MailID != m.ID { // a new email replaces it, so there is nothing to report
		m.State = outcome
		s.putMail(m)
		s.clearResendCount(m.ID)
		return Result{}
	}

	s.setMailState(m, outcome)
	if m.Purpose != MailAnswer {
		return Result{Seq: s.meta.Seq}
	}

	s.mailUndelivered(m, what, m.LastError, m.To, nil)
	return Result{Seq: s.meta.Seq, Value: ResultMailCancelled}
}
