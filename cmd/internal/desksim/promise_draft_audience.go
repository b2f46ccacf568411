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
}

func (p *draftAudience) after(o outcome) {
	if p.s.level() < 9 {
		return
	}

	for _, t := range written[desk.Ticket](o) {
		for _, stored := range matching(p.s, func(d *desk.Draft) bool { return d.Ticket == t.Number && d.HasReply() }) {
			rd := p.s.state.Reader(desk.StaffActor(stored.Account, ""))
			d, err := rd.Draft(t.Number)
			if err != nil || t.Merged != 0 || len(stored.To)+len(stored.WrittenFor) == 0 {
				continue
			}

			p.s.reached["DraftAudience"]++
			to := rd.DraftGoesTo(p.s.storedTicket(t.Number), d)
			for _, n := range append([]uint64{t.Number}, t.Parts...) {
				isRequester := func(address string) bool { return desk.SameAddress(address, p.s.storedTicket(n).Email) }
				if slices.ContainsFunc(to, isRequester) && !slices.ContainsFunc(slices.Concat(stored.To, stored.Options.Cc), isRequester) {
					p.s.fail("DraftAudience", "a draft for %v would go to %v", stored.To, to)
				}
			}
		}
	}
}
