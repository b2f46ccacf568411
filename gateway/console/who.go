// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// whoIs handles !who: it describes a colleague, a chat's patron, or the staffing of all
// departments.
func whoIs(cc *commandContext, inv invocation) Response {
	s := cc.snapshot()
	switch {
	case inv.args != "":
		return cc.describeColleague(s, inv.args)
	case inv.chat != 0:
		return cc.describeChat(s, inv)
	case len(s.deptViews) == 0:
		return cc.answerf("There are no departments yet.")
	}

	return cc.answerf("%s", strings.Join(mapSlice(s.activeDepartments(), s.staffingLine), "\n"))
}

// describeChat shows a chat's patron, status, participants and files.
func (cc *commandContext) describeChat(s *snapshot, inv invocation) Response {
	chat, d := cc.chat(inv.chat)
	if chat == nil {
		return cc.notFound(inv)
	}

	asked := "Asked " + wording.Ago(s.now, chat.Opened)
	if page := stafftext.PagePath(chat); page != "" {
		asked += " on " + page
		if title := wording.Inline(chat.PageTitle, 80); title != "" {
			asked += " (" + title + ")"
		}
	}

	contact, next := cc.contactText(chat)
	if chat.Locale != "" {
		contact[0] += fmt.Sprintf(" Page language: %s.", wording.Inline(chat.Locale, 35))
	}

	out := append([]string{"Chat " + wording.JoinFields(stafftext.ChatTitle(chat, s.departmentLabel(chat.Department)), s.chatStatus(chat)), asked + "."}, contact...)
	if notice := wording.ChatDeletionNotice(chat, d); notice != "" {
		out = append(out, notice)
	}
	if len(chat.Joined) > 0 {
		out = append(out, "Joined: "+wording.List(mapSlice(chat.Joined, s.nameOrYou))+".")
	}
	if len(chat.Tags) > 0 {
		out = append(out, "Tagged "+stafftext.FormatTags(chat.Tags)+".")
	}

	out = append(out, cc.chatFiles(chat)...)
	switch {
	case chat.State != desk.Waiting && chat.State != desk.Claimed:
	case len(chat.Attached) > 0:
		out = append(out, "The patron has the chat open.")
	default:
		out = append(out,
			fmt.Sprintf("The patron left the chat page %s ago.", wording.ShortDuration(s.now.Sub(chat.Detached))))
	}

	resent, accept := cc.offerProposal(chat)
	out = append(out, resent...)
	return cc.withPage(cc.answerf("%s", strings.Join(out, "\n")).withSteps(append(accept, next...)...), chat.Number, 0)
}

// describeTicket shows a ticket's patron, status and assignee.
func describeTicket(cc *commandContext, inv invocation) Response {
	s := cc.snapshot()
	if inv.args != "" {
		return cc.describeColleague(s, inv.args)
	}

	ticket, _ := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}

	contact := "No email address yet, so it can't be answered."
	if ticket.Address() != "" || len(cc.draftRecipients(ticket)) > 0 {
		how := "not verified"
		if ticket.Verified {
			how = "verified"
		}
		contact = fmt.Sprintf("Replies go to %s; the address is %s.", cc.recipientsText(ticket, cc.draftRecipients(ticket)), how)
	}

	contact += cc.proposalNotice(ticket)

	opened := "Opened " + wording.Ago(s.now, ticket.Opened)
	if ticket.Chat != 0 {
		opened += fmt.Sprintf(" from chat %d", ticket.Chat)
	}

	out := []string{s.ticketLine(ticket), contact, opened + ", last updated " + wording.Ago(s.now, ticket.Updated) + "."}
	if teams := get(cc, func(r desk.Reader) string { return wording.AwaitedTeams(r, ticket) }); teams != "" {
		out = append(out, "Waiting for "+teams+".")
	}
	for _, other := range get(cc, func(r desk.Reader) []*desk.Ticket { return ticketops.LinkedTickets(r, ticket) }) {
		out = append(out, fmt.Sprintf("Linked to ticket %d.", other.Number))
	}

	var next []NextStep
	if get(cc, func(r desk.Reader) bool { return r.FirstPossibleRepeat(ticket) != nil }) {
		out = append(out, "A message may repeat redacted text. Redact what has come back.")
		next = append(next, cc.step("Then mark it as checked", "checked", ticket.Number))
	}
	if len(ticket.Tags) > 0 {
		out = append(out, "Tagged "+stafftext.FormatTags(ticket.Tags)+".")
	}
	return cc.withPage(cc.answerf("%s", strings.Join(out, "\n")).withSteps(next...), 0, ticket.Number)
}

// describeColleague shows the status of the named colleague or department.
func (cc *commandContext) describeColleague(s *snapshot, name string) Response {
	m := matchRecipient(name, s.staff, s.deptViews)
	switch {
	case m.staff != nil && m.rest == "":
		p := m.staff
		line := fmt.Sprintf("%s, %s", s.staffLine(p), p.Role)
		if len(p.Departments) > 0 {
			line += " in " + wording.List(mapSlice(p.Departments, s.departmentName))
		}
		if p.PublicName != p.Name {
			line += fmt.Sprintf(", shown to patrons as %s", wording.OneLine(p.PublicName))
		}

		return cc.answerf("%s", line)
	case m.dept != nil && m.rest == "":
		return cc.answerf("%s", s.staffingLine(*m.dept))
	case len(m.candidates) > 0:
		out := mapSlice(m.candidates, func(x recipient) string { return s.option(x).Label })
		return cc.answerf("Several match:\n%s", strings.Join(out, "\n"))
	}

	return cc.refusef(notDone, "no colleague is called %s.", echoInput(name)).withSteps(cc.step("See who is online", "rota", 0),
		cc.exampleStep("Find a patron's conversations", "find", "patron:NAME"))
}

// staffingLine lists the staff who are currently available or away in a department.
func (s *snapshot) staffingLine(v desk.DepartmentView) string {
	d := s.depts[v.ID]
	var available, away []string
	for _, p := range s.staff {
		isMember := func(id string) bool { return slices.Contains(p.Departments, id) }
		if d == nil || !slices.ContainsFunc(d.AnsweringDepartments(), isMember) || s.status[p.Account].Duty == desk.DutyOff {
			continue
		}
		switch s.status[p.Account].Availability {
		case desk.Available:
			available = append(available, s.nameOrYou(p.Account))
		case desk.Away:
			away = append(away, s.nameOrYou(p.Account))
		}
	}

	var parts []string
	if len(available) == 0 && len(away) == 0 {
		parts = append(parts, "nobody online")
	}
	if len(available) > 0 {
		parts = append(parts, wording.List(available)+" online")
	}
	if len(away) > 0 {
		parts = append(parts, wording.List(away)+" away")
	}

	if v.TicketsOnly {
		parts = append(parts, "tickets only")
	} else if v.State == desk.StateClosed {
		parts = append(parts, "chat closed")
	}
	if v.Waiting > 0 {
		parts = append(parts, waitingCountText(v.Waiting))
	}
	return s.departmentRow(v.ID, parts)
}

// departmentRow formats a department's row in a list of all departments.
func (s *snapshot) departmentRow(id string, parts []string) string {
	return s.departmentName(id) + ": " + strings.Join(parts, "; ")
}
