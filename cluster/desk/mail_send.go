// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// claimedMail loads a mail that the actor's term has claimed and that is in one of the states. A command of an earlier
// leader finds its claim gone, whatever its clock says.
func (s *state) claimedMail(id, term uint64, states ...MailState) (*MailOut, error) {
	if err := s.authorize(RunNode, Object{}); err != nil {
		return nil, err
	}
	m := s.mailOut(id)
	switch {
	case m == nil:
		return nil, refuseField(NotFound, "mail")
	case term != s.env.Term || m.ClaimTerm != term:
		return nil, refuseField(Conflict, "term")
	case !slices.Contains(states, m.State):
		return nil, refuseField(Conflict, "state")
	}
	return m, nil
}

// setMailState changes the state of a mail, also in its ticket entry.
func (s *state) setMailState(m *MailOut, state MailState) Reply {
	m.State = state
	put(s, m)
	if state == OutSent || state == OutFailed || state == OutDoubtful {
		s.forgetDoubt(m.ID)
	}
	t, e := get[Ticket](s, ticketKey(m.Ticket)), get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
	if t == nil || e == nil || state == OutClaimed || state == OutDot {
		return m.reply()
	}
	if e.MailID == m.ID {
		e.Mail = state
		put(s, e)
	}
	return m.reply().and(s.emitTicket(t, Event{Kind: MailStateChanged, Entry: e.N, Staff: e.By, Value: string(state), Ref: m.ID}))
}

// ClaimMail claims a mail for sending by the leader of Term. A later leader takes over what an earlier one had claimed;
// what was left at the dot becomes unsure first (reply's Value): it is looked for in the Sent folder, then either MailSent
// or claimed with Again.
type ClaimMail struct {
	ID    uint64
	Term  uint64
	Again bool // an unsure one that was looked for in vain: send the same bytes once more, or leave it to staff (OutDoubtful)
}

func (x *ClaimMail) apply(s *state) (Reply, error) {
	m := s.mailOut(x.ID)
	switch {
	case m == nil:
		return Reply{}, refuseField(NotFound, "mail")
	case x.Term != s.env.Term || m.ClaimTerm > x.Term:
		return Reply{}, refuseField(Conflict, "term")
	}
	mine := m.ClaimTerm == x.Term
	switch {
	case m.State == OutClaimed, (m.State == OutQueued || m.State == OutDeferred) && max(m.HoldUntil, m.NotBefore) <= s.now:
		m.ClaimTerm = x.Term
		return s.setMailState(m, OutClaimed), nil
	case m.State == OutUnsure && mine && x.Again && !s.countDoubtfulSend(m):
		return s.leaveToStaff(m), nil
	case m.State == OutUnsure && mine && x.Again:
		m.Resent = true
		reply := s.setMailState(m, OutClaimed)
		if t := s.resolveTicket(m.Ticket); t != nil {
			s.addSystemEntry(t, "sent-again", "", m.ID)
		}
		return reply, nil
	case (m.State == OutDot || m.State == OutUnsure) && !mine:
		m.ClaimTerm = x.Term
		return s.setMailState(m, OutUnsure), nil
	case m.State == OutUnsure && mine:
		return m.reply(), nil
	}
	return Reply{}, refuseField(Conflict, "state")
}

// MailDot records that a mail was sent up to its final dot: from here on it may arrive.
type MailDot struct{ ID, Term uint64 }

func (x *MailDot) apply(s *state) (Reply, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDot)
	if err != nil {
		return Reply{}, err
	}
	return s.setMailState(m, OutDot), nil
}

// MailSent records that a server accepted a mail, or that the Sent folder proves it. Refused are the recipients that the server refused for
// good, if it took the mail for others.
type MailSent struct {
	ID      uint64
	Term    uint64
	QueueID string
	Refused []string
	Why     string
}

func (x *MailSent) apply(s *state) (Reply, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDot, OutUnsure)
	if err != nil {
		return Reply{}, err
	}
	if err := firstError(checkShort(x.QueueID, "queue_id", 500), checkShort(x.Why, "why", maxWhy)); err != nil {
		return Reply{}, err
	}
	m.QueueID, m.SentAt, m.LastError = x.QueueID, s.now, ""
	s.noteMail(false)
	if s.has(featureDeliveryStates) {
		s.clearFailedAddresses(m, x.Refused)
	}

	reply := s.setMailState(m, OutSent)
	if len(x.Refused) > 0 {
		s.mailUndelivered(m, mailFailed, x.Why, x.Refused, false)
	}
	return reply, nil
}

// maxWhy is the longest reason that a mail server may give, in bytes.
const maxWhy = 1000

// MailDeferred records that a mail could not be sent yet, and when to try again.
type MailDeferred struct {
	ID   uint64
	Term uint64
	At   Time
	Why  string
	Free bool     // the account's fault, not the mail's: no try is used up
	To   []string // who is still to get it; none = all as before
}

func (x *MailDeferred) apply(s *state) (Reply, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDot, OutUnsure)
	if err != nil {
		return Reply{}, err
	}
	if err := checkShort(x.Why, "why", maxWhy); err != nil {
		return Reply{}, err
	}
	if slices.ContainsFunc(x.To, func(a string) bool { return !contains(m.To, a) }) {
		return Reply{}, refuseField(Invalid, "to")
	}
	if len(x.To) > 0 {
		m.To = x.To
	}
	if !x.Free {
		m.Tries++
	}
	m.NotBefore, m.LastError = x.At, x.Why
	return s.setMailState(m, OutDeferred), nil
}

// MailFailed records that a mail was refused for good, or that the desk has given up.
type MailFailed struct {
	ID   uint64
	Term uint64
	Why  string
	Hard bool // the address is no good, rather than the mail
}

func (x *MailFailed) apply(s *state) (Reply, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutClaimed, OutDot, OutUnsure)
	if err != nil {
		return Reply{}, err
	}
	if err := checkShort(x.Why, "why", maxWhy); err != nil {
		return Reply{}, err
	}
	m.LastError = x.Why
	m.Tries++
	reply := s.setMailState(m, OutFailed)
	if s.has(featureDeliveryStates) && m.Delivery() == OutExpired {
		return reply, nil // the entry shows it, and staff have nothing to do
	}

	s.mailUndelivered(m, mailFailed, x.Why, m.To, x.Hard)
	return reply, nil
}

// MailUnsure records that the connection broke at the final dot: nobody knows whether the mail was accepted.
type MailUnsure struct {
	ID   uint64
	Term uint64
	Why  string
}

func (x *MailUnsure) apply(s *state) (Reply, error) {
	m, err := s.claimedMail(x.ID, x.Term, OutDot, OutUnsure)
	if err != nil {
		return Reply{}, err
	}
	if err := checkShort(x.Why, "why", maxWhy); err != nil {
		return Reply{}, err
	}
	m.LastError = x.Why
	return s.setMailState(m, OutUnsure), nil
}
