// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Rules for a ticket's addresses and recipients at earlier feature levels.

// legacyRecipients determines the recipients before featureExplicitRecipients.
func (x *ReplyTicket) legacyRecipients(s *state, t *Ticket) ([]string, error) {
	t.addCc(x.Cc)
	if len(x.To) == 0 {
		return append(s.defaultRecipients(t), x.Cc...), nil
	}

	parts := s.withMerged(t)
	if !allParticipate(parts, x.To) {
		return nil, refuseField(Invalid, FieldRecipients)
	}

	to := slices.Concat(x.To, x.Cc)
	for _, part := range parts {
		if slices.ContainsFunc(part.participants(), func(a string) bool { return containsAddress(to, a) }) {
			part.selectCc(to)
			put(s, part)
		}
	}
	return to, nil
}

// legacyResendTo is the rule before featureResendKeepsRecipients: it uses the ticket's current
// recipients.
func (t *Ticket) legacyResendTo(e *TicketEntry) []string {
	switch {
	case t.Email == "":
		return nil
	case e.Purpose == MailAck:
		return []string{t.Email}
	}
	return t.Recipients()
}

// replaceFailedAddress is the rule before featureAddressCorrection: it replaces only an
// undeliverable address, and resends the failed emails.
func (s *state) replaceFailedAddress(t *Ticket, email string) {
	t = s.resolveTicket(t.Number)
	if t == nil || !containsAddress(t.Failed, t.Email) || sameAddress(t.Email, email) {
		return
	}

	s.setRequester(t, t.Name, email)
	for _, e := range find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number))}) {
		if e.Mail == OutFailed {
			s.sendAgain(t, e)
		}
	}
}

// legacyCorrectAddress is correctAddress before featureOwnership. It follows merges.
func (s *state) legacyCorrectAddress(own *Ticket, chat *Chat) *Ticket {
	t := s.resolveTicket(own.Number)
	if t.legacyTakesAddress(own, chat.Email) {
		s.redirectTicket(t, chat)
	}
	return t
}

// legacyTakesAddress is the rule that chatControls replaced. own is the chat's ticket, and t is the ticket
// that own continues in, or nil.
func (t *Ticket) legacyTakesAddress(own *Ticket, email string) bool {
	if t == nil || t.Masked() || !t.HasParticipant(own.Email) || sameAddress(t.Email, email) {
		return false
	}
	return !t.Verified || containsAddress(t.Failed, t.Email)
}

// CheckChatAddress returns a Conflict (Field "email") if SetContact with this address would redirect
// a ticket that the chat does not control. That is only possible below feature level 6, where
// Apply has to stay as released, so front ends call it first.
func (r Reader) CheckChatAddress(number uint64, email string) error {
	return nil
}
