// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"

	"refdesk/cluster/desk"
)

const keptApartPromise = "Kept apart"

// keptApart checks that each patron of a merged thread gets one email of their own. Two patrons share
// an email only if a person has put one of them on the other's ticket.
type keptApart struct {
	noHooks
	s     *simulation
	added map[uint64][]string // by ticket: the addresses that patrons or staff have put on it
}

func newKeptApart(s *simulation) promise { return &keptApart{s: s, added: map[uint64][]string{}} }

func (p *keptApart) after(o outcome) {
	for before, t := range written[desk.Ticket](o) {
		had := addressesOn(before)
		for _, address := range addressesOn(t) {
			if !hasAddress(had, address) && mayAdd(o.Command, address) {
				p.added[t.Number] = append(p.added[t.Number], address)
			}
		}
	}

	for before, e := range written[desk.TicketEntry](o) {
		if before.N == 0 && e.Purpose == desk.MailAnswer {
			p.checkCopies(p.s.model.replyAt(entryRef(e.Ticket, e.N)), o)
		}
	}
	if x, ok := o.Command.(*desk.ComposeMail); ok {
		p.checkEnvelope(x.Ticket, p.s.storedMail(o.reply.Mail).To)
	}
}

func addressesOn(t *desk.Ticket) []string {
	addresses := slices.Concat([]string{t.Email}, t.Cc, t.Listed)
	for _, other := range t.Others {
		addresses = append(addresses, other.Email)
	}
	return addresses
}

// mayAdd reports whether a command may put an address on a ticket. Ticking a recipient does not.
func mayAdd(command desk.Command, address string) bool {
	switch x := command.(type) {
	case *desk.MergeTickets, *desk.UnmergeTicket:
		return false
	case *desk.ReplyTicket:
		return hasAddress(x.Cc, address)
	case *desk.ReplyWithFiles:
		return mayAdd(&x.Reply, address)
	}
	return true
}

func (p *keptApart) checkCopies(r *reply, o outcome) {
	if _, moved := o.Command.(*desk.ContinueErasure); moved {
		return
	}

	for _, other := range p.s.model.replies {
		if other != r && other.first == r.first && containsAny(other.to, r.to) {
			p.s.fail(keptApartPromise, "reply %v goes to %v, and again to %v", r.first, other.to, r.to)
		}
	}
}

func (p *keptApart) checkEnvelope(ticket uint64, to []string) {
	if len(to) < 2 || p.s.model.owners.everMerged[ticket] == nil {
		return
	}

	p.s.reached[keptApartPromise]++
	for _, address := range to {
		if !hasAddress(p.added[ticket], address) {
			p.s.fail(keptApartPromise, "%v share an email, but no one put %s on ticket %d", to, address, ticket)
		}
	}
}
