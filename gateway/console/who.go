// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// whoIs says who the patron of a chat is, who a colleague is, or who is at the desk.
func whoIs(cc *commandContext, inv invocation) Answer {
	s := cc.snapshot()
	switch {
	case inv.rest != "":
		return cc.whoColleague(s, inv.rest)
	case inv.chat != 0:
		return cc.whoPatron(s, inv)
	case len(s.views) == 0:
		return cc.tell("There are no departments yet.")
	}
	return cc.tell("%s", strings.Join(mapped(s.views, s.atDepartment), "\n"))
}

// whoPatron describes a chat's patron, and says who has the chat.
func (cc *commandContext) whoPatron(s *snapshot, inv invocation) Answer {
	chat, d := cc.chat(inv.chat)
	if chat == nil {
		return cc.unreadable(inv)
	}
	asked := "Asked " + wording.Ago(s.now, chat.Opened)
	if page := pageOf(chat); page != "" {
		asked += " on " + page
		if title := inline(chat.PageTitle, 80); title != "" {
			asked += " (" + title + ")"
		}
	}
	contact, next := cc.contactText(chat)
	if chat.Locale != "" {
		contact[0] += fmt.Sprintf(" Language of the page: %s.", inline(chat.Locale, 35))
	}
	out := append([]string{heading(chat, d) + " – " + s.standing(chat), asked + "."}, contact...)
	if len(chat.Joined) > 0 {
		out = append(out, "Joined: "+wording.List(mapped(chat.Joined, s.name))+".")
	}
	if len(chat.Tags) > 0 {
		out = append(out, "Tagged "+tagWords(chat.Tags)+".")
	}
	out = append(out, cc.chatFiles(chat)...)
	switch {
	case chat.State != desk.Waiting && chat.State != desk.Claimed:
	case len(chat.Attached) > 0:
		out = append(out, "The patron is on the chat's page.")
	default:
		out = append(out, fmt.Sprintf("The patron left the chat's page %s ago.", wording.Duration(s.now.Sub(chat.Detached))))
	}
	return cc.tell("%s", strings.Join(out, "\n")).next(next...)
}

// whoTicket describes a ticket's patron, and says who has the ticket.
func whoTicket(cc *commandContext, inv invocation) Answer {
	s := cc.snapshot()
	if inv.rest != "" {
		return cc.whoColleague(s, inv.rest)
	}
	ticket, _ := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.unreadable(inv)
	}
	contact := "No e-mail address yet, so it can't be answered."
	if ticket.Email != "" {
		how := "not verified"
		if ticket.Verified {
			how = "verified"
		}
		contact = fmt.Sprintf("Answers go to %s; the address is %s.", recipients(cc.answerGoesTo(ticket)), how)
	}
	opened := "Opened " + wording.Ago(s.now, ticket.Opened)
	if ticket.Chat != 0 {
		opened += fmt.Sprintf(" from chat %d", ticket.Chat)
	}
	out := []string{s.ticketLine(ticket), contact, opened + ", last changed " + wording.Ago(s.now, ticket.Updated) + "."}
	if len(ticket.Tags) > 0 {
		out = append(out, "Tagged "+tagWords(ticket.Tags)+".")
	}
	return cc.tell("%s", strings.Join(out, "\n"))
}

// whoColleague describes a colleague, or says who is at a department.
func (cc *commandContext) whoColleague(s *snapshot, name string) Answer {
	m := matchRecipient(name, s.staff, s.views)
	switch {
	case m.staff != nil && m.why == "":
		p := m.staff
		line := fmt.Sprintf("%s – %s", s.person(p), p.Role)
		if len(p.Departments) > 0 {
			line += " in " + wording.List(mapped(p.Departments, s.department))
		}
		if p.PublicName != p.Name {
			line += fmt.Sprintf(" – patrons read %s", wording.OneLine(p.PublicName))
		}
		return cc.tell("%s", line)
	case m.dept != nil && m.why == "":
		return cc.tell("%s", s.atDepartment(*m.dept))
	case len(m.many) > 0:
		out := mapped(m.many, func(x recipient) string { return s.option(x).Label })
		return cc.tell("Several match:\n%s", strings.Join(out, "\n"))
	}
	return cc.tell("No colleague is called %s.", typed(name)).next(cc.step("See who is here", "rota", 0))
}

// atDepartment says who answers a department's chats at the moment.
func (s *snapshot) atDepartment(v desk.DepartmentView) string {
	d := s.depts[v.ID]
	var there, away []string
	for _, p := range s.staff {
		if d == nil || !slices.ContainsFunc(d.AnsweringDepartments(), func(id string) bool { return slices.Contains(p.Departments, id) }) {
			continue
		}
		switch s.status[p.Account].Reach {
		case desk.Available:
			there = append(there, s.name(p.Account))
		case desk.Away:
			away = append(away, s.name(p.Account))
		}
	}
	line := departmentName(d, v.ID)
	if len(there) == 0 && len(away) == 0 {
		line += " – nobody is here"
	}
	if len(there) > 0 {
		line += " – here: " + wording.List(there)
	}
	if len(away) > 0 {
		line += " – away: " + wording.List(away)
	}
	if v.State == desk.StateClosed {
		line += " – closed for patrons"
	}
	if v.Waiting > 0 {
		line += " – " + waiting(v.Waiting)
	}
	return line
}
