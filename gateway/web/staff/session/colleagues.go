// SPDX-License-Identifier: Apache-2.0

package session

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/colleague"
	"refdesk/gateway/web/staff/form"
)

// maxListedColleagues limits the number of options in a staff picker.
const maxListedColleagues = 100

// Colleagues holds the options of a staff picker. If there are too many staff to list, People has
// only one department plus the current selection, and More makes the form add a name field.
type Colleagues struct {
	People []*desk.Staff
	More   bool

	awaySuffixes map[string]string // by account; see WithOutOfOffice
}

// Label returns a person's name in the picker.
func (c Colleagues) Label(p *desk.Staff) string { return p.Name + c.awaySuffixes[p.Account] }

// WithOutOfOffice returns a copy of c whose labels say who is out of office, and until when.
func (s *Service) WithOutOfOffice(rd desk.Reader, c Colleagues) Colleagues {
	zone := s.Zone(rd, "")
	c.awaySuffixes = map[string]string{}
	for _, p := range c.People {
		c.awaySuffixes[p.Account] = colleague.AwaySuffix(rd, p.Account, s.Now(), zone)
	}
	return c
}

// ReadColleagues returns the picker options for enabled staff with at least minRole.
func ReadColleagues(rd desk.Reader, department string, minRole desk.Role, chosen ...string) Colleagues {
	var c Colleagues
	c.People, c.More = rd.EnabledStaff(maxListedColleagues)
	if c.More {
		c.People, _ = rd.EnabledStaffOf(department, minRole, maxListedColleagues)
		for _, account := range chosen {
			member := OrNil(rd.StaffMember(account))
			if member != nil && !slices.ContainsFunc(c.People, func(p *desk.Staff) bool { return p.Account == account }) {
				c.People = append(c.People, member)
			}
		}
	}

	return c.Only(func(p *desk.Staff) bool { return !p.Disabled && p.Role >= minRole })
}

// ReadAssignees is like ReadColleagues, limited to staff who can be assigned a department's
// tickets.
func ReadAssignees(rd desk.Reader, department string, chosen ...string) Colleagues {
	b := rd.TenantScope(department)
	inScope := func(p *desk.Staff) bool { return b.OfStaff(p) != desk.OtherLibrary }
	return ReadColleagues(rd, department, desk.RoleOperator, chosen...).Only(inScope)
}

// Only returns a copy of c with the staff for whom keep returns true.
func (c Colleagues) Only(keep func(*desk.Staff) bool) Colleagues {
	c.People = slices.DeleteFunc(slices.Clone(c.People), func(p *desk.Staff) bool { return !keep(p) })
	return c
}

// Choices converts c to form options, with the given accounts selected.
func (c Colleagues) Choices(selected ...string) (out []form.Choice) {
	for _, p := range c.People {
		out = append(out, form.NewChoice(p.Account, c.Label(p), slices.Contains(selected, p.Account)))
	}
	return out
}

// Colleague resolves a staff picker to an account. A name typed into field takes precedence over
// chosen. An unknown or ambiguous name yields a form.ValidationError for errField.
func (s *Service) Colleague(
	r *http.Request, who *Identity, field, errField, chosen string,
) (account string, err error) {
	typed := form.Field(r, field)
	if typed == "" {
		return chosen, nil
	}
	return desk.Read(r.Context(), s, who.Actor, func(rd desk.Reader) (string, error) {
		return findColleague(rd, typed, errField)
	})
}

// findColleague returns the one account that a typed name matches.
func findColleague(rd desk.Reader, typed, errField string) (account string, err error) {
	if member, err := rd.StaffMember(strings.ToLower(typed)); err == nil { // saves reading all staff
		return member.Account, nil
	}

	found, _ := colleague.Match(typed, rd.StaffList())
	switch len(found) {
	case 0:
		return "", form.Invalid(fmt.Sprintf("No colleague is called “%s”.", typed), errField).Err()
	case 1:
		return found[0].Account, nil
	}

	var names []string
	for _, member := range found[:min(3, len(found))] {
		names = append(names, member.Name+" ("+member.Account+")")
	}
	return "", form.Invalid(fmt.Sprintf("More than one colleague is called “%s”: %s. Please enter a username.", typed, strings.Join(names, ", ")), errField).Err()
}

// ColleaguesOf returns a library's staff, sorted by account.
func ColleaguesOf(rd desk.Reader, l *desk.Library) []*desk.Staff {
	return slices.DeleteFunc(rd.StaffList(), func(p *desk.Staff) bool { return !l.Employs(p) })
}

// ContactChoices returns the options for safeguarding contacts. It marks viewers, who are only notified.
func ContactChoices(people Colleagues, chosen []string) []form.Choice {
	choices := people.Choices(chosen...)
	for i, p := range people.People {
		if p.Role == desk.RoleViewer {
			choices[i].Name += " (viewer: can’t open chats)"
		}
	}
	return choices
}
