// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"bytes"
	"reflect"
	"slices"

	"refdesk/cluster/desk"
)

// expires checks that names, addresses, files and free-text fields go at the end of the retention period
// and text after texts.years, and that nothing goes while work is open.
type expires struct {
	noHooks
	s *simulation
}

// libraryTables hold the library's own writing, which it keeps for as long as it likes.
var libraryTables = []desk.Table{"faq", "faq-wording", "canned", "room"}

func (p *expires) after(o outcome) {
	if _, ok := o.Command.(*desk.Expire); !ok {
		return
	}

	for before, e := range written[desk.TicketEntry](o) {
		unsent := slices.Contains([]desk.MailState{desk.OutToCompose, desk.OutQueued, desk.OutDeferred, desk.OutOutcomeUnknown}, before.Mail)
		if unsent && e.Purpose == desk.MailAnswer && p.s.storedTicket(e.Ticket).Masked() {
			p.s.fail("Expires", "ticket %d is anonymised before reply %d has left", e.Ticket, e.N)
		}
	}

	for before, t := range written[desk.Ticket](o) {
		if before.Masked() || !t.Masked() {
			continue
		}

		p.s.reached["Expires"]++
		for _, d := range p.s.model.owed() {
			if d.kind != chatQuestion && p.s.model.inThread(d, t.Number) {
				p.s.fail("Expires", "ticket %d is anonymised despite the %s", t.Number, d)
			}
		}

		// A late report cannot reopen it.
		p.s.model.settle(func(d *debt) bool { return !d.owed() && p.s.model.ticketOf(d).Number == t.Number })
	}
}

func (p *expires) check(at phase) {
	switch at {
	case retentionOver:
		words := []string{personalMarker}
		for _, person := range people {
			words = append(words, person.name, person.email, person.phone)
		}
		p.assertGone(words)

		p.s.saveAttachments()
		for _, o := range p.s.model.originals {
			p.s.assertFilesGone("Expires", o.hash)
		}
	case textsExpired:
		p.assertGone([]string{textMarker})
	}
}

func (p *expires) assertGone(words []string) {
	for _, info := range desk.Tables() {
		if slices.Contains(libraryTables, info.Table) {
			continue
		}

		for _, data := range p.s.state.Scan(info.Table, desk.Range{}) {
			for _, word := range words {
				if bytes.Contains(data, []byte(word)) {
					record, _ := desk.Decode(info.Table, data) // the desk has just stored it
					p.s.fail("Expires", "%q is still in table "+string(info.Table)+": %s", word, describe(reflect.ValueOf(record).Elem()))
				}
			}
		}
	}
}
