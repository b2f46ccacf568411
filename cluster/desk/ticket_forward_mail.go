// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ProblemPatronRepliedToForward in [TicketEntry.Problems] marks an email from the patron's side that replies to a
// forward, which they should never have seen.
const ProblemPatronRepliedToForward = "wrong side"

// patronSide lists the addresses that must not take part in a forward: those that may be a patron's
// own, and the default Cc recipients.
func patronSide(src ReadTx, forward *Ticket) (patrons, cc []string) {
	for _, part := range withMerged(src, hostOf(src, forward)) {
		patrons = append(patrons, part.Email)
		for _, other := range part.Others {
			if !other.Kind.Shared() {
				patrons = append(patrons, other.Email)
			}
		}
		cc = append(cc, part.Cc...)
	}
	return patrons, cc
}

// CopiedToPatron reports whether the sender of an email in a forward also addressed it to the patron.
func (r Reader) CopiedToPatron(e *TicketEntry) bool {
	if e.Kind != EntryMailIn || len(e.Cc) == 0 {
		return false
	}

	forward := load[Ticket](r.src, ticketKey(e.Ticket))
	if forward == nil || forward.Parent == 0 {
		return false
	}

	patrons, _ := patronSide(r.src, forward)
	return slices.ContainsFunc(e.Cc, func(addr string) bool { return containsAddress(patrons, addr) })
}

// checkForwardRecipients refuses to send a forward's email to the patron's side. It runs for every
// email, because that side can grow.
func (s *state) checkForwardRecipients(t *Ticket, to []string) error {
	if t.Parent == 0 {
		return nil
	}

	patrons, cc := patronSide(s.tx, t)
	if slices.ContainsFunc(to, func(a string) bool { return containsAddress(patrons, a) || containsAddress(cc, a) }) {
		return refuseField(Invalid, FieldForwardPatron)
	}
	return nil
}

// onOtherSide reports whether an address takes part in a forward of t or, if t is a forward, in its
// host. Incoming email never makes such an address a default recipient of t.
func (s *state) onOtherSide(t *Ticket, addr string) bool {
	hasAddress := func(other *Ticket) bool { return containsAddress(other.selectableAddresses(), addr) }
	if t.Parent != 0 {
		return slices.ContainsFunc(withMerged(s.tx, hostOf(s.tx, t)), hasAddress)
	}

	root := mergeRoot(s.tx, t.Number)
	return root != nil && slices.ContainsFunc(forwardsOf(s.tx, withMerged(s.tx, root)...), hasAddress)
}

// holdOnParent files an email from the patron's side that matched a forward. It is held in the
// sender's own ticket. held is false for any other email.
func (s *state) holdOnParent(x *IngestMail, matched *Ticket) (result Result, held bool) {
	if matched.Parent == 0 {
		return Result{}, false
	}

	patrons, _ := patronSide(s.tx, matched)
	fromHost := s.onOtherSide(matched, x.From) && !matched.HasParticipant(x.From)
	if !containsAddress(patrons, x.From) && !fromHost {
		return Result{}, false
	}

	e := x.entry()
	e.Held = HeldUnverified
	e.References = nil
	e.Problems = append([]string{ProblemPatronRepliedToForward}, e.Problems...)

	own := s.ownTicketIn(ticketMatch{ticket: s.resolveTicket(matched.Parent), number: matched.Parent}, x.From)
	e.Aside = !containsAddress(own.Recipients(), x.From)
	return s.addMailEntry(x, own, e, ResultHeld), true
}

// ThirdPartyMessage returns a thread's latest message if a third party wrote it without the patron, as in
// a response to a reply with TicketEntry.Aside. Otherwise it returns nil. Text typed below such a
// message may be meant for its author, so front ends ask before they send it to the patron.
func (r Reader) ThirdPartyMessage(t *Ticket) *TicketEntry {
	if t.Parent != 0 {
		return nil
	}

	thread := r.Thread(t, PageRequest{Limit: maxNewEntries}).Rows
	for i, e := range thread {
		if e.isReply() {
			return nil
		}
		if e.From != FromPatron || e.Auto || e.Held == HeldDismissed {
			continue
		}

		patron := loadOr(r.src, &Ticket{Number: e.Ticket}).Email
		wasAsked := slices.ContainsFunc(thread[i:], func(earlier *TicketEntry) bool {
			return earlier.Aside && (containsAddress(earlier.Recipients, e.Email) || sameAddress(earlier.Email, e.Email))
		})
		if wasAsked && !e.HasSenderOrRecipient(patron) {
			return e
		}
		return nil
	}
	return nil
}
