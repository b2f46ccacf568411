// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// queueStaff returns the accounts that attend to a department's tickets: operators in the departments
// that answer for it, and admins who have subscribed to its queue.
func queueStaff(src ReadTx, d *Department) (accounts []string) {
	for _, id := range d.AnsweringDepartments() {
		for _, p := range membersOf(src, id) {
			if p.worksAs(RoleOperator) {
				accounts = append(accounts, p.Account)
			}
		}
	}

	for _, to := range queueRecipients(src, d.ID) {
		if load[Staff](src, staffKey(to.Account)).worksAs(RoleAdmin) {
			accounts = append(accounts, to.Account)
		}
	}
	return unique(accounts)
}

// HasQueueStaff reports whether anyone attends to a department's tickets. If not, patrons must not be
// given a reply time.
func (r Reader) HasQueueStaff(d *Department) bool { return len(queueStaff(r.src, d)) > 0 }

// UnstaffedQueue is a department whose questions only admins can see.
type UnstaffedQueue struct {
	Department string
	Name       string
	Waiting    int // unassigned tickets that wait for staff, and missed chats
}

// UnstaffedQueues lists the departments without staff that have waiting questions, or that still take
// questions although their staff have left. A new, unused department is not listed. The result is empty
// unless the actor is an admin or a node.
func (r Reader) UnstaffedQueues() (out []UnstaffedQueue) {
	if r.authorize(ManageDesk, AccessObject{}) != nil {
		return nil
	}

	hadStaff := func(id string) bool {
		return slices.ContainsFunc(membersOf(r.src, id), func(p *Staff) bool { return p.Disabled }) ||
			scanFirst[formerMember](r.src, Range{Prefix: string(departmentKey(id))}) != nil
	}

	for _, d := range scan[Department](r.src, Range{}) {
		if r.HasQueueStaff(d) {
			continue
		}

		abandoned := !d.Archived && r.AcceptsQuestions(d.ID) && slices.ContainsFunc(d.AnsweringDepartments(), hadStaff)
		if waiting := countUnowned(r.src, d.ID); waiting > 0 || abandoned {
			out = append(out, UnstaffedQueue{Department: d.ID, Name: d.Name, Waiting: waiting})
		}
	}
	return out
}

// countUnowned counts a department's missed chats, and its unassigned tickets that wait for staff.
func countUnowned(src ReadTx, department string) int {
	n := len(scan[Chat](src, chatsIn(Missed, department)))
	for _, list := range []TicketState{TicketNew, TicketOpen} {
		prefix := key("").word(string(list)).word(department)
		for _, t := range scan[Ticket](src, Range{Index: byTurn, Prefix: string(prefix)}) {
			if t.Assignee == "" {
				n++
			}
		}
	}
	return n
}
