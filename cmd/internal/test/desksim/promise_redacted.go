// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

// redacted checks that no record or original email has a word, message or attachment after an admin has
// redacted it. Other staff may lack access to a ticket that has a copy.
type redacted struct {
	noHooks
	s         *simulation
	markers   []string // what the current command removes
	originals []string // hashes of the emails that it must delete
	earlier   []string // the markers of all redactions so far
}

func (p *redacted) before(request desk.Request) {
	p.markers = nil
	p.originals = nil
	x, ok := request.Command.(*desk.RedactTicket)
	if !ok || request.Actor != cliActor || x.ThisTicket {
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
	case x.Original:
		p.originals = append([]string{e.Blob}, e.Variants...)
	default:
		p.markers = p.s.markersOf(e)
	}

	p.originals = append(p.originals, p.s.model.originalsWith(p.markers)...)
	p.expectQuotes()
}

// expectQuotes adds the originals that follow a redacted message, because mail clients quote the thread.
func (p *redacted) expectQuotes() {
	quoted := map[uint64]bool{} // by ticket
	for _, e := range matching[desk.TicketEntry](p.s, nil) {
		if e.Kind != desk.EntryNote && !e.Withdrawn() && containsAny(markersIn(e.Text), p.markers) {
			quoted[e.Ticket] = true
		}
		if quoted[e.Ticket] && e.Blob != "" {
			p.originals = append(append(p.originals, e.Blob), e.Variants...)
		}
	}
}

func (p *redacted) after(o outcome) {
	if x, ok := o.Command.(*desk.ComposeMail); ok && containsAny(markersIn(string(x.Body)), p.earlier) {
		p.s.fail("Redacted", "the email for %d/%d has redacted text", x.Ticket, x.Entry)
	}

	if x, ok := o.Command.(*desk.ClaimMail); ok && o.reply.Value == string(desk.OutClaimed) {
		m := p.s.storedMail(x.ID)
		if p.s.storedEntry(entryRef(m.Ticket, m.Entry)).MailID == m.ID && containsAny(markersIn(string(m.Body)), p.earlier) {
			p.s.fail("Redacted", "the email for %d/%d leaves with redacted text", m.Ticket, m.Entry)
		}
	}

	p.earlier = append(p.earlier, p.markers...)
	p.s.assertFilesGone("Redacted", p.originals...)
	if len(p.markers) > 0 {
		p.s.reached["Redacted"]++
		p.s.assertRemoved("Redacted", p.markers)
	}
}
