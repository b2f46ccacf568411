// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func isUnassigned(ticket *desk.Ticket, _ string) bool { return ticket.Assignee == "" }
func isAssignee(ticket *desk.Ticket, me string) bool  { return ticket.Assignee == me }
func isOpen(ticket *desk.Ticket, _ string) bool       { return ticket.State != desk.TicketClosed }

const (
	varAddress = "address"
	varWhose   = "whose"
	varAnswer  = "answer"
)

// ticketFields asks what a new ticket needs, and fills in what the desk knows; at the bot the ticket comes from no chat.
func ticketFields(s *formView) []Field {
	f := Field{Var: varTo, Label: "Department", Type: ListSingle, Required: s.place.bot()}
	views, answers := s.views, s.r.AnswersNewTickets()
	if s.chat != nil {
		partner, home := s.r.IsPartner(s.chat.Department), s.r.LibraryOf(s.chat.Department)
		answers = answers && !partner // the ticket goes to the patron's own library, which answers it
		views = slices.DeleteFunc(views, func(v desk.DepartmentView) bool {
			return home != nil && v.ID != s.chat.Department && (partner || !slices.Contains(home.Departments, v.ID))
		})
	}
	for _, v := range views {
		f.Options = append(f.Options, Option{Label: wording.OneLine(v.Name), Value: v.ID})
	}
	address, subject := Field{Var: varAddress, Label: "E-mail address of the patron", Type: TextSingle}, textField("Subject", s.place.bot())
	switch {
	case s.chat != nil:
		f.Values = []string{s.chat.Department}
		if s.chat.Email != "" {
			address.Values = []string{s.chat.Email}
		}
		if l, err := s.r.Line(s.chat.Number, 1); err == nil && wording.OneLine(l.Text) != "" {
			subject.Values = []string{wording.FirstWords(wording.OneLine(l.Text), maxTicketSubject)}
		}
	case len(s.served) > 0:
		f.Values = s.served[:1]
	}
	if !answers {
		return []Field{f, address, subject}
	}
	whose := Field{Var: varWhose, Label: "Who looks after it", Type: ListSingle, Required: true, Values: []string{string(desk.ForMaker)}, Options: []Option{
		{Label: "I do", Value: string(desk.ForMaker)}, {Label: "The department", Value: string(desk.ForDepartment)},
	}}
	return []Field{f, address, subject, whose, {Var: varAnswer, Label: "Your answer, if you have one (goes by e-mail)", Type: TextMulti}}
}

// maxTicketSubject is how much of a question becomes a subject.
const maxTicketSubject = 80

// readTicketForm turns the answers into the command's arguments.
func readTicketForm(inv *invocation, v values) string {
	var out []string
	if d := v.one(varTo); d != "" {
		out = append(out, "#"+strings.TrimPrefix(wording.OneLine(d), "#"))
	}
	if inv.email = wording.OneLine(v.one(varAddress)); inv.email != "" {
		out = append(out, inv.email)
	}
	inv.rest = strings.Join(append(out, v.line(varText)), " ")
	inv.answer, inv.whose = strings.TrimSpace(v.text(varAnswer)), desk.TicketFor(v.one(varWhose))
	return ""
}

