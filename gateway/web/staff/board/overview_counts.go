// SPDX-License-Identifier: Apache-2.0

package board

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// missedChats counts missed chats by department. Chats with staff participants are checked
// individually, because participants from other departments may read them too.
type missedChats struct {
	all              map[uint64]string // department by chat number
	counts           map[string]int    // chats without participants, by department
	withParticipants map[uint64]desk.AccessObject
}

func (m *missedChats) add(chat *desk.Chat, o desk.AccessObject) {
	if m.all == nil {
		*m = missedChats{all: map[uint64]string{}, counts: map[string]int{}, withParticipants: map[uint64]desk.AccessObject{}}
	}

	m.all[chat.Number] = chat.Department
	if o.Owner != "" || len(o.Joined) > 0 || o.To != "" || o.Urgent {
		m.withParticipants[chat.Number] = o
	} else {
		m.counts[chat.Department]++
	}
}

func (m *missedChats) remove(chat uint64) {
	id, ok := m.all[chat]
	if !ok {
		return
	}

	delete(m.all, chat)
	if _, ok := m.withParticipants[chat]; ok {
		delete(m.withParticipants, chat)
	} else {
		m.counts[id]--
	}
}

// count returns the number of missed chats visible to who, or 0 without the ReadMissed permission.
func (m *missedChats) count(who desk.AccessSubject, departments map[string]*desk.Department) int {
	if !desk.Can(who, desk.ReadMissed, desk.AccessObject{}) {
		return 0
	}

	sum := 0
	for id, n := range m.counts {
		if n > 0 && desk.CanRead(who, desk.Missed, desk.AccessObject{Departments: answeringDepartments(departments[id])}) {
			sum += n
		}
	}

	for chat, o := range m.withParticipants {
		o.Departments = answeringDepartments(departments[m.all[chat]])
		if desk.CanRead(who, desk.Missed, o) {
			sum++
		}
	}
	return sum
}

// maxWaitingTickets limits how many waiting tickets boards count.
const maxWaitingTickets = 10_000

// waitingTickets counts the tickets that wait for staff. They are grouped by who may read them, so
// a user's count takes one permission check per group.
type waitingTickets struct {
	byNumber map[uint64]*ticketGroup
	groups   map[ticketAccess]*ticketGroup
}

// ticketAccess holds the properties of a ticket that determine who may read it.
type ticketAccess struct {
	department, partner, assignee string
	urgent                        bool
}

type ticketGroup struct {
	size     int
	missed   map[uint64]bool // the tickets that are also listed as missed chats
	contacts []string        // safeguarding contacts, if the tickets are urgent
}

// load reads all waiting tickets.
func (w *waitingTickets) load(r desk.Reader) {
	*w = waitingTickets{byNumber: map[uint64]*ticketGroup{}, groups: map[ticketAccess]*ticketGroup{}}

	filter := desk.TicketFilter{Waiting: true, Checks: true}
	for len(w.byNumber) < maxWaitingTickets {
		batch := r.Tickets(filter)
		if len(batch) == 0 {
			return
		}

		for _, t := range batch {
			w.add(r, t)
		}
		filter.Before = batch[len(batch)-1]
	}
}

// reload rereads the given tickets. A change to a merged ticket also affects its merge target.
func (w *waitingTickets) reload(r desk.Reader, numbers map[uint64]bool) {
	for n := range numbers {
		w.remove(n)
		if t := session.OrNil(r.Ticket(n)); t != nil {
			w.remove(t.Number)
			w.add(r, t)
		}
	}
}

// add counts t if it is waiting.
func (w *waitingTickets) add(r desk.Reader, t *desk.Ticket) {
	waiting := t.List() == desk.TicketNew || t.List() == desk.TicketOpen || t.AsksIfAnswered()
	if !waiting || t.Parent != 0 || len(w.byNumber) >= maxWaitingTickets {
		return
	}

	access := ticketAccess{department: t.Department, assignee: t.Assignee}
	if t.With != "" && r.TenantScope(t.Department).Of(t.With) != desk.OtherLibrary {
		access.partner = t.With
	}
	if t.Chat != 0 && session.OrNil(r.Urgent(t.Chat)) != nil {
		access.urgent = true
		access.assignee = ""
	}

	group := w.groups[access]
	if group == nil {
		group = &ticketGroup{missed: map[uint64]bool{}}
		if access.urgent {
			group.contacts = r.ContactsFor(t.Department)
		}
		w.groups[access] = group
	}

	group.size++
	if t.UnansweredMissedChat() {
		group.missed[t.Number] = true
	}
	w.byNumber[t.Number] = group
}

func (w *waitingTickets) remove(number uint64) {
	if group := w.byNumber[number]; group != nil {
		group.size--
		delete(group.missed, number)
		delete(w.byNumber, number)
	}
}

// count returns the number of waiting tickets that who may read, and how many continue missed chats.
func (w *waitingTickets) count(who desk.AccessSubject, departments map[string]*desk.Department) (total, missed int) {
	for access, group := range w.groups {
		o := desk.AccessObject{
			Owner:       access.assignee,
			Departments: answeringDepartments(departments[access.department]),
			Urgent:      access.urgent,
			Contacts:    group.contacts,
		}
		if access.partner != "" {
			o.Departments = append([]string{access.partner}, o.Departments...)
		}

		if desk.Can(who, desk.ReadTicket, o) {
			total += group.size
			missed += len(group.missed)
		}
	}
	return total, missed
}

// answeringDepartments is a nil-safe d.AnsweringDepartments.
func answeringDepartments(d *desk.Department) []string {
	if d == nil {
		return nil
	}
	return d.AnsweringDepartments()
}
