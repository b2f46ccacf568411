// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
)

// maxHandoverTickets limits the tickets that are handed over in one step.
const maxHandoverTickets = 30

// HandoverTickets returns the tickets that an account should pass on at the end of a shift, and the
// number omitted. They are its unanswered ones: patrons in danger first, then the longest-waiting.
func HandoverTickets(r desk.Reader, account string, role desk.Role) (tickets []*desk.Ticket, more int) {
	if role < desk.RoleOperator {
		return nil, 0
	}

	tickets = slices.Collect(WaitingTickets(r, desk.TicketFilter{Assignee: account}))
	tickets = DangerFirst(tickets, func(t *desk.Ticket) bool { return danger.FlagsTicket(r, t) })
	more = max(0, len(tickets)-maxHandoverTickets)
	return tickets[:len(tickets)-more], more
}
