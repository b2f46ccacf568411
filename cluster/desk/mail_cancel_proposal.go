// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// stopRepliesForProposal fails the unsent emails to t's patron that accepting its proposal would resend.
// Only a ticket's first proposal may do that, or a guest could keep suppressing another person's email.
func (s *state) stopRepliesForProposal(t *Ticket) {
	if proposedAddress(s.tx, t) != "" {
		s.stopEmailsToResend(t, addressProposedReason)
	}
}

// stopEmailsToResend fails those of emailsToResend that have yet to reach t's patron.
func (s *state) stopEmailsToResend(t *Ticket, why string) {
	for _, e := range emailsToResend(s.tx, t) {
		unsent := s.unsentRecipients(e)
		if !containsAddress(unsent, t.Email) {
			continue
		}

		if cc := withoutAddress(unsent, t.Email); len(cc) > 0 && e.Purpose == MailAnswer {
			s.addCcCopy(t, e, cc)
		}
		s.failUnsentReply(e, t.Email, why)
	}
}

// stopsChatReplies reports whether a chat's ticket has a proposal, and accepting it would resend the chat's
// replies. Those were written for the guest who corrected the address, so any proposal stops them.
func stopsChatReplies(src ReadTx, chat *Chat) bool {
	t := ticketOf(src, chat.Number)
	return t != nil && proposedAddress(src, t) != "" && chatControls(src, t, t.Email)
}

// stopChatReply fails the email of a chat reply that was just added to its ticket.
func (s *state) stopChatReply(added Result) {
	if e := get[TicketEntry](s, entryKey(added.Ticket, added.Entry)); e != nil && e.followsRequester() {
		s.failUnsentReply(e, e.Recipients[0], addressProposedReason)
	}
}

// addCcCopy moves a reply's Cc recipients to a copy of it. An entry has one delivery state, so this lets
// the patron's email fail and be resent while theirs goes out once.
func (s *state) addCcCopy(t *Ticket, e *TicketEntry, cc []string) {
	c := s.takeRecipients(e, cc)
	c.CopyOf = cmp.Or(e.CopyOf, EntryRef{e.Ticket, e.N})
	c.Copies = nil
	c.Settled = nil
	c.Aside = true
	c.Mail = OutToCompose
	c.MailID = 0
	c.MessageID = ""

	// Without recipients, it does not count as an answer to what has arrived since the reply was written.
	c.Recipients = nil
	added := get[TicketEntry](s, entryKey(t.Number, s.addEntry(t, c).Entry))
	added.Recipients = cc
	put(s, added)

	if a := get[attachments](s, e.key()); a != nil {
		put(s, &attachments{Ticket: t.Number, Entry: added.N, Files: a.Files})
	}
	if added.IsCcCopy() {
		e.Copies = append(slices.Clone(e.Copies), EntryRef{t.Number, added.N})
		put(s, e)
	}
}

// IsCcCopy reports whether e carries a reply to its Cc recipients, after the patron's email was stopped.
func (e *TicketEntry) IsCcCopy() bool { return e.Aside && e.CopyOf.Ticket == e.Ticket }
