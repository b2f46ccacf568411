// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// ticketGroup is a section of !tickets. They are listed in this order.
type ticketGroup int

const (
	ticketsInDanger ticketGroup = iota
	ticketsToAnswer
	ticketsUnassigned
	ticketsWithColleagues
	ticketsPending
	ticketsClosed
)

var ticketGroupHeadings = map[ticketGroup]string{
	ticketsInDanger:       danger.Label,
	ticketsToAnswer:       "Yours to answer",
	ticketsUnassigned:     "Unassigned",
	ticketsWithColleagues: "With colleagues",
	ticketsPending:        wording.TicketStatuses[desk.TicketPending],
	ticketsClosed:         wording.TicketStatuses[desk.TicketClosed],
}

func (s *snapshot) ticketGroup(ticket *desk.Ticket) ticketGroup {
	switch {
	case s.danger[ticket.Number]:
		return ticketsInDanger
	case ticket.State == desk.TicketClosed:
		return ticketsClosed
	case ticket.State == desk.TicketPending && !ticket.AsksIfAnswered():
		return ticketsPending
	case ticket.Assignee == s.me:
		return ticketsToAnswer
	case ticket.Assignee == "":
		return ticketsUnassigned
	}
	return ticketsWithColleagues
}

// listTickets lists the sender's tickets and the unassigned ones, or all, or those of a department.
func listTickets(cc *commandContext, inv invocation) Response {
	s := cc.snapshot()
	filters, problem := s.ticketFilters(inv.args)
	if problem != "" {
		return cc.refusef(notDone, "%s. You can filter tickets by all, closed or a department name.", problem)
	}

	found := cc.listedTickets(s, filters...)
	if len(found) == 0 {
		return cc.answerf("No tickets.")
	}

	slices.SortStableFunc(found, func(a, b *desk.Ticket) int { return cmp.Compare(s.ticketGroup(a), s.ticketGroup(b)) })
	shown := found[:min(len(found), maxChats)]
	in, departments := cc.listDepartments(mapSlice(shown, func(t *desk.Ticket) string { return t.Department }))
	drafts := get(cc, draftMarks)

	l := &numberedList{kind: ticketList}
	for i, ticket := range shown {
		l.entries = append(l.entries, listEntry{
			label:    cc.ticketEntryLabel(s, ticket, departments[i], drafts[ticket.Number]),
			group:    ticketGroupHeadings[s.ticketGroup(ticket)],
			command:  "claim",
			target:   ticket.Number,
			openOnly: true,
		})
	}

	if len(shown) == len(found) {
		return cc.withList(l, cc.answerf("%s%s.", wording.Count(len(found), "ticket"), in))
	}
	return cc.withList(l, cc.answerf("The first %d tickets%s. The rest are on the Tickets page%s", maxChats, in, cc.pageLink("/tickets")))
}

// ticketFilters returns the filters for the arguments of !tickets, or what is wrong with them. Each group
// has filters of its own, so that a later group cannot use up the limit of an earlier one.
func (s *snapshot) ticketFilters(args string) (filters []desk.TicketFilter, problem string) {
	const limit = maxChats + 1
	scopes := []desk.TicketFilter{{Assignee: s.me}, {Unassigned: true}, {}}
	department := ""

	switch word := wording.NormalizeWord(args); {
	case word == "" || word == "mine":
		scopes = scopes[:2]
	case word == "all", word == "open" && matchDepartment(word, s.deptViews).dept == nil:
	case word == "closed":
		return []desk.TicketFilter{{State: desk.TicketClosed, Limit: limit}}, ""
	default:
		m := matchDepartment(args, s.deptViews)
		if m.dept == nil || m.rest != "" {
			return nil, departmentMatchProblem(m)
		}
		department = m.dept.ID
	}

	for _, scope := range scopes {
		scope.Department = department
		scope.Limit = limit

		unanswered := scope
		unanswered.Waiting = true
		unanswered.Checks = true

		pending := scope
		pending.Open = true
		pending.State = desk.TicketPending
		filters = append(filters, unanswered, pending)
	}
	return filters, ""
}

// ticketEntryLabel describes a ticket in !tickets. It omits what the heading of its group says, except on
// the staff pages, which show no headings.
func (cc *commandContext) ticketEntryLabel(s *snapshot, ticket *desk.Ticket, department, drafts string) string {
	group := s.ticketGroup(ticket)
	var marks []string
	if cc.onPages {
		marks = append(marks, s.dangerMark(ticket))
	}
	if cc.onPages || group == ticketsInDanger {
		marks = append(marks, stafftext.StatusText(ticket.List()))
	}
	if cc.onPages || group != ticketsUnassigned {
		marks = append(marks, s.assigneeMark(ticket))
	}

	marks = append(marks, drafts, s.ticketMarks(ticket))
	if waited := get(cc, func(r desk.Reader) string { return wording.AwaitedTime(r, ticket, cc.now) }); waited != "" {
		teams := get(cc, func(r desk.Reader) string { return wording.AwaitedTeams(r, ticket) })
		marks = append(marks, "waiting "+waited+" for "+wording.Inline(teams, 60))
	}
	if get(cc, func(r desk.Reader) bool { return r.FirstPossibleRepeat(ticket) != nil }) {
		marks = append(marks, strings.ToLower(wording.MayRepeatRedacted))
	}
	return stafftext.WithSubject(wording.JoinFields(stafftext.TicketPatronField(ticket), department), ticket, marks...)
}

// draftMarks returns, by ticket, the marks for the reader's drafts in it and in its forwards.
func draftMarks(r desk.Reader) map[uint64]string {
	marks := map[uint64]string{}
	for _, d := range r.Drafts(0) {
		ticket, err := r.Ticket(d.Ticket)
		mark := "draft"
		if err == nil && ticket.Parent != 0 {
			mark = fmt.Sprint("draft in forward ", ticket.Number)
			ticket, err = r.Ticket(ticket.Parent)
		}
		if err == nil {
			marks[ticket.Number] = wording.JoinFields(marks[ticket.Number], mark)
		}
	}
	return marks
}
