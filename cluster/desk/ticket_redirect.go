// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// SentToOldAddress is the TicketEntry.What that records that a reply had left before the requester's
// address was corrected. Text is the old address.
const SentToOldAddress = "sent-to-old-address"

// earlierMail holds the values of a reply from before it was redirected.
type earlierMail struct {
	Recipients []string `text:"address"`
	Mail       MailState
	MailID     uint64
}

// correctionsPerDay limits how often address corrections in one chat cause emails to be resent,
// since anyone can type any address.
const correctionsPerDay = 3

// redirectTicket gives a ticket the address of a chat, and resends what went to the old address. If
// the chat has none, it only stops those emails.
func (s *state) redirectTicket(t *Ticket, chat *Chat) {
	old := t.Email
	s.setRequester(t, t.Name, chat.Email)
	s.recordOldAddress(t, old)
	if t.Email != "" && s.allowStaffMail(fmt.Sprintf("chat %d", chat.Number), correctionsPerDay) {
		s.resendToRequester(t)
	}
	s.moveTranscriptLink(chat, old, t.Email) // in the caller's copy, which it may store again
	s.cancelMailTo(t, old)
}

// followsRequester reports whether a redirect sends the entry's email again.
func (e *TicketEntry) followsRequester() bool {
	return e.Mail != OutNone && e.Mail != OutUndone && !e.Aside
}

// resendToRequester sends a ticket's emails again after its address was corrected.
func (s *state) resendToRequester(t *Ticket) {
	for _, e := range find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number))}) {
		if !e.followsRequester() || withholdsEntry(s.tx, t, e) {
			continue
		}
		if e.Purpose == MailAck && !s.allowAutomaticMail(t.Email, formAcksPerDay, formAcksPerDay) {
			continue
		}

		if e.Purpose == MailAnswer && s.staffActor() != "" {
			s.holdRedirected(e)
		}
		if m := s.mailOut(e.MailID); m != nil && (m.State == OutQueued || m.State == OutDeferred) {
			s.removeMail(m)
		}
		s.rewriteMail(t, e)
	}
}

// hasLeftQueue reports whether an entry's email can no longer be replaced.
func (s *state) hasLeftQueue(e *TicketEntry) bool {
	m := s.mailOut(e.MailID)
	return e.Mail != OutToCompose && (m == nil || (m.State != OutQueued && m.State != OutDeferred))
}

// recordOldAddress adds a thread entry if a reply may have reached an address that is being replaced.
func (s *state) recordOldAddress(t *Ticket, address string) {
	for _, e := range find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number))}) {
		sent := e.Purpose == MailAnswer && e.Mail != OutUndone && e.Mail != OutFailed && s.hasLeftQueue(e)
		if m := s.mailOut(e.MailID); m != nil && m.Purpose == MailAnswer && m.isUnsent() {
			sent = !containsAddress(m.To, address) // an earlier attempt reached it
		}
		if sent && containsAddress(e.Recipients, address) {
			s.addSystemEntry(t, SentToOldAddress, address, 0)
			return
		}
	}
}

// holdRedirected starts a new undo period for a reply that is about to be redirected. The caller stores it.
func (s *state) holdRedirected(e *TicketEntry) {
	u := &sendUndo{Ticket: e.Ticket, Entry: e.N}
	if s.hasLeftQueue(e) {
		u.Earlier = earlierMail{Recipients: e.Recipients, Mail: e.Mail, MailID: e.MailID}
	} else {
		u = loadOr(s.tx, u)
	}

	e.HoldUntil = s.now.Add(s.timeout(TimeoutMailHold))
	u.Expires = e.HoldUntil
	put(s, u)
}

// undoRedirect cancels a reply's email to a corrected address. The entry shows its earlier email again,
// and the ticket reopens because the patron has no answer. t must be the merge root.
func (s *state) undoRedirect(t *Ticket, e *TicketEntry, earlier earlierMail) Result {
	if m := s.mailOut(e.MailID); m != nil {
		s.removeMail(m)
	}

	e.Recipients = earlier.Recipients
	e.Mail = earlier.Mail
	e.MailID = earlier.MailID
	e.HoldUntil = 0
	if m := s.mailOut(e.MailID); m != nil {
		e.MessageID = m.MessageID
		if m.isFinal() || m.State == OutUnconfirmed { // it may have been delivered or bounced since
			e.Mail = m.State
		}
	}

	put(s, e)
	s.emitMailState(t, e)
	s.replyFailed(t, e, nil)
	s.updateState(t)
	return Result{Seq: s.meta.Seq, Ticket: t.Number, Entry: e.N, Value: UndoneRedirect}
}

// Redirection is what correcting a chat's address did to its ticket's replies.
type Redirection struct {
	Entries    uint64 // the ticket's number of entries
	Corrected  bool
	SentToOld  bool   // a reply had left for the old address
	OldAddress string // set with SentToOld, if the actor may read the ticket
	Redirected int    // replies that go to the ticket's current address
	Left       int    // replies that do not
}

// Redirection describes the corrections since a chat's ticket had the given number of entries. Staff
// need only have access to the chat.
func (r Reader) Redirection(number, entries uint64) (out Redirection) {
	chat := load[Chat](r.src, chatKey(number))
	if chat == nil || r.TicketNumberOf(chat) == 0 {
		return out
	}

	t := ticketOf(r.src, number)
	out.Entries = t.Entries
	for e := range each[TicketEntry](r.src, Range{Prefix: string(ticketKey(t.Number))}) {
		switch {
		case e.N > entries && e.What == RequesterCorrected:
			out.Corrected = true
		case e.N > entries && e.What == SentToOldAddress:
			out.SentToOld = true
			out.OldAddress = e.Text
		case e.Purpose != MailAnswer || e.Mail == OutUndone || e.Aside || len(e.Recipients) == 0 || withholdsEntry(r.src, t, e):
		case sameAddress(e.Recipients[0], t.Email):
			out.Redirected++
		default:
			out.Left++
		}
	}

	if _, err := r.TicketOf(number); err != nil {
		out.OldAddress = ""
	}
	return out
}
