// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// spammerTTL is how long a sender of spam is remembered after their last email, at most.
const spammerTTL = 365 * 24 * time.Hour

// spammer is an address whose new emails are filed in a ticket marked as spam. Its replies in other
// threads are not affected.
type spammer struct {
	Email   string // lower case
	Checked bool   // the spam was authenticated; if not, authenticated mail is exempt
	Ticket  uint64
	Last    Time // time of its last email
}

func (m *spammer) table() Table     { return "spammer" }
func (m *spammer) key() key         { return key("").word(m.Email) }
func (m *spammer) entries() []Entry { return []Entry{{byTime, string(key("").num(uint64(m.Last)))}} }

// MarkSpam marks a ticket as spam, and files its sender's future emails there. If Not is set, it
// undoes both, and the ticket returns with everything received meanwhile.
type MarkSpam struct {
	Ticket uint64
	Not    bool
	Seen   uint64 // as SetTicketState.Seen
}

func (x *MarkSpam) apply(s *state) (Reply, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	if t.Spam != x.Not {
		return Reply{Ticket: t.Number}, nil
	}
	if err := s.checkSeen(t, x.Seen); err != nil && !x.Not {
		return Reply{}, err
	}

	if x.Not {
		s.unmarkSpam(t)
	} else {
		s.markSpam(t)
	}

	return s.updateState(t).and(s.saveTicket(t, ValueSpam, "")), nil
}

// markSpam sets a ticket's spam flag and blocks its sender. The caller calls updateState.
func (s *state) markSpam(t *Ticket) {
	t.Spam = true
	s.endPostponement(t)
	if m := s.spamSender(t); m != nil {
		put(s, m)
	}
}

// unmarkSpam clears a ticket's spam flag and unblocks its sender. The caller calls updateState.
func (s *state) unmarkSpam(t *Ticket) {
	if !t.Spam {
		return
	}
	t.Spam = false
	if m := s.spamSender(t); m != nil {
		remove(s, m)
	}
}

// forgetSpammer unblocks the sender whose emails are filed in a ticket that is being masked. Each of
// their emails restarts its retention period, so they have been silent for that long.
func (s *state) forgetSpammer(t *Ticket) {
	if !s.has(featureSpammerRetention) {
		return
	}
	if m := s.spamSender(t); m != nil && loadOr(s.tx, m).Ticket == t.Number {
		remove(s, m)
	}
}

// spamSender returns the sender to block if t is spam: the author of its first email. It returns
// nil if that email was forwarded or came from staff.
func (s *state) spamSender(t *Ticket) *spammer {
	e := get[TicketEntry](s, entryKey(t.Number, 1))
	if e == nil || e.Kind != EntryMailIn || e.From != FromPatron || e.PassedOn {
		return nil
	}

	id := authorAddress(e.Email, e.Others)
	if id == "" || s.staffWithAddress(e.Email) != "" {
		return nil
	}
	return &spammer{Email: id, Checked: e.Auth == AuthPass && id == lower(e.Email), Ticket: t.Number, Last: s.now}
}

// spamTicket returns the spam ticket for an email from a blocked sender, or nil if the email is not
// spam.
func (s *state) spamTicket(x *IngestMail) *Ticket {
	id := authorAddress(x.From, x.Others)
	m := get[spammer](s, key("").word(id))
	if m == nil || !s.has(featureSpamSenders) || x.PassedOn {
		return nil
	}

	// Forged spam must not block the address's real owner.
	fromRealOwner := !m.Checked && x.Auth == AuthPass && id == lower(x.From)
	if fromRealOwner || s.staffWithAddress(x.From) != "" {
		return nil
	}

	t := s.resolveTicket(m.Ticket)
	switch {
	case t == nil || t.Masked():
		t = s.newTicket(Ticket{
			Department: x.Department,
			Subject:    x.Subject,
			Name:       x.FromName,
			Email:      x.From,
			Others:     x.Others,
			Spam:       true,
		})
		m.Ticket = t.Number
	case !t.Spam: // merged into a ticket that isn't spam
		return nil
	}

	t.ClosedAt = s.now // restart the retention period
	m.Last = s.now
	put(s, m)
	return t
}

// SpamSender returns the blocked address whose emails are filed in a spam ticket, or "".
func (r Reader) SpamSender(t *Ticket) string {
	if t.Spam && t.BySMS() {
		return t.Phone
	}

	e := load[TicketEntry](r.src, entryKey(t.Number, 1))
	if e == nil || !t.Spam {
		return ""
	}

	m := load[spammer](r.src, key("").word(authorAddress(e.Email, e.Others)))
	if m == nil || m.Ticket != t.Number {
		return ""
	}
	return m.Email
}
