// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// ResultCcCancelled is the Result.Value of SetTicketRequester if all that it stopped were copies to
// addresses that it removed from Cc.
const ResultCcCancelled = "cc-cancelled"

// cancelRemovedCc stops the unsent copies of replies to those of t's former Cc addresses that are no
// longer participants. It reports whether there were any.
func (s *state) cancelRemovedCc(t *Ticket, former []string) (cancelled bool) {
	for _, address := range slices.DeleteFunc(slices.Clone(former), t.HasParticipant) {
		for _, part := range s.withOwnMerged(t) {
			for _, e := range find[TicketEntry](s, Range{Prefix: string(part.key())}) {
				if e.Purpose == MailAnswer && s.cancelCopy(t, e, address) {
					cancelled = true
				}
			}
		}
	}
	return cancelled
}

// cancelCopy takes one recipient off a reply, and reports whether that was in time. t is the merge root.
func (s *state) cancelCopy(t *Ticket, e *TicketEntry, address string) bool {
	m := s.mailOut(e.MailID)
	if m != nil && (m.State == OutDataSent || m.State == OutOutcomeUnknown) && containsAddress(m.To, address) {
		s.cancelMail(m, ccRemovedReason) // the server may have it, but it must not be tried again
		return false
	}

	unsent := s.unsentRecipients(e)
	if !containsAddress(unsent, address) {
		return false
	}
	if len(e.Recipients) == 1 {
		s.failUnsentReply(e, address, ccRemovedReason)
		return true
	}

	reachedNoOne := SameAddresses(unsent, e.Recipients)
	if dropped := s.takeRecipients(e, []string{address}); len(dropped.Ended) > 0 {
		s.resumeWaits(&dropped, nil)
		s.returnToStaff(t)
		s.updateState(t)
	}

	switch {
	case m == nil: // not composed yet
	case reachedNoOne && !m.Resent: // its header would offer the address to Reply all
		s.removeMail(m)
		s.composeAgain(t, e)
	case len(m.To) == 1: // an earlier attempt reached the others
		m.To = e.Recipients
		m.SentAt = s.now
		m.LastError = ""
		s.setMailState(m, OutSent)
	default: // deferring it also aborts a running transaction
		m.To = withoutAddress(m.To, address)
		s.setMailState(m, OutDeferred)
	}
	return true
}

// takeRecipients removes some recipients from a reply, along with the waits that it ended for them. It
// stores the reply, and returns an unstored copy with only those recipients and waits.
func (s *state) takeRecipients(e *TicketEntry, addresses []string) TicketEntry {
	taken := *e
	taken.Recipients = addresses
	taken.Ended = nil

	var kept []ReplyWait
	for _, w := range e.Ended {
		t := s.loadTicket(cmp.Or(w.Ticket, e.Ticket))
		if t != nil && containsAddress(addresses, cmp.Or(w.Email, t.Address())) {
			taken.Ended = append(taken.Ended, w)
		} else {
			kept = append(kept, w)
		}
	}

	e.Ended = kept
	for _, address := range addresses {
		e.Recipients = withoutAddress(e.Recipients, address)
	}
	put(s, e)
	return taken
}
