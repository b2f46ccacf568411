// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// An account departs when it is disabled, demoted or removed from a department. A department departs
// when it is archived or its library is removed. All of these can be reversed, so settings that name
// the subject are kept, and skipped while it is away. Only work in progress is taken from it.
//
// Every stored field that names an account or a department declares its rule in a struct tag.
// TestReferencesHaveDepartureRules in the simulation fails for a field without one.
//
//	departure:"history"   records what happened, and directs no new work
//	departure:"own"       identifies the subject's own record, which is unused while it is away
//	departure:"skip"      is kept, and whatever uses it checks who can work today
//	departure:"release"   is cleared in unfinished work, which returns to its queue or owner
//	departure:"redirect"  leads to the department's successor; see intakeDepartment
//	departure:"warn"      is kept, and admins are warned if work is stranded; see UnstaffedQueues

// formerMember records that an account was removed from a department. It tells a person who has left
// from an outside specialist, whom a form route may name on purpose.
type formerMember struct {
	Department string `departure:"history"`
	Account    string `departure:"history"`
}

func (m *formerMember) table() Table { return "former-member" }
func (m *formerMember) key() key     { return departmentKey(m.Department).word(m.Account) }

// worksIn reports whether p is an enabled member of a department, with at least minRole.
func (p *Staff) worksIn(department string, minRole Role) bool {
	return p.worksAs(minRole) && slices.Contains(p.Departments, department)
}

// membershipsChanged records the departments that p has left or rejoined, and takes back the tickets
// of libraries for which they may no longer work. old is nil for a new account.
func (s *state) membershipsChanged(p, old *Staff) {
	if old == nil {
		return
	}
	if p.Role == old.Role && slices.Equal(p.Departments, old.Departments) {
		return
	}

	for _, id := range slices.Concat(old.Departments, p.Departments) {
		putOrRemove(s, &formerMember{Department: id, Account: p.Account}, !slices.Contains(p.Departments, id))
	}
	s.unassignDeparted(byAssignee, staffKey(p.Account))
}

// hasLeft reports whether an account used to answer a department's questions, and no longer does.
func (s *state) hasLeft(account, department string) bool {
	answering := s.answeringDepartments(department)
	if overlap(answering, loadOr(s.tx, &Staff{Account: account}).Departments) {
		return false
	}

	return slices.ContainsFunc(answering, func(id string) bool {
		m := formerMember{Department: id, Account: account}
		return get[formerMember](s, m.key()) != nil
	})
}

// assigneeDeparted reports whether a ticket's assignee could not be given it today.
func (s *state) assigneeDeparted(t *Ticket) bool {
	return s.checkAssignee(t.Assignee, t.Department) != nil || s.lockedOut(t.Assignee, t)
}

// unfinishedLists returns the lists of the tickets that are not closed.
func unfinishedLists() []TicketState {
	return []TicketState{TicketNew, TicketOpen, TicketPending, ListSnoozed}
}

// unassignDeparted unassigns unfinished tickets whose assignee has departed. It searches an index in
// which the ticket's list follows prefix.
func (s *state) unassignDeparted(index Index, prefix key) {
	for _, list := range unfinishedLists() {
		for _, t := range find[Ticket](s, Range{Index: index, Prefix: string(prefix.word(string(list)))}) {
			if s.assigneeDeparted(t) {
				s.assign(t, "", "")
			}
		}
	}
}

// inRemovedLibrary reports whether a department's library was removed without a successor.
func inRemovedLibrary(src ReadTx, department string) bool {
	l := libraryOf(src, department)
	return l != nil && l.RemovedAt != 0
}

// takesQuestions reports whether forms and the API accept questions for a department or its
// successor. Email and texts are always filed, because their senders would not see a refusal.
func takesQuestions(src ReadTx, department string) bool {
	return !inRemovedLibrary(src, department) && !isArchived(src, intakeDepartment(src, department))
}

// AcceptsQuestions reports whether forms accept questions for a department or its successor.
func (r Reader) AcceptsQuestions(department string) bool {
	return takesQuestions(r.src, department)
}

// rotaPaused reports whether a department is archived, and answers for no active one.
func rotaPaused(src ReadTx, department string) bool {
	if !isArchived(src, department) {
		return false
	}

	return !anyMention(src, department, func(d *Department) bool {
		return !d.Archived && slices.Contains(d.AnsweredBy, department)
	})
}

// dutyCalendar returns the calendar that puts a department's members on duty, or nil if it has none
// yet. It is empty while the rota is paused.
func dutyCalendar(src ReadTx, department string) *Calendar {
	if rotaPaused(src, department) {
		return &Calendar{Department: department}
	}
	return load[Calendar](src, departmentKey(department))
}

// ShiftSkipFunc returns a function that reports whether an account's shifts in a department are
// skipped, because its chats would not ring for them.
func (r Reader) ShiftSkipFunc(department string) func(account string) bool {
	working := map[string]bool{"": true} // a shift without an account is for all members
	if r.require(ReadDirectory) && !rotaPaused(r.src, department) {
		for _, p := range membersOf(r.src, department) {
			working[p.Account] = p.worksAs(RoleTrainee)
		}
	}
	return func(account string) bool { return !working[account] }
}

// withoutSkippedShifts returns a copy of c that has only the shifts that someone will work.
func (r Reader) withoutSkippedShifts(c Calendar) Calendar {
	if len(c.Shifts) == 0 {
		return c
	}

	skips := r.ShiftSkipFunc(c.Department)
	c.Shifts = slices.DeleteFunc(slices.Clone(c.Shifts), func(x ShiftInterval) bool { return skips(x.Staff) })
	if len(c.Shifts) == 0 {
		c.Shifts = []ShiftInterval{{}} // without any shift, all members would be on duty
	}
	return c
}
