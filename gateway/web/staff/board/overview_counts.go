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
	withParticipants map[uint64]desk.Object
}

func (m *missedChats) add(chat *desk.Chat, o desk.Object) {
	if m.all == nil {
		*m = missedChats{all: map[uint64]string{}, counts: map[string]int{}, withParticipants: map[uint64]desk.Object{}}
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
func (m *missedChats) count(who desk.Subject, departments map[string]*desk.Department) int {
	if !desk.Can(who, desk.ReadMissed, desk.Object{}) {
		return 0
	}

	sum := 0
	for id, n := range m.counts {
		if n > 0 && desk.CanRead(who, desk.Missed, desk.Object{Departments: answeringDepartments(departments[id])}) {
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

// unreadTickets holds the tickets with unread entries, by number.
type unreadTickets map[uint64]*desk.Ticket

// maxUnread limits how many unread tickets boards count.
const maxUnread = 2000

// addUnread records an unread ticket. It skips tickets of urgent chats, which have their own list.
func (v overviewReader) addUnread(t *desk.Ticket) {
	if t.Chat == 0 || session.OrNil(v.r.Urgent(t.Chat)) == nil {
		v.o.tickets[t.Number] = t
	}
}

// reloadTickets updates the unread state of the given tickets.
func (v overviewReader) reloadTickets(numbers map[uint64]bool) {
	for n := range numbers {
		delete(v.o.tickets, n)
		if t := session.OrNil(v.r.Ticket(n)); t != nil && t.Number == n && t.Unread > 0 && len(v.o.tickets) < maxUnread {
			v.addUnread(t)
		}
	}
}

// count returns the number of unread tickets that need who's attention.
func (u unreadTickets) count(who desk.Subject, departments map[string]*desk.Department) int {
	total := 0
	for _, t := range u {
		if t.AwaitsStaff(who, answeringDepartments(departments[t.Queue()])) {
			total++
		}
	}
	return total
}

// answeringDepartments is a nil-safe d.AnsweringDepartments.
func answeringDepartments(d *desk.Department) []string {
	if d == nil {
		return nil
	}
	return d.AnsweringDepartments()
}
