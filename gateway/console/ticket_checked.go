// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// flaggedID is the format of an item of a flaggedList: ticket and entry.
const flaggedID = "%d-%d"

// markChecked clears a message's MayRepeat flag. It always asks which, because another may have arrived
// since the sender read the ticket.
func markChecked(cc *commandContext, inv invocation) Response {
	var picked desk.EntryRef
	if _, err := fmt.Sscanf(strings.Join(inv.items, " "), flaggedID, &picked.Ticket, &picked.Entry); err == nil {
		result, err := cc.ticketOps().MarkChecked(cc.ctx, picked)
		return cc.outcomeOrFail(inv, result, err, "Not marked").withText("%s", wording.MarkedChecked)
	}

	ticket, _ := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}
	items := get(cc, func(r desk.Reader) []ticketops.RedactionItem { return flaggedMessages(r, ticket) })
	if len(items) == 0 {
		return cc.refusef("Not marked", "ticket %d has no recent message that is marked %q.", ticket.Number, wording.MayRepeatRedacted)
	}

	l := &numberedList{kind: flaggedList, target: inv.ticket}
	for _, x := range items[:min(len(items), maxRedactChoices)] {
		l.entries = append(l.entries, listEntry{label: redactionLabel(x, cc.publicName, cc.now), command: inv.cmd.name, value: x.ID})
	}
	if len(items) > 1 {
		l.note = fmt.Sprintf("Showing %d of %d, newest first.", len(l.entries), len(items))
	}
	return cc.withList(l, cc.answerf("Pick a message once you have checked its subject, trimmed text, files and original email too. "+
		"Replies and forwards can then quote it."))
}

// flaggedMessages lists the flagged messages of a ticket and its forwards, newest first.
func flaggedMessages(r desk.Reader, t *desk.Ticket) (items []ticketops.RedactionItem) {
	entries := r.Thread(t, desk.PageRequest{Limit: redactEntries}).Rows
	for _, n := range t.Forwards {
		if forward, err := r.UnmergedTicket(n); err == nil {
			entries = append(entries, r.Thread(forward, desk.PageRequest{Limit: redactEntries}).Rows...)
		}
	}
	slices.SortFunc(entries, func(a, b *desk.TicketEntry) int { return cmp.Compare(b.Seq, a.Seq) })

	for _, e := range entries {
		if e.MayRepeat {
			items = append(items, ticketops.RedactionItem{ID: fmt.Sprintf(flaggedID, e.Ticket, e.N), Entry: e})
		}
	}
	return items
}
