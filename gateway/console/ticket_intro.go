// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// ReadTicketView returns a ticket's view for the account me, without Entries and Chat. It is valid as long
// as r is.
func (c *Console) ReadTicketView(r desk.Reader, me string, ticket *desk.Ticket) stafftext.TicketView {
	v := stafftext.TicketView{
		Ticket:    ticket,
		Site:      c.Site(),
		In:        stafftext.DepartmentLabel(r, me, ticket.Department),
		To:        r.DefaultReplyRecipients(ticket),
		People:    r.Correspondents(ticket),
		Proposals: r.AddressProposals(ticket),
		Typed:     r.TicketTypedEmails(ticket),
		Withheld:  r.TicketHasWithheldMessage(ticket),
		Stopped:   func(mail uint64) bool { return wording.WasMailCancelled(r, mail) },

		SnoozeText: func(e *desk.TicketEntry) string { return ticketops.SnoozeEntryText(r, e) },
	}

	if d, err := r.Draft(ticket.Number); err == nil && d.HasReply() {
		v.Draft = d
		if to := r.DraftRecipients(ticket, d); len(to) > 0 {
			v.To = to
		}
	}

	v.LeftOut = c.leftOutNotice(r, ticket, v.To)
	return v
}

// continueInTicketWindow runs continueByMail, and opens the new ticket's window, where the sender goes on writing.
func continueInTicketWindow(cc *commandContext, inv invocation) Response {
	a := continueByMail(cc, inv)
	if a.Reply.Ticket == 0 || a.Reply.Value == desk.ResultExists || cc.opts.TicketAddress == nil {
		return a
	}

	cc.waitApplied(a.Reply)
	if created, _ := cc.ticket(a.Reply.Ticket); created != nil {
		a.Open = created.Number
	}
	return a
}
