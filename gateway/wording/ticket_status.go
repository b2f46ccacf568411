// SPDX-License-Identifier: Apache-2.0

package wording

import "refdesk/cluster/desk"

// TicketStatuses maps the values of desk.Ticket.List to their labels.
var TicketStatuses = map[desk.TicketState]string{
	desk.TicketNew:     "New",
	desk.TicketOpen:    "Open",
	desk.TicketPending: "Waiting for patron",
	desk.TicketClosed:  "Closed",
	desk.ListSnoozed:   "Snoozed",
	desk.ListSpam:      "Spam",
}
