// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// TicketReadMarker records how many of a ticket's unread entries an account has seen.
type TicketReadMarker struct {
	Account string `departure:"history"`
	Unread  uint64 // Ticket.Unread at the time of reading
}

// UnreadFor returns the number of messages since the last staff reply that the account has not
// read.
func (t *Ticket) UnreadFor(account string) uint64 {
	for _, mark := range t.ReadMarks {
		if mark.Account == account {
			return t.Unread - min(mark.Unread, t.Unread)
		}
	}
	return t.Unread
}

// markRead marks the ticket as read for one account.
func (t *Ticket) markRead(account string) { t.markReadUpTo(account, t.Unread) }

// markReadUpTo marks the first count unread messages as read for one account.
func (t *Ticket) markReadUpTo(account string, count uint64) {
	t.ReadMarks = slices.DeleteFunc(slices.Clone(t.ReadMarks), func(mark TicketReadMarker) bool { return mark.Account == account })
	t.ReadMarks = append(t.ReadMarks, TicketReadMarker{account, count})
}

// markAnswered marks the ticket as read for all staff.
func (t *Ticket) markAnswered() {
	t.Unread = 0
	t.ReadMarks = nil
}

// AwaitsStaff reports whether a ticket is unread for a staff member, and either assigned to them or
// unassigned in a department that they answer for. departments lists the departments that answer
// the ticket.
func (t *Ticket) AwaitsStaff(who AccessSubject, departments []string) bool {
	object := AccessObject{Owner: t.Assignee, Departments: departments}
	if t.UnreadFor(who.ID) == 0 || t.Merged != 0 || !Can(who, ReadTicket, object) {
		return false
	}
	if t.Assignee != "" {
		return t.Assignee == who.ID
	}
	return overlap(departments, who.Departments)
}
