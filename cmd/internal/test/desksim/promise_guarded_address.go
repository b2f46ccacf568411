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
	for _, number := range slices.Sorted(maps.Keys(p.guarded)) {
		p.s.reached[guardedAddressPromise]++
		t, err := p.s.reader().UnmergedTicket(number)
		if err == nil && t.Email != "" && t.Email != p.guarded[number] {
			p.s.fail(guardedAddressPromise, "%s gave ticket %d the address %s, but cannot read it", o.Actor.ID, number, t.Email)
		}
	}

	for before, t := range written[desk.Ticket](o) {
		if isCorrection(o.Command) && !desk.SameAddress(before.Email, t.Email) {
			p.checkOutbox(t.Number, before.Email)
		}
		if _, edits := o.Command.(*desk.SetTicketRequester); edits {
			for _, removed := range slices.DeleteFunc(slices.Clone(before.Cc), t.HasParticipant) {
				p.checkNoReplyTo(t.Number, removed)
			}
		}
	}

	for before, e := range written[desk.TicketEntry](o) {
		if before.N == 0 && e.What == desk.RequesterKept {
			p.checkFirstProposal(p.s.storedTicket(e.Ticket), e.N)
		}
	}
}

// checkFirstProposal fails if entry n is t's first proposal, and has not stopped what accepting it resends.
func (p *guardedAddress) checkFirstProposal(t *desk.Ticket, n uint64) {
	isProposal := func(e *desk.TicketEntry) bool { return e.Ticket == t.Number && e.What == desk.RequesterKept }
	if len(matching(p.s, isProposal)) > 1 {
		return
	}

	for _, proposal := range p.s.reader().AddressProposals(t) {
		for _, e := range proposal.Replies {
			if e.N < n && p.willGoTo(e, t.Email) {
				p.s.fail(guardedAddressPromise, "entry %d of ticket %d will go to %s despite a proposal", e.N, t.Number, t.Email)
			}
		}
	}
}

// checkNoReplyTo fails if one of a ticket's replies will go to an address.
func (p *guardedAddress) checkNoReplyTo(ticket uint64, address string) {
	for _, e := range matching(p.s, func(e *desk.TicketEntry) bool { return e.Ticket == ticket && e.Purpose == desk.MailAnswer }) {
		if p.willGoTo(e, address) {
			p.s.fail(guardedAddressPromise, "entry %d of ticket %d will go to the removed address %s", e.N, ticket, address)
		}
	}
}

// willGoTo reports whether an entry's email has yet to leave for an address.
func (p *guardedAddress) willGoTo(e *desk.TicketEntry, address string) bool {
	if e.Mail == desk.OutToCompose {
		return hasAddress(e.Recipients, address)
	}

	m := p.s.storedMail(e.MailID)
	return hasAddress(m.To, address) && slices.Contains([]desk.MailState{desk.OutQueued, desk.OutDeferred, desk.OutClaimed}, m.State)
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
	ended := []desk.MailState{desk.OutSent, desk.OutFailed, desk.OutUnconfirmed, desk.OutUndone}
	for _, m := range matching(p.s, func(m *desk.MailOut) bool { return m.Ticket == ticket && m.Purpose != desk.MailStaff }) {
		if hasAddress(m.To, address) && !slices.Contains(ended, m.State) {
			p.s.fail(guardedAddressPromise, "email %d is still %s for the old address %s", m.ID, m.State, address)
		}
	}

	for _, e := range matching(p.s, func(e *desk.TicketEntry) bool { return e.Ticket == ticket && e.Mail == desk.OutToCompose }) {
		if desk.SameAddress(address, cmp.Or(e.Recipients...)) { // a new reply may have it on Cc
			p.s.fail(guardedAddressPromise, "entry %d of ticket %d will go to the old address %s", e.N, ticket, address)
		}
	}
}
