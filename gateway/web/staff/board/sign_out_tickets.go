// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// mostSignOutTickets is how many tickets are listed at the end of a shift, those first whose patrons have waited longest.
const mostSignOutTickets = 30

// toDepartment is the choice that leaves a ticket to the whole department. No choice means that it stays with the person.
const toDepartment = "department"

// ticketFieldPrefix begins the names of the tickets' fields in the form.
const ticketFieldPrefix = "ticket-"

func ticketField(ticket uint64) string { return ticketFieldPrefix + strconv.FormatUint(ticket, 10) }

// signOutTicket is a ticket of somebody who ends a shift, with the choices for it.
type signOutTicket struct {
	*desk.Ticket
	Waits      session.Moment // since when its patron has waited for an answer
	Where      string
	Colleagues []form.Choice
	ToAll      bool // that choice was made
}

// FormField returns the name of the ticket's field in the form.
func (t signOutTicket) FormField() string { return ticketField(t.Number) }

// signOutTickets lists the person's tickets whose patrons wait for an answer, and how many more there are. Earlier choices stay selected.
func (b *Board) signOutTickets(r *http.Request, rd desk.Reader, who *session.Identity) (out []signOutTicket, more int) {
	if who.Role < desk.RoleOperator {
		return nil, 0
	}
	found := rd.Tickets(desk.TicketFilter{Waiting: true, Assignee: who.Account})
	more = max(0, len(found)-mostSignOutTickets)
	for _, t := range found[:len(found)-more] {
		chosen := r.PostFormValue(ticketField(t.Number))
		x := signOutTicket{Ticket: t, Waits: b.Moment(t.Since()), Where: t.Department, ToAll: chosen == toDepartment}
		if d := session.OrNil(rd.Department(t.Department)); d != nil {
			x.Where = d.Name
		}
		for _, p := range session.ReadHelpers(rd, t.Department).People {
			if value := toColleague + p.Account; p.Account != who.Account {
				x.Colleagues = append(x.Colleagues, form.NewChoice(value, p.Name, value == chosen))
			}
		}
		out = append(out, x)
	}
	return out, more
}

// ticketHandovers reads from the form which tickets go to somebody else.
func ticketHandovers(r *http.Request) (out []desk.TicketHandover) {
	for name := range r.PostForm {
		digits, ok := strings.CutPrefix(name, ticketFieldPrefix)
		ticket, err := strconv.ParseUint(digits, 10, 64)
		if !ok || err != nil {
			continue
		}
		way := r.PostFormValue(name)
		if to, isColleague := strings.CutPrefix(way, toColleague); isColleague || way == toDepartment {
			out = append(out, desk.TicketHandover{Ticket: ticket, To: strings.TrimPrefix(to, toDepartment)})
		}
	}
	return out
}