// makeTicket opens a ticket for a chat, or one without a chat. Every answer mentions the chat's number, so that nobody mistakes
// the ticket for that of another chat.
func makeTicket(cc *commandContext, inv invocation) Answer {
	x, why := cc.openTicketOf(inv)
	if why != "" {
		return cc.tell("No ticket was made: %s", why)
	}
	x.Answer, x.For, x.Email = inv.answer, inv.whose, cmp.Or(x.Email, inv.email) // what is no address is refused, and doesn't become the subject
	answer, ok := cc.try(inv, x, "No ticket was made")
	if !ok {
		if answer.Unsent = inv.answer; inv.form && answer.Refused != nil && answer.Refused.Field == "email" {
			answer.Text, answer.Field = "No ticket was made: "+needsAddress(inv.email), varAddress
		}
		return answer
	}
	k := answer.Reply.Ticket
	where := cc.ticketAddress(k)
	if inv.answer != "" && cc.opts.mailStalled() {
		where = " " + wording.ReplyQueued(true) + where
	} else if inv.answer != "" {
		where = " Your answer is on its way by e-mail." + where
	}
	switch {
	case inv.chat == 0:
		answer.Ticket, answer.Text = k, fmt.Sprintf("You have started ticket %d.%s", k, where)
	case answer.Reply.Value == "pending":
		answer.Text = fmt.Sprintf("Chat %d has no e-mail address yet, so the patron is being asked for one. The ticket is made as soon as they give it, even if you close the chat.", inv.chat)
	case answer.Reply.Value == "exists":
		subject := ""
		if x.Subject != "" {
			subject = fmt.Sprintf(" Its subject is now «%s».", x.Subject)
		}
		answer.Text = fmt.Sprintf("Chat %d is ticket %d.%s%s", inv.chat, k, subject, where)
	default:
		whose := ""
		ticket, d := cc.ticket(k)
		if d != nil && x.Department != "" {
			whose = " for " + departmentName(d, d.ID)
		}
		answer.Text = fmt.Sprintf("Chat %d is now ticket %d%s.%s", inv.chat, k, whose, where)
		if ticket == nil { // they answered for another library
			answer.Text = fmt.Sprintf("Chat %d is now ticket %d. The patron's own library answers it.", inv.chat, k)
		}
	}
	return answer
}

// needsAddress asks for the address in a ticket's form, where something else was typed or nothing.
func needsAddress(has string) string {
	if has != "" {
		return fmt.Sprintf("«%s» is not an e-mail address.", inline(has, 80))
	}
	return "your answer goes by e-mail, so please fill in the patron's address. If you leave the answer empty, the desk asks them for it."
}

// ticketAddress says how to get to a ticket from elsewhere.
func (cc *commandContext) ticketAddress(ticket uint64) string {
	if ticket == cc.in.Place.Ticket || cc.opts.TicketAddress == nil {
		return ""
	}
	return fmt.Sprintf(" You can answer it at %s.", cc.opts.TicketAddress(ticket))
}

// openTicketOf parses "[DEPARTMENT] [ADDRESS] [SUBJECT]". In a chat, a department's name without # counts only if no subject
// follows.
func (cc *commandContext) openTicketOf(inv invocation) (x *desk.OpenTicket, why string) {
	x = &desk.OpenTicket{Chat: inv.chat}
	rest := wording.OneLine(inv.rest)
	switch m := matchDepartment(rest, cc.snapshot().views); {
	case rest == "":
	case m.dept != nil && (strings.HasPrefix(rest, "#") || m.exact && (inv.chat == 0 || namesOnly(m.why))):
		x.Department, rest = m.dept.ID, m.why
	case strings.HasPrefix(rest, "#"):
		return nil, unclearDepartment(m) + "."
	}
	if first, more := token(rest); isAddress(first) {
		x.Email, rest = strings.Trim(first, "<>,;"), more
	}
	x.Subject = rest
	if inv.chat == 0 && (x.Department == "" || x.Subject == "") {
		word := cc.word("ticket", 0)
		return nil, fmt.Sprintf("please say what it is about. From chat 42: %s 42. Without a chat: %s DEPARTMENT ADDRESS SUBJECT.", word, word)
	}
	return x, ""
}

// namesOnly reports whether the text after a department's name without # shows that the name isn't the start of a subject:
// there is none, or an address.
func namesOnly(behind string) bool {
	first, _ := token(behind)
	return first == "" || isAddress(first)
}

// nameTicket accepts a patron's request for a ticket, and sets its subject.
func nameTicket(cc *commandContext, inv invocation) Answer {
	if subject := wording.OneLine(inv.rest); subject != "" {
		return cc.setTicket(inv, "subject", subject)
	}
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil && ticket.Chat != 0 {
		return cc.tell("This is ticket %d, from chat %d.", inv.ticket, ticket.Chat)
	}
	return cc.tell("This is ticket %d.", inv.ticket)
}

