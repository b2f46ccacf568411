// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// DepartureImpact describes what the departure of an account or a department affects. The lists hold the
// names of departments, except for Stranded.
type DepartureImpact struct {
	Tickets   int      // unfinished tickets that become unassigned
	Unstaffed []string // left with no one to answer their tickets
	Rotas     []string // with shifts that are skipped
	Routes    []string // with form routes that are skipped
	Rules     []string // with email rules that are skipped in part
	Fallbacks []string // that lose a fallback for their chats
	Stranded  []string // names of staff who have no other active department
}

// StaffDeparture describes the effects of replacing a staff member's stored record with next.
func (r Reader) StaffDeparture(next *Staff) (x DepartureImpact) {
	p := load[Staff](r.src, staffKey(next.Account))
	if !r.require(ReadDirectory) || !p.enabled() {
		return x
	}

	losesTickets := p.worksAs(RoleOperator) && !next.worksAs(RoleOperator)
	if losesTickets {
		for _, list := range unfinishedLists() {
			x.Tickets += len(scan[Ticket](r.src, Range{Index: byAssignee, Prefix: string(staffKey(p.Account).word(string(list)))}))
		}
	}

	leavesQueue := func(id string) bool {
		answering := loadOr(r.src, &Department{ID: id}).AnsweringDepartments()
		return losesTickets || (overlap(answering, p.Departments) && !overlap(answering, next.Departments))
	}

	for _, d := range activeDepartments(r.src) {
		if leavesQueue(d.ID) && r.AcceptsQuestions(d.ID) && slices.Equal(queueStaff(r.src, d), []string{p.Account}) {
			x.Unstaffed = append(x.Unstaffed, d.Name)
		}

		leavesRota := p.worksIn(d.ID, RoleTrainee) && !next.worksIn(d.ID, RoleTrainee)
		isOwn := func(shift Shift) bool { return shift.Staff == p.Account }
		if leavesRota && slices.ContainsFunc(loadOr(r.src, &Rota{Department: d.ID}).Shifts, isOwn) {
			x.Rotas = append(x.Rotas, d.Name)
		}

		isStale := func(route OptionRoute) bool {
			return route.Assignee == p.Account && leavesQueue(cmp.Or(route.Department, d.ID))
		}
		x.addStaleRoutes(d, isStale)

		if p.worksAs(RoleTrainee) && !next.worksAs(RoleTrainee) && slices.Contains(d.Fallbacks, p.Account) {
			x.Fallbacks = append(x.Fallbacks, d.Name)
		}
	}
	return x
}

// DepartmentDeparture describes the effects of a department that has been archived.
func (r Reader) DepartmentDeparture(archived *Department) (x DepartureImpact) {
	if !r.require(ReadDirectory) {
		return x
	}

	id := archived.ID
	if rotaPaused(r.src, id) && len(loadOr(r.src, &Rota{Department: id}).Shifts) > 0 {
		x.Rotas = []string{archived.Name}
	}

	var answering []string
	for _, d := range activeDepartments(r.src) {
		answering = append(answering, d.AnsweringDepartments()...)
		x.addStaleRoutes(d, func(route OptionRoute) bool { return route.Department == id })
		if slices.Contains(fallbacksOf(r.src, d), "#"+id) {
			x.Fallbacks = append(x.Fallbacks, d.Name)
		}
	}

	for _, p := range membersOf(r.src, id) {
		if p.worksAs(RoleTrainee) && !overlap(p.Departments, answering) {
			x.Stranded = append(x.Stranded, p.Name)
		}
	}
	return x
}

func activeDepartments(src ReadTx) []*Department {
	return slices.DeleteFunc(scan[Department](src, Range{}), func(d *Department) bool { return d.Archived })
}

// addStaleRoutes lists d if any of its form routes or email rules is stale.
func (x *DepartureImpact) addStaleRoutes(d *Department, isStale func(OptionRoute) bool) {
	if slices.ContainsFunc(d.Questions, func(q CustomField) bool { return slices.ContainsFunc(q.Routes, isStale) }) {
		x.Routes = append(x.Routes, d.Name)
	}
	if slices.ContainsFunc(d.EmailRules, func(r EmailRule) bool { return isStale(r.Route()) }) {
		x.Rules = append(x.Rules, d.Name)
	}
}
