// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// MaxFormQuestions is how many questions for patrons a department can have.
const MaxFormQuestions = 10

// The values of [Error.Field] for an OptionRoute that cannot be followed.
const (
	FieldRouteOption     = "route_option"
	FieldRouteDepartment = "route_department"
	FieldRouteAssignee   = "route_assignee"
	FieldRouteTag        = "route_tag"
)

// OptionRoute says what choosing an option of a form question does to the new ticket. Empty fields
// change nothing.
type OptionRoute struct {
	Option     string
	Department string `departure:"skip"` // in the same library
	Assignee   string `departure:"skip"` // account
	Tag        string
}

// IsEmpty reports whether the route changes nothing.
func (r OptionRoute) IsEmpty() bool { return r == OptionRoute{Option: r.Option} }

// Route returns the route of an option, which is empty if it has none.
func (f CustomField) Route(option string) OptionRoute {
	for _, r := range f.Routes {
		if r.Option == option {
			return r
		}
	}
	return OptionRoute{Option: option}
}

// checkRoutes validates the new and changed routes of d. A stored route may have gone stale, which
// must not block other edits; combineRoutes skips its unusable parts.
func (s *state) checkRoutes(d *Department) error {
	stored := get[Department](s, d.key())
	for _, q := range d.Questions {
		old := stored.CustomField(q.Name)
		for _, r := range q.Routes {
			if !slices.Contains(q.Choices, r.Option) || len(q.Routes) > len(q.Choices) {
				return refuseField(Invalid, FieldRouteOption)
			}
			if old != nil && slices.Contains(old.Routes, r) {
				continue
			}
			if err := s.checkRoute(d.ID, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkRoute returns an error unless a department's tickets can follow all of r.
func (s *state) checkRoute(from string, r OptionRoute) error {
	switch {
	case r.Department != "" && !s.canRouteTo(from, r.Department):
		return refuseField(Invalid, FieldRouteDepartment)
	case r.Assignee != "" && !s.canRouteToStaff(cmp.Or(r.Department, from), r.Assignee):
		return refuseField(Invalid, FieldRouteAssignee)
	case r.Tag != "" && !s.canRouteWithTag(cmp.Or(r.Department, from), r.Tag):
		return refuseField(Invalid, FieldRouteTag)
	}
	return nil
}

// CanRouteTo reports whether one department can route tickets to another.
func (r Reader) CanRouteTo(from, to string) bool {
	return to != "" && r.CanFollowRoute(from, OptionRoute{Department: to})
}

// CanFollowRoute reports whether a department's tickets can follow all of a route today.
func (r Reader) CanFollowRoute(from string, route OptionRoute) bool {
	s := &state{tx: &dryRunTx{ReadTx: r.src}, meta: loadMeta(r.src)}
	return s.checkRoute(from, route) == nil
}

func (s *state) canRouteTo(from, to string) bool {
	d := get[Department](s, departmentKey(to))
	return d != nil && !d.Archived && !s.inDifferentLibraries(from, to)
}

func (s *state) canRouteToStaff(department, account string) bool {
	if s.hasLeft(account, department) {
		return false
	}
	return s.mayKeepTicket(account, &Ticket{Department: department}) && s.checkAssignee(account, department) == nil
}

func (s *state) canRouteWithTag(department, tag string) bool {
	return get[Department](s, departmentKey(department)).allowsTag(tag)
}

// routeOf combines the routes of the options that a patron chose on d's form.
func (s *state) routeOf(d *Department, answers []FieldValue) (department, assignee string, tags []string) {
	var routes []OptionRoute
	for _, q := range d.Questions {
		routes = append(routes, q.Route(d.FieldValue(answers, q.Name)))
	}
	return s.combineRoutes(d.ID, routes...)
}

// combineRoutes returns what routes do to a department's new ticket, without their unusable parts. The
// first that sets a department or an assignee decides it, and tags add up.
func (s *state) combineRoutes(from string, routes ...OptionRoute) (department, assignee string, tags []string) {
	for _, r := range routes {
		if department == "" && s.canRouteTo(from, r.Department) {
			department = r.Department
		}
	}
	department = cmp.Or(department, from)

	for _, r := range routes {
		// An assignee who was chosen for another department is not meant to read this one's tickets.
		sameDepartment := r.Department == "" || r.Department == department
		if assignee == "" && sameDepartment && s.canRouteToStaff(department, r.Assignee) {
			assignee = r.Assignee
		}
		if s.canRouteWithTag(department, r.Tag) && !slices.Contains(tags, r.Tag) {
			tags = append(tags, r.Tag)
		}
	}

	tags = get[Department](s, departmentKey(department)).CurrentTags(tags)
	return department, assignee, firstN(s.distinctTags(department, tags), MaxTags)
}
