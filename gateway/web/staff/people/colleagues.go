// SPDX-License-Identifier: Apache-2.0

package people

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// colleaguesData is the template data for a library's staff page.
type colleaguesData struct {
	form.ValidationError
	ID, Link    string // Link is an invitation to pass on manually, if no email was sent
	People      []*desk.Staff
	Form        adminops.Person
	Roles       []form.Choice
	Departments []form.Choice
	Edit        string // account being edited; "" when adding one
	MayDisable  bool   // the user may disable that account

	GroupsWarning string // see adminops.Manager.GroupsWarning
}

// ColleaguesPage handles GET /libraries/{id}/people. With a trailing /{account}, it loads that
// staff member into the form.
func (p *Pages) ColleaguesPage(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	return p.showColleagues(w, r, who, l, colleaguesData{Form: adminops.Person{Role: desk.RoleOperator.String()}}, nil)
}

func (p *Pages) showColleagues(
	w http.ResponseWriter,
	r *http.Request,
	who *session.Identity,
	l *desk.Library,
	data colleaguesData,
	formErr error,
) error {
	data.ID = l.ID
	data.Edit = r.PathValue("account")
	warning, err := p.AdminManager(who.Actor).GroupsWarning(r.Context(), data.Edit)
	if err != nil {
		return err
	}

	data.GroupsWarning = warning
	page := session.Page{Title: "Staff of " + l.Name, Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "colleagues", page, func(rd desk.Reader) error {
		data.People = session.ColleaguesOf(rd, l)
		if data.Edit != "" {
			i := slices.IndexFunc(data.People, func(member *desk.Staff) bool { return member.Account == data.Edit })
			if i < 0 {
				return session.PageNotFound()
			}
			if formErr == nil {
				data.Form = adminops.PersonOf(data.People[i])
			}

			data.Form.Disabled = data.People[i].Disabled
			data.MayDisable = rd.MayDisable(data.People[i])
		}

		views := slices.DeleteFunc(rd.DepartmentNames(), func(v desk.DepartmentView) bool {
			assignable := slices.Contains(l.Departments, v.ID) && who.Manages(v.ID)
			return !slices.Contains(data.Form.Departments, v.ID) && !assignable
		})
		if data.Form.Departments == nil && len(views) > 0 {
			data.Form.Departments = []string{views[0].ID}
		}

		data.Departments = form.DepartmentChoices(views, data.Form.Departments...)
		data.Roles = slices.DeleteFunc(roleChoices(data.Form.Role), func(c form.Choice) bool {
			return c.Value == desk.RoleAdmin.String() && !c.On
		})
		return nil
	})
}

// SetColleague handles POST /libraries/{id}/people/{account}.
func (p *Pages) SetColleague(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	f := parsePersonForm(r)
	member, effects, err := p.FormManager(r, who).ChangeStaff(r.Context(), r.PathValue("account"), func(x *adminops.Person) {
		f.Disabled = x.Disabled
		*x = f
	})
	if session.Refusal(err, desk.NotAllowed) != nil {
		err = form.Invalid("Nothing was changed. Please ask an admin: you can only edit staff who work solely "+
			"in your departments, and their email address only until they first sign in.", "").Err()
	}
	if err != nil {
		return p.showColleagues(w, r, who, l, colleaguesData{Form: f}, err)
	}

	return p.RedirectWithSuccess(w, r, "/libraries/"+l.ID+"/people", strings.TrimSpace(member.Name+" was updated. "+effects))
}

// DisableColleague handles POST /libraries/{id}/people/{account}/disable.
func (p *Pages) DisableColleague(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	return p.disable(w, r, who, "/libraries/"+l.ID+"/people")
}

// AddColleague handles POST /libraries/{id}/people, with which a lead adds and invites a staff
// member.
func (p *Pages) AddColleague(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	f := parsePersonForm(r)
	member, err := p.FormManager(r, who).AddStaff(r.Context(), f)
	if err != nil {
		return p.showColleagues(w, r, who, l, colleaguesData{Form: f}, err)
	}

	x, err := p.FormManager(r, who).Invite(r.Context(), member.Account, desk.LinkInvite, true)
	switch {
	case x.Link == "":
		return err
	case !x.IsQueued():
		return p.showColleagues(w, r, who, l, colleaguesData{Link: x.Link, Form: adminops.Person{Role: f.Role}}, nil)
	}
	message := member.Name + " was added. An invitation is on its way to " + x.Sent + "."
	return p.RedirectWithSuccess(w, r, "/libraries/"+l.ID+"/people", message)
}
