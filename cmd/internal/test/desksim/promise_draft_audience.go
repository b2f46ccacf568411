// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"

	"refdesk/cluster/desk"
)

// draftAudience checks that no draft would go to a requester for whom it was not written.
type draftAudience struct {
	noHooks
	s *simulation

	// chosen has the recipients of each account's drafts before a command that must add none, or is nil.
	chosen map[string][]string
}

func (p *draftAudience) before(request desk.Request) {
	p.chosen = nil
	switch request.Command.(type) {
	case *desk.MergeTickets, *desk.SetTicketRequester:
		p.chosen = map[string][]string{}
		for _, d := range matching(p.s, (*desk.Draft).HasReply) {
			p.chosen[d.Account] = slices.Concat(p.chosen[d.Account], d.To, d.Options.Cc)
		}
	}
}

func (p *draftAudience) after(o outcome) {
	for _, t := range written[desk.Ticket](o) {
		for _, stored := range matching(p.s, func(d *desk.Draft) bool { return d.Ticket == t.Number && d.HasReply() }) {
			rd := p.s.state.Reader(desk.StaffActor(stored.Account, ""))
			d, err := rd.Draft(t.Number)
			if err != nil || t.Merged != 0 || len(stored.To)+len(stored.WrittenFor) == 0 {
				continue
			}

			p.s.reached["DraftAudience"]++
			intended := slices.DeleteFunc(slices.Concat(stored.To, stored.Options.Cc), func(address string) bool {
				return p.chosen != nil && !hasAddress(p.chosen[stored.Account], address)
			})

			to := rd.DraftRecipients(p.s.storedTicket(t.Number), d)
			for _, n := range append([]uint64{t.Number}, t.Parts...) {
				isRequester := func(address string) bool { return desk.SameAddress(address, p.s.storedTicket(n).Email) }
				if slices.ContainsFunc(to, isRequester) && !slices.ContainsFunc(intended, isRequester) {
					p.s.fail("DraftAudience", "a draft for %v would go to %v", intended, to)
				}
			}
		}
	}
}
