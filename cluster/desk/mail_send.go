// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// claimedMail loads an email that was claimed in the current Raft term and is in one of the states.
// The term fences off commands from a former leader without relying on clocks.
func (s *state) claimedMail(id, term uint64, states ...MailState) (*MailOut, error) {
	if err := s.authorize(NodeOperations, AccessObject{}); err != nil {
		return nil, err
	}

	m := s.mailOut(id)
	switch {
	case m == nil:
		return nil, refuseField(NotFound, FieldMail)
	case term != s.env.Term || m.ClaimTerm != term:
		return nil, refuseField(Conflict, FieldTerm)
	case !slices.Contains(states, m.State):
		return nil, refuseField(Conflict, FieldState)
	}

	return m, nil
}

// setMailState changes the state of an email, also in its ticket entry. An outdated email is deferred
// instead of claimed.
func (s *state) setMailState(m *MailOut, state MailState) Result {
	if state == OutClaimed && s.isOutdated(m) {
		state = OutDeferred
	}

	m.State = state
	s.putMail(m)
	if state == OutSent || state == OutFailed || state == OutUnconfirmed {
		s.clearResendCount(m.ID)
	}

	t := get[Ticket](s, ticketKey(m.Ticket))
	e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
	if t == nil || e == nil || state == OutClaimed || state == OutDataSent {
		return m.reply()
	}
	if e.MailID == m.ID {
		e.Mail = state
		put(s, e)
	}

	event := Event{Kind: MailStateChanged, Entry: e.N, Staff: e.By, Value: string(state), Ref: m.ID}
	if m.expiresQuietly() && (state == OutDeferred || m.Delivery() == OutExpired) {
		s.silently(func() { s.emitTicket(t, event) })
		return m.reply()
	}
	return m.reply().and(s.emitTicket(t, event))
}

// ClaimMail claims an email for sending by the leader of Term, taking over any earlier leader's
// claim. An email left in OutDataSent becomes OutOutcomeUnknown (see the result's Value). The leader then
// searches the Sent folder and proposes either MailSent or ClaimMail with Again.
type ClaimMail struct {
	ID    uint64
	Term  uint64
	Retry bool // not in the Sent folder: resend it or, at the limit, set OutUnconfirmed
}

func (x *ClaimMail) apply(s *state) (Result, error) {
	m := s.mailOut(x.ID)
	switch {
	case m == nil:
		return Result{}, refuseField(NotFound, FieldMail)
	case x.Term != s.env.Term || m.ClaimTerm > x.Term:
		return Result{}, refuseField(Conflict, FieldTerm)
	}

	mine := m.ClaimTerm == x.Term
	switch {
	case m.State == OutClaimed, (m.State == OutQueued || m.State == OutDeferred) && max(m.HoldUntil, m.NotBefore) <= s.now:
		m.ClaimTerm = x.Term
		return s.setMailState(m, OutClaimed), nil
	case m.State == OutOutcomeUnknown && mine && x.Retry && !s.countDoubtfulSend(m):
		return s.markDoubtful(m), nil
	case m.State == OutOutcomeUnknown && mine && x.Retry:
		m.Resent = true
		result := s.setMailState(m, OutClaimed)
		if t := s.resolveTicket(m.Ticket); t != nil {
			s.addSystemEntry(t, "sent-again", "", m.ID)
		}
		return result, nil
	case (m.State == OutDataSent || m.State == OutOutcomeUnknown) && !mine:
		m.ClaimTerm = x.Term
		return s.setMailState(m, OutOutcomeUnknown), nil
	case m.State == OutOutcomeUnknown && mine:
		return m.reply(), nil
	}

	return Result{}, refuseField(Conflict, FieldState)
}

// MailDataSent records that an email was transmitted up to the dot that ends SMTP DATA. From here on it
// may be delivered.
type MailDataSent struct{ ID, Term uint64 }

func (x *MailDataSent) apply(s *state) (Result, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDataSent)
	if err != nil {
		return Result{}, err
	}
	return s.setMailState(m, OutDataSent), nil
}

