// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// missedOnlyCc reports whether a reply still counts as delivered although it did not reach the
// addresses in missed: all of them were in Cc, and none was waiting for it. An unknown address may be
// where the requester's email is forwarded to, so it does not qualify.
func (s *state) missedOnlyCc(m *MailOut, missed []string) bool {
	if m.Purpose != MailAnswer || len(missed) == 0 {
		return false
	}

	t := get[Ticket](s, ticketKey(m.Ticket))
	e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
	if t == nil || e == nil || !containsAddress(e.Recipients, t.Email) {
		return false
	}
	if t.Parent != 0 { // every recipient of a forward is asked for an answer
		return false
	}

	cc := withoutAddress(e.Recipients, t.Email)
	cc = withoutAddress(cc, e.Recipients[0]) // the requester may have changed since it was sent
	for _, w := range e.Ended {
		if w.Email != "" {
			cc = withoutAddress(cc, w.Email)
		} else if other := get[Ticket](s, ticketKey(w.Ticket)); other != nil { // a merged ticket's requester
			cc = withoutAddress(cc, other.Email)
		}
	}
	return !slices.ContainsFunc(missed, func(address string) bool { return !containsAddress(cc, address) })
}

// possiblyBounced returns the addresses that a bounce may refer to if it names none. After a partial
// delivery, MailOut.To no longer lists them all.
func (s *state) possiblyBounced(m *MailOut) []string {
	if s.missedOnlyCc(m, m.To) {
		return get[TicketEntry](s, entryKey(m.Ticket, m.Entry)).Recipients
	}
	return m.To
}
