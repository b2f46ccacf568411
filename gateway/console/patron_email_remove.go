// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// removeEmail removes the patron's email address from a chat or a ticket.
func (cc *commandContext) removeEmail(inv invocation) Response {
	const failure = "Not removed"

	if inv.ticket != 0 {
		return cc.removeTicketEmail(inv, failure)
	}

	chat, _ := cc.chat(inv.chat)
	if chat == nil {
		return cc.notFound(inv)
	}
	if to := cc.replyAddress(chat); to.Email == "" && to.Ticket == 0 {
		return cc.refusef(failure, "chat %d has no email address.", inv.chat)
	}

	before := cc.redirection(inv.chat, 0).Entries
	messagesWaited := cc.messagesAwaitEmail(inv.chat)
	response, ok := cc.try(inv, &desk.SetContact{Chat: inv.chat, RemoveEmail: true}, failure)
	if !ok {
		return response
	}

	cc.waitApplied(response.Reply)
	response.Text = fmt.Sprintf("The email address is removed from chat %d.", inv.chat)
	if kept := cc.keptAddressNotice(inv.chat); kept != "" {
		response.Text += kept
	} else if ticket := response.Reply.Ticket; ticket != 0 {
		response.Text = fmt.Sprintf("The email address is removed from chat %d and ticket %d.", inv.chat, ticket)
	}

	if now := cc.redirection(inv.chat, before); now.SentToOld {
		response.Text += " A reply had already been emailed to " + cmp.Or(now.OldAddress, "it") + "."
	}
	if messagesWaited {
		response.Text += " Your last messages will not be emailed."
	}
	if chat.State == desk.Claimed && len(chat.Attached) > 0 {
		response = response.withSteps(cc.step("Ask for another address", "form", inv.chat))
	}
	return response
}

func (cc *commandContext) removeTicketEmail(inv invocation, failure string) Response {
	switch ticket, _ := cc.ticket(inv.ticket); {
	case ticket == nil:
		return cc.notFound(inv)
	case ticket.Parent != 0:
		return cc.refuseForwardContact(ticket, "")
	case ticket.Email == "":
		return cc.refusef(failure, "ticket %d has no email address.", inv.ticket)
	}

	result, err := cc.ticketOps().SetRequester(cc.ctx, ticketops.Requester{Ticket: inv.ticket, RemoveEmail: true})
	response := cc.outcomeOrFail(inv, result, err, failure).withText("The email address is removed from ticket %d.", inv.ticket)
	if result.Value == desk.ResultMailCancelled {
		response.Text += " " + wording.MailCancelled
	}
	return response
}

// keptAddressNotice returns sentences with a leading space if a chat's ticket keeps its address after the
// chat's was removed, and otherwise "".
func (cc *commandContext) keptAddressNotice(number uint64) string {
	chat, _ := cc.chat(number)
	if chat == nil {
		return ""
	}

	to := cc.replyAddress(chat)
	if to.Ticket == 0 || to.Removed {
		return ""
	}

	notice := fmt.Sprintf(" Ticket %d keeps its address, and replies there still go to %s.", to.Ticket, cmp.Or(wording.Inline(to.Email, 254), "it"))
	if ticket, _ := cc.ticket(to.Ticket); ticket == nil {
		return notice + " Ask a colleague to remove it there."
	}
	return notice + " You can remove it there."
}
