// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

// redacted checks that no record has a word, message or attachment after an admin has redacted it.
// Other staff may lack access to a ticket that has a copy.
type redacted struct {
	noHooks
	s       *simulation
	markers []string // what the current command removes
}

func (p *redacted) before(request desk.Request) {
	p.markers = nil
	x, ok := request.Command.(*desk.RedactTicket)
	if !ok || request.Actor != cliActor {
		return
	}

	switch e := p.s.storedEntry(entryRef(x.Ticket, x.Entry)); {
	case x.Word != "":
		p.markers = []string{x.Word}
	case x.File != 0:
		for _, f := range p.s.reader().EntryFiles(e) {
			if f.N == x.File {
				p.markers = markersIn(f.Name)
			}
		}
	case !x.Original:
		p.markers = p.s.markersOf(e)
	}
}

func (p *redacted) after(outcome) {
	if len(p.markers) > 0 {
		p.s.reached["Redacted"]++
		p.s.assertRemoved("Redacted", p.markers)
	}
}
