// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MailsToCompose lists the entries whose email has yet to be composed, oldest first. Nodes only.
func (r Reader) MailsToCompose(limit int) []*TicketEntry {
	entries := scanAuthorized[TicketEntry](r, NodeOperations, Range{Index: byTime, Limit: limit})
	for _, m := range scanAuthorized[MailOut](r, NodeOperations, Range{Index: byState}) {
		if !m.awaitsRevision() || (limit > 0 && len(entries) == limit) {
			continue
		}
		if e := load[TicketEntry](r.src, entryKey(m.Ticket, m.Entry)); e != nil && e.MailID == m.ID {
			entries = append(entries, e)
		}
	}
	return withText(r.src, entries)
}

// HasMailToCompose reports whether an entry is one of MailsToCompose.
func (r Reader) HasMailToCompose(e *TicketEntry) bool {
	return e.Mail == OutToCompose || mailToRevise(r.src, e) != nil
}

// MailsDue lists the emails that can be claimed for sending at now, most overdue first. Nodes only.
func (r Reader) MailsDue(now Time, limit int) []*MailOut {
	found := scanAuthorized[MailOut](r, NodeOperations, Range{Index: byTime, Limit: limit})
	later := slices.IndexFunc(found, func(m *MailOut) bool { return max(m.HoldUntil, m.NotBefore) > now })
	if later >= 0 {
		found = found[:later]
	}
	return found
}

// MailsClaimed lists the emails that a leader claimed without reporting a result, so that a new
// leader can take them over. Nodes only.
func (r Reader) MailsClaimed() []*MailOut {
	return slices.DeleteFunc(scanAuthorized[MailOut](r, NodeOperations, Range{Index: byState}), (*MailOut).awaitsRevision)
}

// MailOut returns an outgoing email, including its content.
func (r Reader) MailOut(id uint64) (*MailOut, error) {
	m, err := readOne[MailOut](r, key("").num(id), FieldMail)
	if err == nil && !r.mayReadMail(m) {
		return nil, refuseField(NotFound, FieldMail)
	}
	return m, err
}

// SystemMailByID returns the notification email queued under a Message-ID, or NotFound. Nodes only.
func (r Reader) SystemMailByID(messageID string) (*MailOut, error) {
	if err := r.authorize(NodeOperations, AccessObject{}); err != nil {
		return nil, err
	}

	found := scan[MailOut](r.src, Range{Index: byMessage, Prefix: string(key("").word(messageID))})
	i := slices.IndexFunc(found, func(m *MailOut) bool { return m.Purpose == MailNotice })
	if i < 0 {
		return nil, refuseField(NotFound, FieldMail)
	}
	return found[i], nil
}

// TicketMails lists a ticket's outgoing emails by ID, except notifications to staff.
func (r Reader) TicketMails(ticket uint64) ([]*MailOut, error) {
	if _, err := r.UnmergedTicket(ticket); err != nil {
		return nil, err
	}
	found := scan[MailOut](r.src, Range{Index: byChat, Prefix: string(ticketKey(ticket))})
	return slices.DeleteFunc(found, func(m *MailOut) bool { return m.Purpose == MailStaff || m.isDigest() }), nil
}

// TicketOfMail returns the ticket that contains the received email with a Message-ID, or 0. Nodes
// only.
func (r Reader) TicketOfMail(messageID, group string) uint64 {
	if r.authorize(NodeOperations, AccessObject{}) != nil {
		return 0
	}
	return loadOr(r.src, &mailID{MessageID: messageID, Group: group}).Ticket
}

// Outbox returns a page of outgoing emails, newest first.
func (r Reader) Outbox(p PageRequest) Page[*MailOut] {
	return tableListing(true, r.mayReadMail).page(r.src, p)
}

// MailIn returns the outcome recorded for a received email, or NotFound. Nodes only.
func (r Reader) MailIn(group, dedupe string) (*MailIn, error) {
	return readOneAuthorized[MailIn](r, NodeOperations, (&MailIn{Group: group, Dedupe: dedupe}).key(), FieldMail)
}

// MailQueuedAt returns when an outgoing email was queued, or 0 if it does not exist. deleted means
// that it did exist. Nodes only.
func (r Reader) MailQueuedAt(id uint64) (at Time, deleted bool) {
	if !r.require(NodeOperations) {
		return 0, false
	}

	if m := load[MailOut](r.src, (&MailOut{ID: id}).key()); m != nil {
		return m.QueuedAt, false
	}
	return 0, id <= loadMeta(r.src).Mail
}
