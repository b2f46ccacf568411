// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// snoozeTicket snoozes a ticket until the given day or, if the department is closed then, its next
// opening day.
func snoozeTicket(cc *commandContext, inv invocation) Response {
	ticket, d := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}
	if d == nil {
		d = &desk.Department{ID: ticket.Department}
	}

	today := stafftext.LocalTime(d, cc.now)
	day, ok := parseDay(today, wording.OneLine(inv.args))
	if !ok {
		day, ok = parseDay(today, trimFullStop(wording.OneLine(inv.args)))
	}
	if !ok {
		a := cc.refusef("Not snoozed", "it needs a day, such as tomorrow, thursday or 2026-12-24.")
		if cc.atBot() && cc.isFinished(inv.ticket) { // "!snooze 3 days"
			return a.withSteps(cc.ticketUsageSteps(inv.cmd)...)
		}
		return a.withSteps(cc.formStep("Snooze it", inv.cmd.name, inv.ticket, "DAY"))
	}

	end := get(cc, func(r desk.Reader) time.Time { return ticketops.SnoozeEnd(r, d.ID, day) })
	response := cc.editTicket(inv, ticketops.Snooze(day, 0), "Not snoozed").withText(
		"Ticket %d is snoozed until %s, or until the patron writes.", inv.ticket, end.Format("Monday, 2 January"))
	return cc.withUnsentDraft(response, inv.ticket)
}

// parseDay parses "tomorrow", a weekday (its next occurrence), or a date.
func parseDay(today time.Time, text string) (time.Time, bool) {
	if wording.NormalizeWord(text) == "tomorrow" {
		return today.AddDate(0, 0, 1), true
	}

	if set, err := rota.ParseWeekdays(text); err == nil {
		for i := range 7 {
			if day := today.AddDate(0, 0, i+1); set&(1<<day.Weekday()) != 0 {
				return day, true
			}
		}
	}

	date, err := rota.ParseDate(text)
	return rota.DateOf(date), err == nil
}

// withSnoozeNotices tells the sender about the snoozes that their input has ended.
func (cc *commandContext) withSnoozeNotices(a Response) Response {
	for _, result := range cc.endedSnoozes {
		notice := cc.ticketOps().SnoozeNotice(cc.ctx, result)
		if len(cc.endedSnoozes) > 1 {
			notice = fmt.Sprintf("Ticket %d: %s", result.Ticket, notice)
		}
		a.Text = strings.TrimSpace(a.Text + "\n" + notice)
	}
	return a
}
