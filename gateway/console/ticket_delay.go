// SPDX-License-Identifier: Apache-2.0

package console

import (
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// backAt is the hour at which tickets come back that were put off.
const backAt = 7

// delayTicket puts a ticket off to a day, or to the next one on which its department is open.
func delayTicket(cc *commandContext, inv invocation) Answer {
	ticket, d := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.unreadable(inv)
	}
	if d == nil {
		d = &desk.Department{ID: ticket.Department}
	}
	today := local(d, cc.now)
	day, ok := dayAfter(today, wording.OneLine(inv.rest))
	if !ok {
		return cc.tell("Until when? Tomorrow, thursday or 2026-12-24 will do.").next(cc.ask("Put it off", inv.row.name, inv.ticket, "DAY"))
	}
	day = rota.OpenDay(*d, get(cc, func(r desk.Reader) []rota.Special { return rota.SpecialOf(r, d.ID) }), day)
	until := desk.At(time.Date(day.Year(), day.Month(), day.Day(), backAt, 0, 0, 0, today.Location()))
	return cc.do(inv, &desk.PostponeTicket{Ticket: inv.ticket, Until: until}, "Not put off").says(
		"Ticket %d comes back on %s, or when the patron writes.", inv.ticket, day.Format("Monday, 2 January"))
}

// dayAfter reads "tomorrow", the next day with a name, or a date.
func dayAfter(today time.Time, text string) (time.Time, bool) {
	if plainWord(text) == "tomorrow" {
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
