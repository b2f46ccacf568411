// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// toDepartment is the form value that unassigns a ticket. An empty value keeps the assignee.
const toDepartment = "department"

// ticketFieldPrefix is followed by the ticket number in form field names.
const ticketFieldPrefix = "ticket-"

func ticketField(ticket uint64) string { return ticketFieldPrefix + strconv.FormatUint(ticket, 10) }

// signOutTicket is one of the user's tickets with its handover options.
type signOutTicket struct {
	*desk.Ticket
	Waits      session.DisplayTime // when the patron began waiting for an answer
	Where      string
	Note       string        // the hand-over note of a rejected form
	Files      []form.Choice // the draft's files, which can be attached to the note
	Colleagues []form.Choice
	ToAll      bool // toDepartment is selected
}

// FormField returns the name of the ticket's field in the form.
func (t signOutTicket) FormField() string { return ticketField(t.Number) }

// signOutTickets returns the user's unanswered tickets and the number omitted. It preserves
// submitted selections.
func (b *Board) signOutTickets(r *http.Request, rd desk.Reader, who *session.Identity) (out []signOutTicket, more int) {
	found, more := triage.HandoverTickets(rd, who.Account, who.Role)
	for _, t := range found {
		chosen := r.PostFormValue(ticketField(t.Number))
		x := signOutTicket{Ticket: t, Waits: b.MomentFor(rd, t.Department, t.Since()), Where: t.Department, ToAll: chosen == toDepartment}
		x.Note = r.PostFormValue(notePrefix + x.FormField())
		x.Files = noteFileChoices(r, rd, t.Number)
		if d := session.OrNil(rd.Department(t.Department)); d != nil {
			x.Where = d.Name
		}

		assignees := b.WithOutOfOffice(rd, session.ReadAssignees(rd, t.Department))
		for _, p := range assignees.People {
			if p.Account != who.Account {
				value := toColleague + p.Account
				x.Colleagues = append(x.Colleagues, form.NewChoice(value, assignees.Label(p), value == chosen))
			}
		}
		out = append(out, x)
	}

	return out, more
}

// ticketHandovers parses the ticket reassignments in the form.
func ticketHandovers(r *http.Request) (out []desk.TicketHandover) {
	for name := range r.PostForm {
		digits, ok := strings.CutPrefix(name, ticketFieldPrefix)
		ticket, err := strconv.ParseUint(digits, 10, 64)
		if !ok || err != nil {
			continue
		}

		choice := r.PostFormValue(name)
		if to, isColleague := strings.CutPrefix(choice, toColleague); isColleague {
			out = append(out, desk.TicketHandover{Ticket: ticket, To: to})
		} else if choice == toDepartment {
			out = append(out, desk.TicketHandover{Ticket: ticket})
		}
	}
	return out
}