func (cc *commandContext) setTicket(inv invocation, field, value string) Answer {
	const not = "Nothing was set"
	switch field {
	case "subject":
		return cc.do(inv, &desk.SetTicketSubject{Ticket: inv.ticket, Subject: value}, not).says("Subject of ticket %d is now %s.", inv.ticket, value)
	case "state":
		return cc.setTicketState(inv, desk.TicketState(strings.ToLower(value)), not, "State of ticket %d is now %s.", inv.ticket, value)
	}
	return cc.tell("%s: a ticket's fields are name, email, subject and state.", not)
}

// claimTicket assigns a ticket to the sender. A bare number only opens it.
func claimTicket(cc *commandContext, inv invocation) Answer {
	if inv.bare {
		return cc.showTicket(inv)
	}
	answer := cc.do(inv, &desk.AssignTicket{Ticket: inv.ticket, To: cc.me()}, "Not taken")
	answer.Open = inv.ticket
	return answer.says("Ticket %d is yours.%s", inv.ticket, cc.ticketAddress(inv.ticket))
}

// showTicket shows a ticket at its own address. The sender has seen then what came in.
func (cc *commandContext) showTicket(inv invocation) Answer {
	ticket, _ := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.unreadable(inv)
	}
	if ticket.UnreadFor(cc.me()) > 0 {
		cc.propose(&desk.MarkTicketRead{Ticket: ticket.Number}, desk.Key{})
	}
	answer := Answer{Ticket: ticket.Number, Open: ticket.Number, Text: cc.snapshot().ticketLine(ticket)}
	if cc.opts.TicketAddress != nil {
		answer.Text += fmt.Sprintf(". You can answer it at %s.", cc.opts.TicketAddress(ticket.Number))
	}
	return answer
}

// assignFields offers every colleague who answers tickets, connected or not, and every department, but for strangers to the ticket's library.
func assignFields(s *formView) []Field {
	f := Field{Var: varTo, Label: "To", Type: ListSingle, Required: true}
	var b desk.Border
	if s.ticket != nil {
		b = s.borders[s.ticket.Department]
	}
	for _, p := range s.staff {
		if p.Role >= desk.RoleOperator && b.OfStaff(p) != desk.Stranger {
			f.Options = append(f.Options, Option{Label: s.person(p), Value: p.Account})
		}
	}
	f.Options = append(f.Options, mapped(b.Within(s.views), departmentOption)...)
	return []Field{f, {Var: varWhy, Label: "Why (becomes a note)", Type: TextSingle}}
}

func assignTicket(cc *commandContext, inv invocation) Answer {
	if inv.items == nil && inv.rest == "" {
		return cc.tell("Who should get ticket %d?", inv.ticket).next(
			cc.ask("Give it to a colleague or a department", "assign", inv.ticket, "NAME"), cc.step("Take it yourself", "assign", inv.ticket).with("me"))
	}
	s := cc.snapshot()
	var m recipient
	if first, more := token(inv.rest); len(inv.items) == 0 && plainWord(first) == "me" {
		m = recipient{staff: cc.sender(), why: more}
	} else {
		m = cc.recipient(s, inv)
	}
	x, whose := &desk.AssignTicket{Ticket: inv.ticket, Why: wording.OneLine(m.why)}, ""
	switch {
	case m.dept != nil:
		x.Department, whose = m.dept.ID, "with "+s.department(m.dept.ID)
	case m.staff != nil && m.staff.Account == cc.me():
		x.To, whose = cc.me(), "yours"
	case m.staff != nil:
		x.To, whose = m.staff.Account, s.public(m.staff.Account)+"'s"
	case len(m.many) > 0:
		return cc.askWho(s, "assign", inv.ticket, m)
	default:
		return cc.tell("Not assigned: no colleague or department is called %s.", typed(m.word))
	}
	return cc.do(inv, x, "Not assigned").says("Ticket %d is now %s.", inv.ticket, whose)
}
