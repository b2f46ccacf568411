// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// A reply goes only to the recipients that were shown to its author. Every reply passes through
// sendAnswer, which never adds an address:
//
//   - The ticket page shows them as checkboxes (ReplyTicket.To), and the new-ticket form as a field
//     (OpenTicket.Email). A chat whose patron has left uses that patron's address (patronReplyAddress).
//   - XMPP clients and notification emails show the default recipients, which are stored (Draft.To,
//     MailOut.Named). If the defaults have changed when the reply arrives, checkRecipientsSeen rejects it
//     until the author has seen them.
//   - A resent email goes to its original recipients (resendTo), which its button shows.

// sendAnswer emails a reply. It fails with Invalid (Field "recipients") unless all recipients are
// participants. It adds a separate entry to each recipient's ticket, so that the patrons of merged
// tickets don't learn of each other, and returns the Result for the first entry.
func (s *state) sendAnswer(t *Ticket, answer TicketEntry, to []string) (Result, error) {
	if err := s.checkForwardRecipients(t, to); err != nil {
		return Result{}, err
	}

	answer.Kind = EntryPublic
	answer.From = FromStaff
	answer.Mail = OutToCompose
	answer.Purpose = MailAnswer

	parts := s.withMerged(t)
	if len(to) == 0 || !allParticipate(parts, to) {
		return Result{}, refuseField(Invalid, FieldRecipients)
	}

	var first Result
	var copies []EntryRef
	for _, part := range parts {
		e := answer
		for _, a := range part.participants() {
			if containsAddress(to, a) {
				e.Recipients = append(e.Recipients, a)
				to = withoutAddress(to, a)
			}
		}

		if len(e.Recipients) == 0 {
			continue
		}

		e.CopyOf = EntryRef{first.Ticket, first.Entry}
		e.Aside = !containsAddress(e.Recipients, part.Address())
		result := s.addEntry(part, e)
		result.Ticket = part.Number
		if first.Entry == 0 {
			first = result
		} else {
			copies = append(copies, EntryRef{part.Number, result.Entry})
		}
	}

	if e := get[TicketEntry](s, entryKey(first.Ticket, first.Entry)); e != nil && len(copies) > 0 {
		e.Copies = copies
		put(s, e)
	}
	return first, nil
}

// checkRecipientsSeen returns Conflict (Field "recipients") if the actual recipients differ from those shown
// to the author.
func checkRecipientsSeen(named, to []string) error {
	if !SameAddresses(named, to) {
		return refuseField(Conflict, FieldRecipients)
	}
	return nil
}

// SameAddresses reports whether two lists have the same addresses, in whatever order.
func SameAddresses(a, b []string) bool {
	within := func(some, all []string) bool {
		return !slices.ContainsFunc(some, func(addr string) bool { return !containsAddress(all, addr) })
	}
	return within(a, b) && within(b, a)
}

// withoutAddress returns a copy of list without addr.
func withoutAddress(list []string, addr string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(o string) bool { return sameAddress(addr, o) })
}

// allParticipate reports whether every address is a participant of one of the tickets.
func allParticipate(parts []*Ticket, addrs []string) bool {
	return !slices.ContainsFunc(addrs, func(a string) bool {
		return !slices.ContainsFunc(parts, func(part *Ticket) bool { return part.HasParticipant(a) })
	})
}

// defaultRecipients returns the addresses that are preselected for the next reply.
func (s *state) defaultRecipients(t *Ticket) []string {
	return selectedAddresses(correspondents(s.withMerged(t)))
}

// recipients returns a reply's recipients, and stores the selection as the new default. A reply
// that doesn't go to the requester leaves the defaults unchanged, so that a third party who is
// asked for advice doesn't get later replies to the patron.
func (x *ReplyTicket) recipients(s *state, t *Ticket) ([]string, error) {
	to := x.To
	if len(to) == 0 {
		to = s.defaultRecipients(t)
	}

	parts := s.withMerged(t)
	ticks := slices.DeleteFunc(slices.Clone(x.To), func(a string) bool { return containsAddress(x.Cc, a) })
	for _, part := range parts {
		before := *part
		if part.acceptSuggestedAddresses(ticks) {
			s.recordRequester(part, before.Name, before.Email)
			s.saveTicket(part, ValueRequester, "")
		}
	}

	home := parts[max(0, slices.IndexFunc(parts, func(part *Ticket) bool { return containsAddress(to, part.Email) }))]
	for _, a := range x.Cc {
		if !allParticipate(parts, []string{a}) {
			home.addListed([]string{a})
		}
	}

	if !allParticipate(parts, x.Cc) {
		return nil, refuseField(Busy, FieldCc)
	}

	to = slices.Concat(to, x.Cc)
	for _, part := range parts {
		if containsAddress(to, part.Email) {
			part.selectCc(to)
		}
		put(s, part)
	}
	return to, nil
}

// resendTo returns the recipients for resending an entry's email. t is the merge root.
func (s *state) resendTo(t *Ticket, e *TicketEntry) []string {
	if e.Ticket != t.Number { // the merge root may be another patron's
		t = get[Ticket](s, ticketKey(e.Ticket))
		if t == nil {
			t = &Ticket{}
		}
	}
	return t.resendTo(s.tx, e)
}

// resendTo returns the original recipients of one of t's own entries, with the requester's address
// replaced if it has since been corrected. It omits removed Cc addresses, unless there are no others.
// There are none while the requester's address is removed.
func (t *Ticket) resendTo(src ReadTx, e *TicketEntry) (out []string) {
	if !e.Aside && lostAddress(src, t) {
		return nil
	}

	to := e.Recipients
	corrected := !e.Aside && (len(to) == 0 || !t.HasParticipant(to[0]))
	if t.Email != "" && corrected {
		to = append([]string{t.Email}, to[min(1, len(to)):]...)
	}

	omitsRemoved := slices.ContainsFunc(to, t.HasParticipant)
	for _, a := range to {
		if !containsAddress(out, a) && (!omitsRemoved || t.HasParticipant(a)) {
			out = append(out, a)
		}
	}
	return out
}

// ResendRecipients lists the addresses to which ResendEntry would send the mail of an entry.
func (r Reader) ResendRecipients(e *TicketEntry) ([]string, error) {
	t, err := r.UnmergedTicket(e.Ticket)
	if err != nil {
		return nil, err
	}
	return t.resendTo(r.src, e), nil
}
