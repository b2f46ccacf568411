// SPDX-License-Identifier: Apache-2.0

package session

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
)

// fewColleagues is up to how many people a form lists by name.
const fewColleagues = 100

// Colleagues are the people that a form offers: everybody, or on a large desk those of one department, those already chosen,
// and a field for somebody else's name.
type Colleagues struct {
	People []*desk.Staff
	More   bool
}

// ReadColleagues reads the people for a form: those who aren't disabled and have at least the role least.
func ReadColleagues(rd desk.Reader, department string, least desk.Role, chosen ...string) Colleagues {
	all := rd.StaffPage(desk.StaffFilter{}, desk.PageRequest{Limit: fewColleagues})
	c := Colleagues{People: all.Rows, More: all.After != ""}
	if c.More {
		c.People = rd.StaffOf(department, fewColleagues)
		for _, account := range chosen {
			member := OrNil(rd.StaffMember(account))
			if member != nil && !slices.ContainsFunc(c.People, func(p *desk.Staff) bool { return p.Account == account }) {
				c.People = append(c.People, member)
			}
		}
	}
	return c.Only(func(p *desk.Staff) bool { return !p.Disabled && p.Role >= least })
}

// ReadHelpers is ReadColleagues for those who can be given a department's tickets.
func ReadHelpers(rd desk.Reader, department string, chosen ...string) Colleagues {
	b := rd.Border(department)
	return ReadColleagues(rd, department, desk.RoleOperator, chosen...).Only(func(p *desk.Staff) bool { return b.OfStaff(p) != desk.Stranger })
}

// Only returns those of them who fit.
func (c Colleagues) Only(fits func(*desk.Staff) bool) Colleagues {
	c.People = slices.DeleteFunc(slices.Clone(c.People), func(p *desk.Staff) bool { return !fits(p) })
	return c
}

// Choices offers them, with the accounts in on selected.
func (c Colleagues) Choices(on ...string) (out []form.Choice) {
	for _, p := range c.People {
		out = append(out, form.NewChoice(p.Account, p.Name, slices.Contains(on, p.Account)))
	}
	return out
}

// Colleague returns the account that a form names: typed into a field, or else chosen from the list. If it is nobody's, the
// error is a form.Mistake about the field at.
func (s *Service) Colleague(r *http.Request, who *Identity, field, at, chosen string) (account string, err error) {
	typed := form.Field(r, field)
	if typed == "" {
		return chosen, nil
	}
	return desk.Read(r.Context(), s, who.Actor, func(rd desk.Reader) (string, error) { return findColleague(rd, typed, at) })
}

// findColleague looks for an account, then for a name that starts with the text.
func findColleague(rd desk.Reader, typed, at string) (account string, err error) {
	if member, err := rd.StaffMember(strings.ToLower(typed)); err == nil {
		return member.Account, nil
	}
	var found []*desk.Staff
	for p := (desk.PageRequest{Limit: 4}); len(found) < 4; {
		part := rd.StaffPage(desk.StaffFilter{Words: typed}, p)
		found = append(found, slices.DeleteFunc(part.Rows, func(x *desk.Staff) bool { return x.Disabled })...)
		if p.From = part.After; p.From == "" {
			break
		}
	}
	switch len(found) {
	case 0:
		return "", form.Wrong(fmt.Sprintf("No colleague is called “%s”.", typed), at).Err()
	case 1:
		return found[0].Account, nil
	}
	var names []string
	for _, member := range found[:min(3, len(found))] {
		names = append(names, member.Name+" ("+member.Account+")")
	}
	return "", form.Wrong(fmt.Sprintf("More than one colleague is called “%s”: %s. Please type the account.", typed, strings.Join(names, ", ")), at).Err()
}
