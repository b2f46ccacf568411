// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// An answer reaches those whom its writer has seen named, and nobody else. Every answer leaves through sendAnswer, which is given these
// addresses and adds none:
//
//   - A page names them by its ticks (ReplyTicket.To), the form of a new ticket by its field (OpenTicket.Email), a chat whose patron has left
//     by that patron's address (answersTo).
//   - A chat program and an e-mail to staff name the default recipients, and the desk keeps what they named (Draft.To, MailOut.Named). If
//     the default is another one when the answer comes, checkNamed holds it back until its writer has seen that.
//   - A mail that is sent again goes to those it was for (resendTo), whom its button names.

// sendAnswer mails an answer to people of a ticket; it is refused as Invalid (Field "recipients") if one of them isn't on it. It adds an entry
// to the ticket of each patron who gets it, because patrons whose tickets were merged don't learn of each other. The reply is about the first.
func (s *state) sendAnswer(t *Ticket, answer TicketEntry, to []string) (Reply, error) {
	answer.Kind, answer.From, answer.Mail, answer.Purpose = EntryPublic, FromStaff, OutWanted, MailAnswer
	if s.meta.Level < level4 || s.meta.Level < level5 && answer.Ref != 0 {
		answer.Recipients = to
		return s.addEntry(t, answer), nil
	}
	parts := s.withMerged(t)
	if s.meta.Level >= level5 && (len(to) == 0 || !takePart(parts, to)) {
		return Reply{}, refuseField(Invalid, "recipients")
	}
	var first Reply
	var copies []EntryRef
	for _, part := range parts {
		e := answer
		for _, a := range part.people() {
			if contains(to, a) {
				e.Recipients, to = append(e.Recipients, a), withoutAddress(to, a)
			}
		}
		if len(e.Recipients) == 0 {
			continue
		}
		e.CopyOf, e.Aside = EntryRef{first.Ticket, first.Entry}, !contains(e.Recipients, part.Email)
		reply := s.addEntry(part, e)
		if reply.Ticket = part.Number; first.Entry == 0 {
			first = reply
		} else {
			copies = append(copies, EntryRef{part.Number, reply.Entry})
		}
	}
	if e := get[TicketEntry](s, entryKey(first.Ticket, first.Entry)); e != nil && len(copies) > 0 {
		e.Copies = copies
		put(s, e)
	}
	return first, nil
}

// checkNamed refuses as a Conflict (Field "recipients") what would go to others than its writer has seen named.
func (s *state) checkNamed(named, to []string) error {
	if s.meta.Level >= level5 && !SameAddresses(named, to) {
		return refuseField(Conflict, "recipients")
	}
	return nil
}

// SameAddresses reports whether two lists have the same addresses, in whatever order.
func SameAddresses(a, b []string) bool {
	within := func(some, all []string) bool {
		return !slices.ContainsFunc(some, func(addr string) bool { return !contains(all, addr) })
	}
	return within(a, b) && within(b, a)
}

// withoutAddress returns a copy of a list that lacks an address.
func withoutAddress(list []string, addr string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(o string) bool { return sameAddress(addr, o) })
}

// takePart reports whether each of the addresses takes part in one of the tickets.
func takePart(parts []*Ticket, addrs []string) bool {
	return !slices.ContainsFunc(addrs, func(a string) bool {
		return !slices.ContainsFunc(parts, func(part *Ticket) bool { return part.HasParticipant(a) })
	})
}

// defaultRecipients returns who gets the next answer unless its writer decides otherwise.
func (s *state) defaultRecipients(t *Ticket) []string { return ticked(correspondents(s.withMerged(t))) }

// recipients returns who gets an answer, and stores which people its writer ticked. What isn't written to the requester changes no ticks: a
// colleague who is asked for advice doesn't get the answers to the patron from then on.
func (x *ReplyTicket) recipients(s *state, t *Ticket) ([]string, error) {
	if s.meta.Level < level5 {
		return x.recipientsBefore(s, t)
	}
	to := x.To
	if len(to) == 0 {
		to = s.defaultRecipients(t)
	}
	parts := s.withMerged(t)
	ticks := slices.DeleteFunc(slices.Clone(x.To), func(a string) bool { return contains(x.Cc, a) })
	for _, part := range parts {
		before := *part
		if part.takeOffered(ticks) {
			s.recordRequester(part, before.Name, before.Email)
			s.saveTicket(part, "requester", "")
		}
	}
	home := parts[max(0, slices.IndexFunc(parts, func(part *Ticket) bool { return contains(to, part.Email) }))]
	for _, a := range x.Cc {
		if !takePart(parts, []string{a}) {
			home.list([]string{a})
		}
	}
	if !takePart(parts, x.Cc) {
		return nil, refuseField(Busy, "cc")
	}
	to = slices.Concat(to, x.Cc)
	for _, part := range parts {
		if contains(to, part.Email) {
			part.tick(to)
		}
		put(s, part)
	}
	return to, nil
}

// recipientsBefore does the same as recipients below level 5.
func (x *ReplyTicket) recipientsBefore(s *state, t *Ticket) ([]string, error) {
	t.addCc(x.Cc)
	if s.meta.Level < level4 {
		return t.Recipients(), nil
	}
	if len(x.To) == 0 {
		return append(s.defaultRecipients(t), x.Cc...), nil
	}
	parts := s.withMerged(t)
	if !takePart(parts, x.To) {
		return nil, refuseField(Invalid, "recipients")
	}
	to := slices.Concat(x.To, x.Cc)
	for _, part := range parts {
		if slices.ContainsFunc(part.people(), func(a string) bool { return contains(to, a) }) {
			part.tick(to)
			put(s, part)
		}
	}
	return to, nil
}

// resendTo returns the addresses that an entry's mail is sent to again. The ticket is the one that goes on.
func (s *state) resendTo(t *Ticket, e *TicketEntry) []string {
	if s.meta.Level < level3 {
		switch {
		case t.Email == "":
			return nil
		case e.Purpose == MailAck:
			return []string{t.Email}
		}
		return t.Recipients()
	}
	if e.Ticket != t.Number { // the one that goes on may be somebody else's
		if t = get[Ticket](s, ticketKey(e.Ticket)); t == nil {
			t = &Ticket{}
		}
	}
	return t.resendTo(e, s.meta.Level)
}

// resendTo returns those whom one of the ticket's own entries was for. If it went to who asked, and their address was corrected since, the new
// one takes its place.
func (t *Ticket) resendTo(e *TicketEntry, level uint64) (out []string) {
	to := e.Recipients
	if t.Email != "" && (level < level5 || !e.Aside && (len(to) == 0 || !t.HasParticipant(to[0]))) {
		to = append([]string{t.Email}, to[min(1, len(to)):]...)
	}
	for _, a := range to {
		if !contains(out, a) {
			out = append(out, a)
		}
	}
	return out
}

// ResendGoesTo lists the addresses to which ResendEntry would send the mail of an entry.
func (r Reader) ResendGoesTo(e *TicketEntry) ([]string, error) {
	t, err := r.TicketItself(e.Ticket)
	if err != nil {
		return nil, err
	}
	return t.resendTo(e, FeatureLevel(r.src)), nil
}
