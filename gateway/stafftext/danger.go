// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/ops/triage"
)

// DangerWarning returns the warning that follows a patron's message if it suggests that they are in
// danger, or "". There is none once staff have called for help.
func DangerWarning(r desk.Reader, m *desk.ChatMessage) string {
	if m.From != desk.FromPatron || m.Kind != desk.TextMessage || !danger.InText(m.Text) {
		return ""
	}
	if _, err := r.Urgent(m.Chat); err == nil {
		return ""
	}
	return danger.Prefix + "please read that message carefully.\nCall for help without the patron knowing: !urgent"
}

// chatWarning returns danger.Prefix if the patron of the event's chat may be in danger, and otherwise "".
func chatWarning(v eventView) string {
	if v.chat == nil || !danger.FlagsChat(v.r, v.chat) {
		return ""
	}
	return danger.Prefix
}

// missedChatWarning is like chatWarning, but only for a chat that is on the missed list.
func missedChatWarning(v eventView) string {
	if !v.missed() {
		return ""
	}
	return chatWarning(v)
}

// ticketWarning is like chatWarning, for the event's ticket.
func ticketWarning(v eventView) string {
	if v.ticket == nil {
		return ""
	}
	return danger.TicketWarning(v.r, v.ticket)
}

// returningTicketWarning is like ticketWarning, but only for a change after which the ticket needs a reply.
func returningTicketWarning(v eventView) string {
	if v.e.Value != desk.TicketTookOver && v.e.Value != desk.ValueBack {
		return ""
	}
	return ticketWarning(v)
}

// missedListWarning names a patron on the missed list who may be in danger, or returns "".
func missedListWarning(v eventView) string {
	rows := triage.ScanBacklog(v.r).MissedPage(v.r, "", desk.PageRequest{Limit: 1}).Rows
	if len(rows) == 0 || !rows[0].Danger {
		return ""
	}
	if t := rows[0].Ticket; t != nil {
		return fmt.Sprintf("%sthe patron of ticket %d. ", danger.Prefix, t.Number)
	}
	return fmt.Sprintf("%sthe patron of chat %d. ", danger.Prefix, rows[0].Number)
}
