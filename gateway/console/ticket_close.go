// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// closeTicket closes a ticket, adding tags first. Adding the same tags again does no harm.
func closeTicket(cc *commandContext, inv invocation, g *taggable) Answer {
	found, answer := cc.tagsOf(inv, g)
	if found == nil {
		return answer
	}
	if len(found.tags) > 0 {
		cc.must(&desk.TagTicket{Ticket: inv.ticket, Tags: found.tags}, desk.Key{}, inv.attempt("Not closed"))
	}
	return cc.setTicketState(inv, desk.TicketClosed, "Not closed", "Ticket %d is closed. It reopens if the patron replies.", inv.ticket)
}

// setTicketState closes a ticket, or says whose turn it is. Closing counts as “no answer needed” for those who wait. If the sender hasn't seen
// what they wrote, it is shown first, and the ticket stays as it is until the command comes again.
func (cc *commandContext) setTicketState(inv invocation, state desk.TicketState, not, format string, args ...any) Answer {
	unread, seen := cc.unreadQuestions(inv.ticket)
	if len(unread) > 0 && (state == desk.TicketClosed || state == desk.TicketPending) {
		cc.propose(&desk.MarkTicketRead{Ticket: inv.ticket, Seen: seen.Seq}, desk.Key{})
		again := cc.step("Do it without an answer", inv.row.name, inv.ticket)
		again.Command += inv.typedArgs()
		return cc.tell("%s yet, because nobody has answered this:\n%s", not, strings.Join(unread, "\n")).next(again)
	}
	return cc.do(inv, &desk.SetTicketState{Ticket: inv.ticket, State: state, NoAnswer: true, Seen: seen.Seq}, not).says(format, args...)
}

// unreadQuestions returns what patrons have written in a ticket that has no answer, if the sender hasn't looked at the ticket since.
func (cc *commandContext) unreadQuestions(number uint64) (texts []string, seen desk.Cursor) {
	cc.view(func(r desk.Reader) error {
		ticket, err := r.Ticket(number)
		if err != nil {
			return desk.IgnoreHidden(err)
		}
		seen = r.Cursor()
		waits := r.Waits(ticket)
		if len(waits) == 0 || ticket.UnreadFor(cc.me()) == 0 {
			return nil
		}
		first := slices.MinFunc(waits, func(a, b desk.Wait) int { return cmp.Compare(a.Since, b.Since) })
		e, err := r.Entry(first.Ticket, first.Entry)
		if err != nil {
			return desk.IgnoreHidden(err)
		}
		for _, e := range r.News(ticket, e.Seq-1) {
			if e.From == desk.FromPatron {
				texts = append(texts, EntryText(r, cc.me(), e))
			}
		}
		return nil
	})
	return texts, seen
}
