// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MailsWanted lists entries whose mail is to be composed, the oldest first. Nodes only.
func (r Reader) MailsWanted(limit int) []*TicketEntry {
	return withText(r.src, scanFor[TicketEntry](r, RunNode, Range{Index: byTime, Limit: limit}))
}

// MailsDue lists mails that may be claimed at now, the one that is due longest first. Nodes only.
func (r Reader) MailsDue(now Time, limit int) []*MailOut {
	found := scanFor[MailOut](r, RunNode, Range{Index: byTime, Limit: limit})
	later := slices.IndexFunc(found, func(m *MailOut) bool { return max(m.HoldUntil, m.NotBefore) > now })
	if later >= 0 {
		found = found[:later]
	}
	return found
}

// MailsClaimed lists mails that a leader has claimed and not settled: a new one takes them over. Nodes only.
func (r Reader) MailsClaimed() []*MailOut {
	return scanFor[MailOut](r, RunNode, Range{Index: byState})
}

// MailOut returns one outgoing mail, with its bytes.
func (r Reader) MailOut(id uint64) (*MailOut, error) {
	m, err := one[MailOut](r, key("").num(id), "mail")
	if err == nil && !r.readsMail(m) {
		return nil, refuseField(NotFound, "mail")
	}
	return m, err
}

// Notice returns the mail without a ticket that was queued under a Message-ID, NotFound if there is none. Nodes only.
func (r Reader) Notice(messageID string) (*MailOut, error) {
	if err := r.can(RunNode, Object{}); err != nil {
		return nil, err
	}
	found := scan[MailOut](r.src, Range{Index: byMessage, Prefix: string(key("").word(messageID))})
	i := slices.IndexFunc(found, func(m *MailOut) bool { return m.Purpose == MailNotice })
	if i < 0 {
		return nil, refuseField(NotFound, "mail")
	}
	return found[i], nil
}

// TicketMails lists the mails of a ticket's thread, in the order of their ids.
func (r Reader) TicketMails(ticket uint64) ([]*MailOut, error) {
	if _, err := r.TicketItself(ticket); err != nil {
		return nil, err
	}
	found := scan[MailOut](r.src, Range{Index: byChat, Prefix: string(ticketKey(ticket))})
	return slices.DeleteFunc(found, func(m *MailOut) bool { return m.Purpose == MailStaff }), nil
}

// TicketOfMail returns the ticket that a mail by somebody else is in, by its Message-ID; 0 = none. Nodes only.
func (r Reader) TicketOfMail(messageID, group string) uint64 {
	if r.can(RunNode, Object{}) != nil {
		return 0
	}
	return loadOr(r.src, &mailID{MessageID: messageID, Group: group}).Ticket
}

// Outbox lists a part of the outgoing mails, the newest first.
func (r Reader) Outbox(p PageRequest) Page[*MailOut] {
	return table(true, r.readsMail).part(r.src, p)
}

// MailIn returns what became of a mail that was received, NotFound if it wasn't. Nodes only.
func (r Reader) MailIn(group, dedupe string) (*MailIn, error) {
	return oneFor[MailIn](r, RunNode, (&MailIn{Group: group, Dedupe: dedupe}).key(), "mail")
}
