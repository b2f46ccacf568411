// SPDX-License-Identifier: Apache-2.0

package console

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

// warnsOfDanger reports whether the event asks staff to attend to a patron who may be in danger.
func (v eventView) warnsOfDanger() bool {
	switch v.e.Kind {
	case desk.ChatMissed, desk.ChatReleased, desk.AlertRaised, desk.TransferOffered:
		return v.chat != nil && danger.FlagsChat(v.r, v.chat)
	case desk.ChatClosed:
		return v.missed() && danger.FlagsChat(v.r, v.chat)
	case desk.TicketChanged:
		returns := v.e.Value == desk.TicketTookOver || v.e.Value == desk.ValueBack
		return returns && v.ticket != nil && danger.FlagsTicket(v.r, v.ticket)
	case desk.TicketOpened, desk.TicketAssigned, desk.EntryAdded:
		return v.ticket != nil && danger.FlagsTicket(v.r, v.ticket)
	}
	return false
}

// missedDangerWarning names a patron on the missed list who may be in danger, or returns "".
func missedDangerWarning(r desk.Reader) string {
	rows := triage.ScanBacklog(r).MissedPage(r, "", desk.PageRequest{Limit: 1}).Rows
	if len(rows) == 0 || !rows[0].Danger {
		return ""
	}
	if t := rows[0].Ticket; t != nil {
		return fmt.Sprintf("%sthe patron of ticket %d. ", danger.Prefix, t.Number)
	}
	return fmt.Sprintf("%sthe patron of chat %d. ", danger.Prefix, rows[0].Number)
}
