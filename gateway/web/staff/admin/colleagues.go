// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"errors"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// colleaguesData is the data of the page with a library's people.
type colleaguesData struct {
	form.Mistake
	ID, Link    string // a link that somebody has to pass on, since no mail was sent
	People      []personRow
	Form        personForm
	Roles       []form.Choice
	Departments []form.Choice
	MayChange   bool
}

// leadsLibrary reports whether somebody adds people to a library.
func leadsLibrary(who *session.Identity, l *desk.Library) bool {
	return slices.ContainsFunc(l.Departments, func(d string) bool { return runsDepartment(who, d) })
}

// ColleaguesPage handles GET /libraries/{id}/people.
func (p *Pages) ColleaguesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showColleagues(w, r, who, colleaguesData{Form: personForm{Person: manage.Person{Role: desk.RoleOperator.String()}}}, nil)
}

func (p *Pages) showColleagues(w http.ResponseWriter, r *http.Request, who *session.Identity, data colleaguesData, formErr error) error {
	l, err := session.Read(p.Service, r, who, desk.Reader.Library, r.PathValue("id"))
	if err != nil {
		return err
	}
	data.ID, data.MayChange = l.ID, leadsLibrary(who, l)
	data.Roles = slices.DeleteFunc(roles(data.Form.Role), func(c form.Choice) bool { return c.Value == desk.RoleAdmin.String() })
	page := session.Page{Title: "People of " + l.Name, Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "colleagues", page, func(rd desk.Reader) error {
		views, err := rd.DepartmentNames()
		views = slices.DeleteFunc(views, func(v desk.DepartmentView) bool { return !slices.Contains(l.Departments, v.ID) })
		if data.Form.Departments == nil && len(views) > 0 {
			data.Form.Departments = []string{views[0].ID}
		}
		data.Departments = choicesOf(views, data.Form.Departments...)
		known := map[string]bool{}
		for _, v := range views {
			people, errPeople := rd.StaffOf(v.ID, 0)
			for _, member := range people {
				if known[member.Account] {
					continue
				}
				known[member.Account] = true
				data.People = append(data.People, personRow{Staff: member})
			}
			err = errors.Join(err, errPeople)
		}
		return err
	})
}

// AddColleague handles POST /libraries/{id}/people: a lead adds somebody to their own library, and invites them.
func (p *Pages) AddColleague(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f := readPerson(r)
	member, err := p.manage(r, who).AddStaff(r.Context(), f.Person)
	if err != nil {
		return p.showColleagues(w, r, who, colleaguesData{Form: f}, err)
	}
	x, err := p.manage(r, who).Invite(r.Context(), member.Account, desk.LinkInvite, true)
	switch {
	case x.Link == "":
		return err
	case !x.OnItsWay():
		return p.showColleagues(w, r, who, colleaguesData{Link: x.Link, Form: personForm{Person: manage.Person{Role: f.Role}}}, nil)
	}
	return p.Done(w, r, "/libraries/"+r.PathValue("id")+"/people", member.Name+" was added. An invitation is on its way to "+x.Sent+".")
}
