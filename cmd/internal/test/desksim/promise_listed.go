// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
)

// listed checks that every debt is on a list of an active person, or is snoozed until a date. If no such
// person exists, admins must be warned.
type listed struct {
	noHooks
	s     *simulation
	found map[*desk.Ticket]bool // the versions of tickets that are known to be listed
}

func newListed(s *simulation) promise { return &listed{s: s, found: map[*desk.Ticket]bool{}} }

func (p *listed) after(o outcome) {
	for _, c := range o.changes {
		switch cmp.Or(c.after, c.before).(type) {
		case *desk.Staff, *desk.Department, *desk.Library, *desk.UrgentChat: // these decide who has access
			clear(p.found)
		}
	}
}

func (p *listed) check(at phase) {
	s := p.s
	if at != stepDone {
		clear(p.found)
	}

	unseen := p.unseen(s.model.owed())
	for _, d := range unseen {
		t := s.model.threadOf(d)
		if !p.adminsWarned(d) {
			s.fail("Listed", "the "+string(d.kind)+" %v is on no list: ticket %d is %q in %q, assigned to %q",
				d.at, t.Number, t.List(), t.Department, t.Assignee)
		}
	}
}

// unseen returns the debts that are on no one's list.
func (p *listed) unseen(debts []*debt) []*debt {
	s := p.s
	s.reached["Listed"] += len(debts)

	// These have a deadline, and are checked again when it has passed.
	debts = slices.DeleteFunc(debts, func(d *debt) bool {
		t := s.model.threadOf(d)
		ringing := s.storedChat(d.at.Ticket).State == desk.Waiting
		snoozed := t.SnoozedUntil > s.now && !d.endsSnooze
		return ringing || snoozed || (d.deferred && t.State == desk.TicketPending)
	})

	for _, person := range matching(s, func(p *desk.Staff) bool { return !p.Disabled }) {
		lists := staffLists{s: s, person: person}
		debts = slices.DeleteFunc(debts, func(d *debt) bool {
			t := s.model.threadOf(d)
			if !p.found[t] && lists.hasTicket(t) {
				p.found[t] = true
			}
			return p.found[t] || (d.kind == chatQuestion && lists.hasChat(s.storedChat(d.at.Ticket)))
		})
	}
	return debts
}

// adminsWarned reports whether admins are told that a debt's department has no staff.
func (p *listed) adminsWarned(d *debt) bool {
	warned := func(department string) bool {
		return slices.ContainsFunc(p.s.reader().UnstaffedQueues(), func(q desk.UnstaffedQueue) bool {
			return q.Department == department
		})
	}

	t := p.s.model.threadOf(d)
	if p.s.model.isWaiting(d) && t.Assignee == "" && warned(t.Department) {
		return true
	}

	// An urgent chat falls back to the admins. The CLI warns when it disables the last of them.
	admins := matching(p.s, func(a *desk.Staff) bool { return a.Role == desk.RoleAdmin && !a.Disabled })
	if p.s.isUrgent(d.at.Ticket) && len(admins) == 0 {
		return true
	}

	chat := p.s.storedChat(d.at.Ticket)
	return chat.List() == desk.Missed && warned(chat.Department)
}

// staffLists reads the lists that one person attends to. Admins can open every list, but attend only to
// their own work, their departments' and urgent chats.
type staffLists struct {
	s      *simulation
	person *desk.Staff
}

func (l *staffLists) reader() desk.Reader {
	return l.s.state.Reader(desk.StaffActor(l.person.Account, ""))
}

func (l *staffLists) attends(department string, chat uint64) bool {
	if l.person.Role < desk.RoleAdmin || l.s.isUrgent(chat) {
		return true
	}

	for _, queue := range l.reader().QueueChoices(l.person.Account) {
		if queue.ID == department && queue.Subscribed {
			return true
		}
	}
	return slices.ContainsFunc(l.s.storedDepartment(department).AnsweringDepartments(), func(id string) bool {
		return slices.Contains(l.person.Departments, id)
	})
}

// hasTicket reports whether a ticket is in Mine or Unassigned.
func (l *staffLists) hasTicket(t *desk.Ticket) bool {
	unassigned := t.Assignee == "" || l.s.isUrgent(t.Chat) // its assignee may have lost access
	if t.Number == 0 || (t.Assignee != l.person.Account && (!unassigned || !l.attends(t.Department, t.Chat))) {
		return false
	}

	rows := l.reader().Tickets(desk.TicketFilter{Waiting: true, Department: t.Department, Assignee: t.Assignee})
	return slices.ContainsFunc(rows, func(row *desk.Ticket) bool { return row.Number == t.Number })
}

func (l *staffLists) hasChat(chat *desk.Chat) bool {
	var rows []*desk.Chat
	switch me := l.person.Account; {
	case l.s.isUrgent(chat.Number):
		return slices.ContainsFunc(l.reader().UrgentChats(), func(u *desk.UrgentChat) bool { return u.Chat == chat.Number })
	case chat.List() == desk.Missed && l.attends(chat.Department, 0):
		rows = l.reader().Chats(desk.ChatFilter{State: desk.Missed})
	case chat.Owner == me:
		rows = append(l.reader().Chats(desk.ChatFilter{Owner: me}), l.reader().ChatsToWrapUp(me)...)
	}
	return slices.ContainsFunc(rows, func(row *desk.Chat) bool { return row.Number == chat.Number })
}

func (s *simulation) isUrgent(chat uint64) bool {
	return lookUp(s, func(u *desk.UrgentChat) bool { return u.Chat == chat }).Chat != 0
}
