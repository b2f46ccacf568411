// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// unreadEntry returns the key of a ticket in the index of those that have something unread: by assignee, then by department.
func (t *Ticket) unreadEntry() key {
	return key("").word(t.Assignee).word(t.Queue()).num(t.Number)
}

// ReadMark records how many of a ticket's unread entries somebody has seen.
type ReadMark struct {
	Account string
	Unread  uint64 // what Ticket.Unread was then
}

// UnreadFor counts what came in since staff answered and since this account read the ticket.
func (t *Ticket) UnreadFor(account string) uint64 {
	for _, l := range t.ReadMarks {
		if l.Account == account {
			return t.Unread - min(l.Unread, t.Unread)
		}
	}
	return t.Unread
}

// markRead records that somebody has seen what came in.
func (t *Ticket) markRead(account string) {
	t.ReadMarks = slices.DeleteFunc(slices.Clone(t.ReadMarks), func(l ReadMark) bool { return l.Account == account })
	t.ReadMarks = append(t.ReadMarks, ReadMark{account, t.Unread})
}

// markAnswered marks a ticket as read for everybody, because staff have answered.
func (t *Ticket) markAnswered() { t.Unread, t.ReadMarks = 0, nil }

// AwaitsStaff reports whether a ticket has something unread for a member of staff: it is theirs, or nobody's in a department that they
// answer for. Departments are those whose staff answer the ticket's.
func (t *Ticket) AwaitsStaff(who Subject, departments []string) bool {
	if t.UnreadFor(who.ID) == 0 || t.Merged != 0 || !Can(who, ReadTicket, Object{Owner: t.Assignee, Departments: departments}) {
		return false
	}
	if t.Assignee != "" {
		return t.Assignee == who.ID
	}
	return overlap(departments, who.Departments)
}

// UnreadTickets lists the tickets with something unread for the actor (see AwaitsStaff), at most limit; for a node, those of the whole
// desk.
func (r Reader) UnreadTickets(limit int) []*Ticket {
	if r.who.Kind != StaffKind {
		return scanFor[Ticket](r, ReadAll, Range{Index: byUnread, Limit: limit})
	}
	out := r.awaiting(key("").word(r.who.ID), limit)
	if len(r.who.Departments) == 0 {
		return out
	}
	for _, d := range scan[Department](r.src, Range{}) {
		if len(out) < limit && overlap(d.AnsweringDepartments(), r.who.Departments) {
			out = append(out, r.awaiting(key("").word("").word(d.ID), limit-len(out))...)
		}
	}
	return out
}

// awaiting reads a range of the unread tickets, without those that the actor has read.
func (r Reader) awaiting(prefix key, limit int) (out []*Ticket) {
	for t := range each[Ticket](r.src, Range{Index: byUnread, Prefix: string(prefix)}) {
		if len(out) >= limit {
			break
		}
		if t.UnreadFor(r.who.ID) > 0 && r.handles(t) {
			out = append(out, t)
		}
	}
	return out
}
