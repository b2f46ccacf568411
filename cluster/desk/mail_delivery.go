// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// States that Delivery reports in addition to the stored ones.
const (
	OutCaptured MailState = "captured" // stored as sent, but no server ever got it
	OutExpired  MailState = "expired"  // stored as failed: it was still queued at its deadline
)

// CapturedQueueID is the QueueID of a message that was stored as sent without a mail server. The
// demo does that, and so did every desk without a mail account up to version 0.4.0.
const CapturedQueueID = "outbox"

// MailExpiredReason is MailFailed.Why for a message that has passed its deadline. It is stored,
// so it must not change.
const MailExpiredReason = "expired before it could be sent"

// How long automatic messages are worth sending, unless they have a deadline of their own.
const (
	ackQueueTTL    = 24 * time.Hour
	noticeQueueTTL = 72 * time.Hour
)

// Stale reports whether it is too late to send the message. Replies by staff become stale only if
// they have a deadline.
func (m *MailOut) Stale(now Time) bool {
	switch {
	case m.Deadline != 0:
		return now >= m.Deadline
	case m.Purpose == MailAnswer:
		return false
	case m.Purpose == MailAck:
		return now.Sub(m.QueuedAt) >= ackQueueTTL
	}
	return now.Sub(m.QueuedAt) >= noticeQueueTTL
}

// Delivery returns the state to show to people. Unlike State, it is never OutSent for a captured
// message.
func (m *MailOut) Delivery() MailState {
	switch {
	case m.State == OutSent && m.QueueID == CapturedQueueID:
		return OutCaptured
	case m.State == OutFailed && m.LastError == MailExpiredReason:
		return OutExpired
	}
	return m.State
}

// Delivery is MailOut.Delivery for the message of a ticket entry.
func (r Reader) Delivery(e *TicketEntry) MailState { return deliveryOf(r.src, e) }

func deliveryOf(src ReadTx, e *TicketEntry) MailState {
	if e.Mail != OutSent && e.Mail != OutFailed {
		return e.Mail
	}
	if m := load[MailOut](src, key("").num(e.MailID)); m != nil {
		return m.Delivery()
	}
	return e.Mail
}

// CanResend reports whether the state of an entry's message allows ResendEntry.
func (r Reader) CanResend(e *TicketEntry) bool { return canResend(r.src, e) }

// canResend is false for an undone reply, whose files have returned to the draft.
func canResend(src ReadTx, e *TicketEntry) bool {
	if e.Mail == OutUndone {
		return false
	}
	return e.Mail == OutFailed || e.Mail == OutUnconfirmed || deliveryOf(src, e) == OutCaptured
}

// RequesterBounced reports whether an email to the requester's current address could not be delivered.
func (t *Ticket) RequesterBounced() bool { return containsAddress(t.Failed, t.Email) }

// clearFailedAddresses removes the recipients that a server has accepted from Ticket.Failed. A
// later bounce adds them again.
func (s *state) clearFailedAddresses(m *MailOut, refused []string) {
	t := s.resolveTicket(m.Ticket)
	if t == nil || len(t.Failed) == 0 || m.Purpose == MailStaff {
		return
	}

	t.Failed = slices.DeleteFunc(slices.Clone(t.Failed), func(address string) bool {
		return containsAddress(m.To, address) && !containsAddress(refused, address)
	})
	put(s, t)
}

// UndeliverableAddresses returns the failed addresses of a ticket that staff still have to deal with. An
// address that was corrected or removed is left out once a message to the patron has been sent.
func (r Reader) UndeliverableAddresses(t *Ticket) []string {
	if len(t.Failed) == 0 {
		return nil
	}

	reached := slices.ContainsFunc(r.Thread(t, PageRequest{Limit: maxNewEntries}).Rows, func(e *TicketEntry) bool {
		return containsAddress(e.Recipients, t.Email) && r.Delivery(e) == OutSent
	})
	return slices.DeleteFunc(slices.Clone(t.Failed), func(address string) bool {
		return reached && !t.HasParticipant(address)
	})
}

// MailFailures counts the messages queued since a time that were given up or captured and not
// resent, among the newest MaxCountedMails. Nodes only.
func (r Reader) MailFailures(since Time) (n int) {
	for _, m := range scanAuthorized[MailOut](r, NodeOperations, Range{Desc: true, Limit: MaxCountedMails}) {
		failed := m.State == OutFailed || m.State == OutUnconfirmed || m.Delivery() == OutCaptured
		expected := m.expiresQuietly() && m.Delivery() == OutExpired
		if !failed || expected || m.QueuedAt < since {
			continue
		}
		if e := load[TicketEntry](r.src, entryKey(m.Ticket, m.Entry)); e == nil || e.MailID == m.ID {
			n++
		}
	}
	return n
}
