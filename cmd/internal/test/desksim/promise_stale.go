// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"

	"refdesk/cluster/desk"
)

// noStaleReference checks that nothing new is routed to, assigned to or covered by someone who has left.
type noStaleReference struct {
	noHooks
	s      *simulation
	former map[string][]string // by account: its departments before each change
}

func newNoStaleReference(s *simulation) promise {
	return &noStaleReference{s: s, former: map[string][]string{}}
}

func (p *noStaleReference) after(o outcome) {
	for before, member := range written[desk.Staff](o) {
		p.former[member.Account] = append(p.former[member.Account], before.Departments...)
	}

	for before, t := range written[desk.Ticket](o) {
		if t.Assignee != before.Assignee && t.Parent == 0 && t.State != desk.TicketClosed {
			p.assertActive(t.Assignee, desk.RoleOperator, "ticket", t.Number)
		}
		if before.Number == 0 {
			p.checkRoute(o.Command, t)
		}
	}

	for before, chat := range written[desk.Chat](o) {
		known := append([]string{before.Owner, before.Offer.To}, before.Rung...)
		for _, account := range append([]string{chat.Owner, chat.Offer.To}, chat.Rung...) {
			if isOpenChat(chat) && !chat.Practice() && !slices.Contains(known, account) {
				p.assertActive(account, desk.RoleTrainee, "chat", chat.Number)
			}
		}
	}
}

func (p *noStaleReference) assertActive(account string, minRole desk.Role, kind string, id any) {
	if account == "" {
		return
	}

	p.s.reached["No stale reference"]++
	if member := p.s.storedStaff(account); member.Disabled || member.Role < minRole {
		p.s.fail("No stale reference", kind+" %v goes to %s, who has left", id, account)
	}
}

// checkRoute checks where a form or an email rule has sent a new ticket.
func (p *noStaleReference) checkRoute(command desk.Command, t *desk.Ticket) {
	switch x := command.(type) {
	case *desk.AskQuestion:
	case *desk.SubmitTicket:
		if x.Assignee != "" {
			return
		}
	case *desk.IngestMail:
		if len(t.FormerDepartments) == 0 && t.Assignee == "" { // no rule has acted
			return
		}
	default:
		return
	}

	d := p.s.storedDepartment(t.Department)
	if d.Archived {
		p.s.fail("No stale reference", "ticket %d goes to the archived department %s", t.Number, d.ID)
	}

	answers := func(id string) bool { return slices.Contains(d.AnsweringDepartments(), id) }
	if slices.ContainsFunc(p.former[t.Assignee], answers) && !slices.ContainsFunc(p.s.storedStaff(t.Assignee).Departments, answers) {
		p.s.fail("No stale reference", "ticket %d is routed to %s, who has left %s", t.Number, t.Assignee, d.ID)
	}
}

func (p *noStaleReference) check(at phase) {
	if at != queuesDrained {
		return
	}

	for _, id := range departments {
		if calendar, err := p.s.reader().Calendar(id); err == nil {
			for _, shift := range calendar.Shifts {
				p.assertActive(shift.Staff, desk.RoleTrainee, "a shift in", id)
			}
		}
	}
}