// MailSent records that a server accepted an email, or that it was found in the Sent folder.
// Refused lists any recipients that the server rejected permanently.
type MailSent struct {
	ID      uint64
	Term    uint64
	QueueID string
	Refused []string
	Why     string
}

func (x *MailSent) apply(s *state) (Result, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDataSent, OutOutcomeUnknown)
	if err != nil {
		return Result{}, err
	}
	if err := firstError(checkShort(x.QueueID, "queue_id", 500), checkShort(x.Why, FieldWhy, maxMailErrorLen)); err != nil {
		return Result{}, err
	}

	m.QueueID = x.QueueID
	m.SentAt = s.now
	m.LastError = ""
	s.recordMailActivity(false)
	s.clearFailedAddresses(m, x.Refused)

	outcome := OutSent
	missedPatron := m.Purpose == MailAnswer && len(x.Refused) > 0 && !s.missedOnlyCc(m, x.Refused)
	if missedPatron {
		outcome = OutFailed
		m.LastError = x.Why
	}

	result := s.setMailState(m, outcome)
	if len(x.Refused) > 0 {
		s.mailUndelivered(m, mailFailed, x.Why, x.Refused, nil)
		s.notifyOfBounce(m)
	}
	return result, nil
}

// maxMailErrorLen is the size limit of a mail server's error message, in bytes.
const maxMailErrorLen = 1000

// MailDeferred records that an email could not be sent yet, and when to try again.
type MailDeferred struct {
	ID        uint64
	Term      uint64
	At        Time
	Why       string
	Uncounted bool     // the account is at fault, so the attempt is not counted
	To        []string // remaining recipients; empty = unchanged
}

func (x *MailDeferred) apply(s *state) (Result, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDataSent, OutOutcomeUnknown)
	if err != nil {
		return Result{}, err
	}
	if err := checkShort(x.Why, FieldWhy, maxMailErrorLen); err != nil {
		return Result{}, err
	}
	if slices.ContainsFunc(x.To, func(a string) bool { return !containsAddress(m.To, a) }) {
		return Result{}, refuseField(Invalid, FieldTo)
	}

	if len(x.To) > 0 {
		m.To = x.To
	}
	if !x.Uncounted {
		m.Tries++
	}

	m.NotBefore = x.At
	m.LastError = x.Why
	return s.setMailState(m, OutDeferred), nil
}

// MailFailed records that an email was rejected permanently or ran out of retries.
type MailFailed struct {
	ID   uint64
	Term uint64
	Why  string
	Hard bool // the address was rejected, not the message
}

func (x *MailFailed) apply(s *state) (Result, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDataSent, OutOutcomeUnknown)
	if err != nil {
		return Result{}, err
	}
	if err := checkShort(x.Why, FieldWhy, maxMailErrorLen); err != nil {
		return Result{}, err
	}

	return s.failMail(m, x.Why, x.Hard), nil
}

// failMail gives up on an email's remaining recipients, and reports that in its ticket.
func (s *state) failMail(m *MailOut, why string, badAddress bool) Result {
	m.LastError = why
	m.Tries++
	outcome := OutFailed
	if s.missedOnlyCc(m, m.To) { // an earlier attempt reached the others
		outcome = OutSent
		m.SentAt = s.now
	}

	result := s.setMailState(m, outcome)
	if m.Delivery() == OutExpired {
		return result // the entry shows it, and staff have nothing to do
	}

	var hard []string
	if badAddress {
		hard = append([]string{}, m.To...) // not nil, even if an erasure has removed every recipient
	}
	s.mailUndelivered(m, mailFailed, why, m.To, hard)
	s.notifyOfBounce(m)
	return result
}

// MailOutcomeUnknown records that the connection broke at the end of SMTP DATA, so it is unknown whether
// the email was accepted.
type MailOutcomeUnknown struct {
	ID   uint64
	Term uint64
	Why  string
}

func (x *MailOutcomeUnknown) apply(s *state) (Result, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutDataSent, OutOutcomeUnknown)
	if err != nil {
		return Result{}, err
	}
	if err := checkShort(x.Why, FieldWhy, maxMailErrorLen); err != nil {
		return Result{}, err
	}

	m.LastError = x.Why
	return s.setMailState(m, OutOutcomeUnknown), nil
}
