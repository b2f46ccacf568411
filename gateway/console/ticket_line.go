// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/wording"
)

// statusText returns the staff pages' words for a value of desk.Ticket.List, in lower case.
func statusText(list desk.TicketState) string { return strings.ToLower(wording.TicketStatuses[list]) }

// ticketPatronField is ticketPatronName for a name that other fields follow.
func ticketPatronField(ticket *desk.Ticket) string {
	return cmp.Or(inlineName(ticket.Name), inline(ticket.Address(), 60), "Guest")
}

// subjectReplacer keeps a subject from imitating the marks that follow it.
var subjectReplacer = strings.NewReplacer("(", "[", ")", "]")

// withSubject appends a ticket's subject and the non-empty marks to a heading.
func withSubject(heading string, ticket *desk.Ticket, marks ...string) string {
	return withMarks(heading+": "+inline(subjectReplacer.Replace(ticket.Subject), 60), marks...)
}

// withMarks appends the marks that are not empty, in parentheses.
func withMarks(line string, marks ...string) string {
	if all := joinFields(marks...); all != "" {
		line += " (" + all + ")"
	}
	return line
}

// ticketLine describes a ticket, as in "57 Mia Chen, Reference, open: Renewals (unassigned, unread)".
func (s *snapshot) ticketLine(ticket *desk.Ticket) string {
	department := ""
	if ticket.Department != s.soleDept {
		department = inline(s.departmentName(ticket.Department), 40)
	}

	heading := joinFields(ticketPatronField(ticket), department, statusText(ticket.List()))
	return withSubject(fmt.Sprint(ticket.Number, " ", heading), ticket, s.dangerMark(ticket), s.assigneeMark(ticket), s.ticketMarks(ticket))
}

// shortTicketLine is ticketLine without the department, status and subject.
func (s *snapshot) shortTicketLine(ticket *desk.Ticket) string {
	return withMarks(fmt.Sprint(ticket.Number, " ", ticketPatronField(ticket)), s.dangerMark(ticket), s.assigneeMark(ticket), s.ticketMarks(ticket))
}

func (s *snapshot) dangerMark(ticket *desk.Ticket) string {
	if s.danger[ticket.Number] {
		return danger.Label
	}
	return ""
}

// assigneeMark says who has a ticket, unless that is the sender.
func (s *snapshot) assigneeMark(ticket *desk.Ticket) string {
	switch ticket.Assignee {
	case "":
		return "unassigned"
	case s.me:
		return ""
	}
	return "with " + s.publicName(ticket.Assignee)
}

// ticketMarks lists what the sender should know about a ticket besides its status and assignee.
func (s *snapshot) ticketMarks(ticket *desk.Ticket) string {
	var marks []string
	if ticket.AsksIfAnswered() {
		marks = append(marks, "was this answered?")
	}
	if ticket.UnreadFor(s.me) > 0 {
		marks = append(marks, "unread")
	}
	if ticket.With != "" {
		marks = append(marks, "referred to "+inline(s.departmentName(ticket.With), 40))
	}

	switch {
	case ticket.KeptFor == "" || ticket.KeptFor == ticket.Assignee:
	case ticket.Assignee == "":
		marks = append(marks, s.publicName(ticket.KeptFor)+" is away")
	default:
		marks = append(marks, "covering for "+s.publicName(ticket.KeptFor))
	}
	return joinFields(marks...)
}
