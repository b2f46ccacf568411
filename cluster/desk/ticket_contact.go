// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// This file defines how a ticket's patron is reached. Recipients, waits and ownership work on
// addresses, which are email addresses or phone numbers. A ticket never has both.

// Address returns where replies to the requester go: a phone number, an email address or "".
func (t *Ticket) Address() string { return cmp.Or(t.Phone, t.Email) }

// BySMS reports whether the ticket's messages are texts. It stays true when retention removes Phone.
func (t *Ticket) BySMS() bool { return t.Via.Number != "" }

// copyContact makes t reach its patron in the same way as another ticket.
func (t *Ticket) copyContact(from *Ticket) {
	t.Email = from.Email
	t.Phone = from.Phone
	t.PhoneHash = from.PhoneHash
	t.Via = from.Via
}

// sameChannel reports whether two tickets can share a thread: both use email, or both are texts
// between the same two numbers.
func (t *Ticket) sameChannel(other *Ticket) bool {
	return t.Via.Number == other.Via.Number && t.Phone == other.Phone
}

// checkNewAddresses rejects email addresses for a ticket that is answered by SMS.
func (t *Ticket) checkNewAddresses(addresses ...string) error {
	if t.BySMS() && cmp.Or(addresses...) != "" {
		return refuseField(Invalid, FieldSMSOnly)
	}
	return nil
}

// checkReachable returns the reason why a reply cannot be sent to the ticket's patron, or nil.
func checkReachable(src ReadTx, t *Ticket, text string) *Error {
	switch {
	case t.BySMS():
		return checkSMS(src, t, text)
	case t.Email == "" && !hasOtherRecipients(src, t):
		return refuse(NeedsEmail)
	}
	return nil
}

// hasOtherRecipients reports whether a ticket without an address can still be answered, because it
// has other participants or a merged ticket does.
func hasOtherRecipients(src ReadTx, t *Ticket) bool {
	return slices.ContainsFunc(withMerged(src, t), func(part *Ticket) bool { return len(part.participants()) > 0 })
}

// Unreachable returns the error that any reply to the ticket would get, or nil.
func (r Reader) Unreachable(t *Ticket) *Error { return checkReachable(r.src, t, "") }

// dispatch hands an entry in state OutToCompose to the ticket's channel. Email stays in that state until
// the bridge composes it. The caller stores the entry.
func (s *state) dispatch(t *Ticket, e *TicketEntry) {
	if e.Mail == OutToCompose && t.BySMS() {
		s.queueSMS(t, e)
	}
}
