// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// showTrimmed shows the text that was trimmed from a ticket's latest emails, except those on hold.
func showTrimmed(cc *commandContext, inv invocation) Response {
	ticket, _ := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}

	entries := get(cc, func(r desk.Reader) []*desk.TicketEntry {
		return r.Thread(ticket, desk.PageRequest{Limit: stafftext.TrimmedEntries}).Rows
	})
	entries = slices.DeleteFunc(entries, func(e *desk.TicketEntry) bool { return e.Trimmed == "" || e.Held != desk.NotHeld })
	if len(entries) == 0 {
		return cc.answerf("Ticket %d has no trimmed text to show.", ticket.Number)
	}
	slices.Reverse(entries)

	if ticket.Assignee != cc.me() {
		_ = cc.RecordRead(cc.ctx, cc.in.Actor, desk.AuditTicket, ticket.Number) // reads work without a quorum
	}

	var shortened bool
	texts, omitted := stafftext.TailThatFits(len(entries), func(i int) string {
		e := entries[i]
		text := wording.Truncate(e.Trimmed, stafftext.MaxEntryText)
		if text != e.Trimmed {
			shortened = true
			text += "\n(the rest is on the staff pages)"
		}
		if e.HasUnsentText() {
			text += "\n(not sent)"
		}
		if e.MayRepeat {
			text += "\n(" + wording.MayRepeatRedacted + ")"
		}
		return wording.Indented("Trimmed from the email of " + stafftext.EntrySender(e) + ", " + wording.Ago(cc.now, e.At) + ":\n" + stafftext.StripDeskPrefix(text))
	})
	if omitted > 0 {
		texts = slices.Insert(texts, 0, "… earlier trimmed text is on the staff pages")
	}

	a := cc.answerf("%s", strings.Join(texts, "\n"))
	if shortened || omitted > 0 {
		return cc.withPage(a, 0, ticket.Number)
	}
	return a
}
