// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"maps"
	"slices"

	"refdesk/cluster/desk"
)

const guardedAddressPromise = "Guarded address"

// guardedAddress checks that only staff who may read an answered ticket change its patron's address, and
// that a correction leaves no email on its way to the old one.
type guardedAddress struct {
	noHooks
	s *simulation

	// guarded has the address of each answered ticket that the sender of the current command cannot read.
	guarded map[uint64]string
}

func (p *guardedAddress) before(request desk.Request) {
	p.guarded = map[uint64]string{}
	if request.Actor.Kind == desk.NodeKind {
		return
	}

	rd := p.s.state.Reader(request.Actor)
	for _, r := range p.s.model.replies {
		if r.undone || p.s.storedEntry(r.at).N == 0 {
			continue
		}
		if _, err := rd.Ticket(r.at.Ticket); err != nil || request.Actor.Kind == desk.PatronKind {
			p.guarded[r.at.Ticket] = p.s.storedTicket(r.at.Ticket).Email
		}
	}
}

func (p *guardedAddress) after(o outcome) {
	if p.s.level() < 10 {
		return
	}

	for _, number := range slices.Sorted(maps.Keys(p.guarded)) {
		p.s.reached[guardedAddressPromise]++
		t, err := p.s.reader().TicketItself(number)
		if err == nil && t.Email != "" && t.Email != p.guarded[number] {
			p.s.fail(guardedAddressPromise, "%s gave ticket %d the address %s, but cannot read it", o.Actor.ID, number, t.Email)
		}
	}

	for before, t := range written[desk.Ticket](o) {
		if isCorrection(o.Command) && !desk.SameAddress(before.Email, t.Email) {
			p.checkOutbox(t.Number, before.Email)
		}
	}
}

// isCorrection reports whether a command can declare a patron's address wrong.
func isCorrection(command desk.Command) bool {
	switch command.(type) {
	case *desk.SetContact, *desk.OpenTicket, *desk.SetTicketRequester:
		return true
	}
	return false
}

// checkOutbox fails if the sender still has one of a ticket's emails to deliver to an address.
func (p *guardedAddress) checkOutbox(ticket uint64, address string) {
	ended := []desk.MailState{desk.OutSent, desk.OutFailed, desk.OutDoubtful, desk.OutUndone}
	for _, m := range matching(p.s, func(m *desk.MailOut) bool { return m.Ticket == ticket && m.Purpose != desk.MailStaff }) {
		if hasAddress(m.To, address) && !slices.Contains(ended, m.State) {
			p.s.fail(guardedAddressPromise, "email %d is still %s for the old address %s", m.ID, m.State, address)
		}
	}

	for _, e := range matching(p.s, func(e *desk.TicketEntry) bool { return e.Ticket == ticket && e.Mail == desk.OutWanted }) {
		if desk.SameAddress(address, cmp.Or(e.Recipients...)) { // a new reply may have it on Cc
			p.s.fail(guardedAddressPromise, "entry %d of ticket %d will go to the old address %s", e.N, ticket, address)
		}
	}
}
