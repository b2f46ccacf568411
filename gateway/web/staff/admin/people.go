// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

type personRow struct {
	*desk.Staff
	Departments []string // names
	State       string   // "", "disabled", "invited", "invitation expired"
}

// peopleData is the data of the list of people and its form.
type peopleData struct {
	form.Mistake
	People      []personRow
	Find        string // start of a name or account to search for
	Paging      session.Paging
	Form        manage.Person
	Invite      bool // the form's tick
	Roles       []form.Choice
	Departments []form.Choice
	Mails       bool   // invitations are sent by mail
	Provider    string // what people call the provider's accounts; "" = there is none
	Problem     string // what an admin has to do about its groups
	Elsewhere   bool   // people can sign in with a provider or a directory
	Nowhere     bool   // some of them belong to no department
	Default     string // name of the department that they can be added to
	Library     librarySection

	Namesakes     []namesakeRow // the first ones about whom an admin has to decide
	MoreNamesakes int
}

// roles lists the roles with what they allow.
func roles(chosen string) []form.Choice {
	return form.Choices(chosen,
		desk.RoleTrainee.String(), "Trainee: takes chats, with a colleague's help",
		desk.RoleOperator.String(), "Operator: chats and tickets",
		desk.RoleLead.String(), "Lead: also FAQs, shared replies and their own departments",
		desk.RoleAdmin.String(), "Admin: everything, including people",
		desk.RoleViewer.String(), "Viewer: can only look",
	)
}

// choicesOf offers departments, with those in on selected.
func choicesOf(departments []desk.DepartmentView, on ...string) (out []form.Choice) {
	for _, d := range departments {
		out = append(out, form.NewChoice(d.ID, d.Name, slices.Contains(on, d.ID)))
	}
	return out
}

// PeoplePage handles GET /people.
func (p *Pages) PeoplePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showPeople(w, r, who, manage.Person{Role: desk.RoleOperator.String()}, nil)
}

func (p *Pages) showPeople(w http.ResponseWriter, r *http.Request, who *session.Identity, f manage.Person, formErr error) error {
	post, err := p.mailStatus(r.Context())
	if err != nil {
		return err
	}
	data := peopleData{Form: f, Find: form.Line(r.URL.Query().Get("find")), Roles: roles(f.Role), Mails: !post.None, Elsewhere: len(p.issuers()) > 0}
	data.Invite = formErr == nil || r.PostFormValue("invite") != ""
	return p.Show(w, r, who, "people", session.Page{Title: "People", Section: "/people", Data: &data, Err: formErr}, func(rd desk.Reader) error {
		people := rd.StaffPage(desk.StaffFilter{Words: data.Find}, session.PartOf(r))
		views := rd.DepartmentNames()
		if provider := p.Provider(); provider != nil {
			data.Provider = provider.Name()
			data.Problem = provider.GroupsProblem(rd, p.Rules(), p.Now())
		}
		p.readOpenNamesakes(rd, &data)
		if f.Departments == nil && formErr == nil {
			f.Departments = []string{arrivalDepartment(views)}
		}
		data.Departments = choicesOf(views, f.Departments...)
		if to := defaultOf(views); to != nil {
			data.Default = to.Name
		}
		data.Library = p.librarySection(rd)
		data.Nowhere = slices.ContainsFunc(people.Rows, manage.LacksDepartment)
		data.Paging = session.NewPaging(r, "/people", people, "Previous", "Next")
		for _, member := range people.Rows {
			row := personRow{Staff: member}
			for _, v := range views {
				if slices.Contains(member.Departments, v.ID) {
					row.Departments = append(row.Departments, v.Name)
				}
			}
			row.State = p.accountState(rd, member)
			data.People = append(data.People, row)
		}
		return nil
	})
}

// accountState says why somebody can't sign in: they are disabled, or haven't used their invitation. Normally it is "".
func (p *Pages) accountState(rd desk.Reader, member *desk.Staff) string {
	if member.Disabled {
		return "disabled"
	}
	for _, l := range rd.Links(member.Account) {
		if l.Kind == desk.LinkInvite && l.Used == 0 {
			if p.Now() < l.Expires {
				return "invited"
			}
			return "invitation expired"
		}
	}
	return ""
}

// readPerson reads the form of a person.
func readPerson(r *http.Request) manage.Person {
	return manage.Person{
		Account: form.Field(r, "account"), Name: form.Field(r, "name"), PublicName: form.Field(r, "public_name"), Email: form.Field(r, "email"),
		Role: r.PostFormValue("role"), Limit: r.PostFormValue("limit"), Departments: r.PostForm["departments"],
	}
}

// AddPerson handles POST /people.
func (p *Pages) AddPerson(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f := readPerson(r)
	member, err := p.manage(r, who).AddStaff(r.Context(), f)
	switch {
	case err != nil:
		return p.showPeople(w, r, who, f, err)
	case r.PostFormValue("invite") == "":
		return p.Done(w, r, "/people/"+member.Account, member.Name+" was added. Invite them when you are ready.")
	}
	return p.sendInvitation(w, r, who, member.Account)
}
