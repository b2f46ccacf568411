// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// SnoozeNotice returns a sentence if a command has ended a snooze, and otherwise "".
func (o Ops) SnoozeNotice(ctx context.Context, result desk.Result) string {
	if result.SnoozeEnded == 0 {
		return ""
	}

	notice, _ := desk.Get(ctx, o.Store, o.Actor, func(rd desk.Reader) string { // the command has succeeded either way
		return "This ended the snooze until " + snoozeDate(rd, result.Ticket, result.SnoozeEnded) + "."
	})
	return notice
}

// SnoozeEntryText describes an entry that records what happened to a snooze. It returns "" for others.
func SnoozeEntryText(rd desk.Reader, e *desk.TicketEntry) string {
	switch e.What {
	case desk.SnoozeEndedEarly:
		return "The snooze until " + snoozeDate(rd, e.Ticket, e.SnoozedUntil) + " ended early."
	case desk.SnoozeRestored:
		return "Snoozed again until " + snoozeDate(rd, e.Ticket, e.SnoozedUntil) + "."
	}
	return ""
}

// snoozeDate formats a date in the time zone of a ticket's department, or the default one if the ticket is hidden.
func snoozeDate(rd desk.Reader, ticket uint64, until desk.Time) string {
	department := ""
	if t, err := rd.UnmergedTicket(ticket); err == nil {
		department = t.Department
	}
	return until.Std().In(rota.ZoneFor(rd, department)).Format("Monday, 2 January")
}
