// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// parseQueueSettings reads a department's queue and form settings.
func parseQueueSettings(r *http.Request, d *desk.Department) {
	d.TicketsOnly = r.PostFormValue(desk.FieldTicketsOnly) != ""
	d.EmailOptional = r.PostFormValue("email_optional") != ""
	d.TeamEmail = form.Field(r, desk.FieldTeamEmail)
	d.FormTitle = form.Field(r, desk.FieldFormTitle)
	d.FormPrompt = form.Field(r, desk.FieldFormPrompt)
	d.NoForm = r.PostFormValue("form") == ""
	d.NoUnverifiedAck = r.PostFormValue("acknowledge_unverified") == ""
}

// routeTargets are the departments and staff to which a department can route tickets.
type routeTargets struct{ Departments, Staff []form.Choice }

// readRouteTargets returns the departments and staff that d's questions and email rules can route tickets to.
func (p *Pages) readRouteTargets(rd desk.Reader, d *desk.Department) *routeTargets {
	var departments, staff []string // in use, and so listed even if they can no longer be chosen
	for _, q := range d.Questions {
		for _, route := range q.Routes {
			departments = append(departments, route.Department)
			staff = append(staff, route.Assignee)
		}
	}
	for _, rule := range d.EmailRules {
		departments = append(departments, rule.Department)
		staff = append(staff, rule.Assignee)
	}

	scope := rd.TenantScope(d.ID)
	inLibrary := func(member *desk.Staff) bool { return scope.OfStaff(member) == desk.OwnLibrary }
	people := session.ReadColleagues(rd, d.ID, desk.RoleOperator, staff...).Only(inLibrary)

	targets := &routeTargets{Staff: p.WithOutOfOffice(rd, people).Choices()}
	for _, other := range rd.DepartmentNames() {
		if rd.CanRouteTo(d.ID, other.ID) || slices.Contains(departments, other.ID) {
			targets.Departments = append(targets.Departments, form.NewChoice(other.ID, other.Name, false))
		}
	}
	return targets
}

// parseRoute reads the route of the option that is stored as was. ok is false if the form has none.
func parseRoute(r *http.Request, was string) (route desk.OptionRoute, ok bool) {
	return desk.OptionRoute{
		Option:     was,
		Department: form.Field(r, "department."+was),
		Assignee:   form.Field(r, "assignee."+was),
		Tag:        form.Field(r, "tag."+was),
	}, r.PostForm.Has("tag." + was)
}
