// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

// changeStaff returns the command that edits an existing account.
func (s *simulation) changeStaff(account string, edit func(*desk.Staff)) desk.Command {
	member := *s.storedStaff(account)
	edit(&member)
	return &desk.SetStaff{Staff: member}
}

// departureGenerators make people and departments leave and return while they have work.
func (s *simulation) departureGenerators() []generator {
	operator := func() string { return oneOf(s, "ana", "ben", "dora", "lena") }

	return []generator{
		{2, byAdmin, func() desk.Command { return &desk.DisableStaff{Account: operator()} }},
		{3, byAdmin, func() desk.Command {
			away := pick(s, func(p *desk.Staff) bool { return p.Disabled })
			return s.changeStaff(away.Account, func(p *desk.Staff) { p.Disabled = false })
		}},
		{2, byAdmin, func() desk.Command {
			return s.changeStaff(operator(), func(p *desk.Staff) { p.Departments = []string{s.department()} })
		}},
		{1, byAdmin, func() desk.Command { return s.changeStaff(operator(), func(p *desk.Staff) { p.Role = s.role() }) }},
		{3, byAdmin, func() desk.Command {
			return &desk.ArchiveDepartment{ID: oneOf(s, departments...), Archived: s.chance(80)}
		}},
		{2, byLead, func() desk.Command {
			route := desk.OptionRoute{
				Option:     "one",
				Department: maybe(s, s.department()),
				Assignee:   oneOf(s, "", operator(), operator()),
				Tag:        rarely(s, "renewals"),
			}
			field := desk.CustomField{Name: "year", Choices: []string{"one", "two"}, Routes: []desk.OptionRoute{route}}
			return &desk.SetCustomField{Department: s.department(), Field: field, PreChat: true}
		}},
		{2, byAdmin, func() desk.Command {
			routedTo := func(d *desk.Department) string {
				if field := d.CustomField("year"); field != nil {
					return field.Route("one").Assignee
				}
				return ""
			}
			d := pick(s, func(d *desk.Department) bool { return routedTo(d) != "" })
			return s.changeStaff(routedTo(&d), func(p *desk.Staff) { p.Departments = []string{oneOf(s, departments...)} })
		}},
		{3, byPatron, func() desk.Command {
			question := s.askQuestion()
			question.Answers = []desk.FieldValue{{Name: "year", Value: "one"}}
			return question
		}},
	}
}
