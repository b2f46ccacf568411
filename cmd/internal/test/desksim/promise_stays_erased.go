// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"

	"refdesk/cluster/desk"
)

const staysErasedPromise = "Stays erased"

// staysErased checks that an erased chat or ticket is neither reopened nor imported again.
type staysErased struct {
	noHooks
	s        *simulation
	imported []*importedRow
}

// importedRow is a conversation that an import has stored.
type importedRow struct {
	desk.Conversation
	number uint64
	ticket bool
	erased bool
}

func (r *importedRow) repeats(earlier *importedRow) bool {
	sameID := slices.ContainsFunc(r.Refs, func(ref desk.SourceRef) bool { return slices.Contains(earlier.Refs, ref) })
	return sameID && r.ticket == earlier.ticket && r.Opened == earlier.Opened && r.Department == earlier.Department
}

func (p *staysErased) after(o outcome) {
	x, imports := o.Command.(*desk.ImportConversation)
	for before, chat := range written[desk.Chat](o) {
		if imports && before.Number == 0 {
			p.add(&importedRow{Conversation: x.Conversation, number: chat.Number})
		}
		p.track(chat.Number, before.Erased(), chat.Erased())
	}
	for before, t := range written[desk.Ticket](o) {
		if imports && before.Number == 0 {
			p.add(&importedRow{Conversation: x.Conversation, number: t.Number, ticket: true})
		}
		p.track(t.Number, before.Erased() || t.Erased(), t.Erased() && t.Masked())
	}
}

func (p *staysErased) add(row *importedRow) {
	for _, earlier := range p.imported {
		if earlier.erased && row.repeats(earlier) {
			p.s.fail(staysErasedPromise, "conversation %d was erased, and is imported again as %d", earlier.number, row.number)
		}
	}
	p.imported = append(p.imported, row)
}

func (p *staysErased) track(number uint64, wasErased, isErased bool) {
	if wasErased && !isErased {
		p.s.fail(staysErasedPromise, "conversation %d was erased, and is in use again", number)
	}

	for _, row := range p.imported {
		if row.number == number && isErased {
			row.erased = true
			p.s.reached[staysErasedPromise]++
		}
	}
}
