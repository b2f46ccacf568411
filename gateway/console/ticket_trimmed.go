// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// trimmedEntries is how many of a ticket's newest entries !trimmed searches.
const trimmedEntries = 200

// showTrimmed shows the text that was trimmed from a ticket's latest emails, except those on hold.
func showTrimmed(cc *commandContext, inv invocation) Response {
	ticket, _ := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}

	entries := get(cc, func(r desk.Reader) []*desk.TicketEntry {
		return r.Thread(ticket, desk.PageRequest{Limit: trimmedEntries}).Rows
	})
	entries = slices.DeleteFunc(entries, func(e *desk.TicketEntry) bool { return e.Trimmed == "" || e.Held != desk.NotHeld })
	if len(entries) == 0 {
		return cc.answerf("Ticket %d has no trimmed text to show.", ticket.Number)
	}
	slices.Reverse(entries)

	if ticket.Assignee != cc.me() {
		_ = cc.RecordRead(cc.ctx, cc.in.Actor, desk.AuditTicket, ticket.Number) // reads work without a quorum
	}

	texts, omitted := tailThatFits(len(entries), func(i int) string {
		e := entries[i]
		text := wording.Truncate(e.Trimmed, maxEntryText)
		if text != e.Trimmed {
			text += "\n(the rest is on the staff pages)"
		}
		if e.HasUnsentText() {
			text += "\n(not sent)"
		}
		if e.MayRepeat {
			text += "\n(" + wording.MayRepeatRedacted + ")"
		}
		return indented("Trimmed from the email of " + entrySender(e) + ", " + wording.Ago(cc.now, e.At) + ":\n" + StripDeskPrefix(text))
	})
	if omitted > 0 {
		texts = slices.Insert(texts, 0, "… earlier trimmed text is on the staff pages")
	}
	return cc.answerf("%s", strings.Join(texts, "\n"))
}
