// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// Correspondent is a possible recipient of a reply in a ticket or one merged into it: a requester,
// a participant, or one of Ticket.Others.
type Correspondent struct {
	Ticket uint64 // the ticket that holds their messages and replies
	Email  string
	Name   string      // known only for requesters and Ticket.Others
	Kind   AddressKind // from Ticket.Others; otherwise ""
	Ticked bool        // selected by default for the next reply
	Since  Time        // when they began to wait for a reply; 0 = not waiting
}

// participants returns the addresses of a ticket's participants: the requester, Cc, then Listed.
func (t *Ticket) participants() []string {
	if t.Address() == "" {
		return t.Listed
	}
	return append(t.Recipients(), t.Listed...)
}

// Ticked returns the ticket's default recipients. A group address is never a default: the author
// has to select it each time. If the requester's address is a group's, there are no defaults.
func (t *Ticket) Ticked() []string {
	if isGroup(t.Email, t.Others) {
		return nil
	}
	return slices.DeleteFunc(t.Recipients(), func(a string) bool { return isGroup(a, t.Others) })
}

// selectableAddresses returns the addresses that staff can select as recipients: the participants, then Others.
// It omits web forms' sender addresses, which no one reads.
func (t *Ticket) selectableAddresses() []string {
	all := slices.Clone(t.participants())
	for _, o := range t.Others {
		if o.Kind != AddressForm && validEmailOrEmpty(o.Email) != "" && !containsAddress(all, o.Email) {
			all = append(all, o.Email)
		}
	}
	return all
}

// correspondents returns the correspondents of a set of merged tickets, one per address.
func correspondents(parts []*Ticket) (out []Correspondent) {
	next := defaultReplyParts(parts)
	for _, t := range parts {
		for i, addr := range t.selectableAddresses() {
			c := Correspondent{
				Ticket: t.Number,
				Email:  addr,
				Ticked: containsAddress(t.Ticked(), addr) && slices.Contains(next, t),
			}

			if i == 0 {
				c.Name = t.Name
			}

			for _, o := range t.Others {
				if sameAddress(addr, o.Email) {
					c.Kind = o.Kind
					c.Name = cmp.Or(c.Name, o.Name)
				}
			}

			for _, w := range t.Waiting {
				if sameAddress(addr, cmp.Or(w.Email, t.Address())) {
					c.Since = w.Since
				}
			}

			same := slices.IndexFunc(out, func(o Correspondent) bool { return sameAddress(addr, o.Email) })
			if same < 0 {
				out = append(out, c)
				continue
			}

			o := &out[same] // combine duplicates, so that they get one email
			o.Ticked = o.Ticked || c.Ticked
			o.Name = cmp.Or(o.Name, c.Name)
			if c.Since != 0 && (o.Since == 0 || c.Since < o.Since) {
				o.Since = c.Since
			}
		}
	}

	return out
}

// defaultReplyParts returns which of the merged tickets get the next reply by default: those with a
// waiting recipient or, failing that, those answered last. This keeps a reply to one patron from
// going to the other.
func defaultReplyParts(parts []*Ticket) []*Ticket {
	var waiting, last []*Ticket
	for _, t := range parts {
		if slices.ContainsFunc(t.Waiting, func(w ReplyWait) bool { return containsAddress(t.Recipients(), cmp.Or(w.Email, t.Address())) }) {
			waiting = append(waiting, t)
		}
		if len(last) > 0 && t.AnsweredAt > last[0].AnsweredAt {
			last = nil
		}
		if len(last) == 0 || t.AnsweredAt == last[0].AnsweredAt {
			last = append(last, t)
		}
	}

	if len(waiting) > 0 {
		return waiting
	}
	return last
}

// selectedAddresses returns the addresses of the correspondents that are selected by default.
func selectedAddresses(all []Correspondent) (out []string) {
	for _, c := range all {
		if c.Ticked {
			out = append(out, c.Email)
		}
	}
	return out
}

// addMailParticipants adds an email's To and Cc addresses as participants. They become default recipients
// only if the sender is one and was authenticated. Staff are skipped, so that their emails don't
// count as patron messages. If some don't fit, it marks the email's entry e.
func (s *state) addMailParticipants(t *Ticket, x *IngestMail, e *TicketEntry) {
	e.Ticket = t.Number // it is not stored yet
	s.markLaterEmail(t, e)
	s.deselectOmittedCc(t, e)

	named := slices.DeleteFunc(s.withoutStaff(x.Cc), func(a string) bool { return s.onOtherSide(t, a) })
	if x.Auth == AuthPass && containsAddress(t.Recipients(), x.From) {
		s.selectNamed(t, x.From, named)
	} else {
		t.addListed(named)
	}

	dropped := !allParticipate([]*Ticket{t}, named)
	if dropped && !slices.Contains(e.Problems, ProblemRecipients) {
		e.Problems = append([]string{ProblemRecipients}, e.Problems...)
	}
}

// withoutStaff returns a copy of addrs without staff addresses.
func (s *state) withoutStaff(addrs []string) []string {
	return slices.DeleteFunc(slices.Clone(addrs), func(a string) bool { return s.staffWithAddress(a) != "" })
}

// addListed adds participants who get replies only if staff select them.
func (t *Ticket) addListed(addrs []string) {
	for _, a := range addrs {
		if len(t.Listed) < MaxCc && a != "" && !t.HasParticipant(a) {
			t.Listed = append(t.Listed, a)
		}
	}
}

// selectCc moves the participants that are in to into Cc, and the rest into Listed. It doesn't affect
// the requester.
func (t *Ticket) selectCc(to []string) {
	var cc, listed []string
	for _, a := range slices.Concat(t.Cc, t.Listed) {
		if containsAddress(to, a) {
			cc = append(cc, a)
		} else {
			listed = append(listed, a)
		}
	}

	t.Cc = cc
	t.Listed = listed
}

// Correspondents lists the possible recipients of a reply, including those of merged tickets.
func (r Reader) Correspondents(t *Ticket) []Correspondent {
	return correspondents(withMerged(r.src, t))
}

// DefaultReplyRecipients returns the default recipients of the next reply.
func (r Reader) DefaultReplyRecipients(t *Ticket) []string {
	return selectedAddresses(r.Correspondents(t))
}

// withMerged returns a ticket and those that were merged into it.
func withMerged(src ReadTx, t *Ticket) []*Ticket {
	all := []*Ticket{t}
	for _, n := range t.Parts {
		if part := load[Ticket](src, ticketKey(n)); part != nil {
			all = append(all, part)
		}
	}
	return all
}
