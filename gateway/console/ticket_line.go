// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// ticketLine describes a ticket, as in "57 Mia Chen, Reference, open: Renewals (unassigned, unread)".
func (s *snapshot) ticketLine(ticket *desk.Ticket) string {
	department := ""
	if ticket.Department != s.soleDept {
		department = wording.Inline(s.departmentName(ticket.Department), 40)
	}

	heading := wording.JoinFields(stafftext.TicketPatronField(ticket), department, stafftext.StatusText(ticket.List()))
	return stafftext.WithSubject(fmt.Sprint(ticket.Number, " ", heading), ticket, s.dangerMark(ticket), s.assigneeMark(ticket), s.ticketMarks(ticket))
}

// shortTicketLine is ticketLine without the department, status and subject.
func (s *snapshot) shortTicketLine(ticket *desk.Ticket) string {
	return stafftext.WithMarks(fmt.Sprint(ticket.Number, " ", stafftext.TicketPatronField(ticket)), s.dangerMark(ticket), s.assigneeMark(ticket), s.ticketMarks(ticket))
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
		marks = append(marks, "referred to "+wording.Inline(s.departmentName(ticket.With), 40))
	}

	switch {
	case ticket.KeptFor == "" || ticket.KeptFor == ticket.Assignee:
	case ticket.Assignee == "":
		marks = append(marks, s.publicName(ticket.KeptFor)+" is away")
	default:
		marks = append(marks, "covering for "+s.publicName(ticket.KeptFor))
	}
	return wording.JoinFields(marks...)
}
