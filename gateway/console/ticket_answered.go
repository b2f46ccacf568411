// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// withStatusAfterReply adds a ticket's new status, and the step that chooses the opposite.
func (cc *commandContext) withStatusAfterReply(response Response, number uint64) Response {
	ticket, _ := cc.ticket(number)
	if ticket == nil || ticket.Parent != 0 {
		return response
	}

	status := stafftext.StatusText(ticket.List())
	if teams := get(cc, func(r desk.Reader) string { return wording.AwaitedTeams(r, ticket) }); teams != "" && ticket.List() == desk.TicketOpen {
		status += ", waiting for " + teams
	}

	response.Text += " Status: " + status + "."
	switch ticket.List() {
	case desk.TicketPending, desk.TicketClosed:
		response.Next = append(response.Next, cc.step("Keep the ticket open", "reopen", number))
	case desk.TicketNew, desk.TicketOpen:
		response.Next = append(response.Next, cc.step("Mark the ticket as answered", "set", number).withArgs("status=pending"))
	}
	return response
}
