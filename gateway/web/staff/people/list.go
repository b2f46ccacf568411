// SPDX-License-Identifier: Apache-2.0

package people

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

type personRow struct {
	*desk.Staff
	Departments []string // names
	State       string   // see accountState
}

// peopleData is the template data for the staff list and its creation form.
type peopleData struct {
	form.ValidationError
	People         []personRow
	Find           string // name or account prefix to search for
	Paging         session.Paging
	Form           adminops.Person
	Invite         bool // state of the invitation checkbox
	Roles          []form.Choice
	Departments    []form.Choice
	Mails          bool   // invitations can be sent by email
	Provider       string // name of the OIDC provider, if any
	Problem        string // warning about the provider's group configuration
	ExternalSignIn bool   // OIDC or LDAP is configured
	Nowhere        bool   // some of the listed staff have no department
	Default        string // name of the default department
	Library        externalXMPPSection
	Campus         *desk.CampusSignIn // nil without single sign-on
	Orphaned       []*desk.Staff      // see desk.Reader.OrphanedAccounts
	GroupsWarning  string             // see adminops.Manager.GroupsWarning

	UsernameConflicts     []usernameConflictRow // unresolved username conflicts, up to maxUsernameConflicts
	MoreUsernameConflicts int
}

// roleChoices returns the roles as form options, each with a short description.
func roleChoices(chosen string) []form.Choice {
	return form.Choices(chosen,
		desk.RoleTrainee.String(), "Trainee: answers chats with a colleague's help",
		desk.RoleOperator.String(), "Operator: chats and tickets",
		desk.RoleLead.String(), "Lead: also FAQs, shared replies and their own departments",
		desk.RoleAdmin.String(), "Admin: everything, including staff",
		desk.RoleViewer.String(), "Viewer: read-only access",
	)
}

// PeoplePage handles GET /people.
func (p *Pages) PeoplePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showPeople(w, r, who, adminops.Person{Role: desk.RoleOperator.String()}, nil)
}

func (p *Pages) showPeople(
	w http.ResponseWriter, r *http.Request, who *session.Identity, f adminops.Person, formErr error,
) error {
	mailStatus, err := p.CheckMail(r.Context())
	if err != nil {
		return err
	}

	data := peopleData{
		Form:           f,
		Find:           form.Line(r.URL.Query().Get("find")),
		Roles:          roleChoices(f.Role),
		Mails:          !mailStatus.None,
		ExternalSignIn: len(p.Issuers()) > 0,
	}

	data.GroupsWarning, err = p.AdminManager(who.Actor).GroupsWarning(r.Context(), "")
	if err != nil {
		return err
	}

	data.Invite = formErr == nil || r.PostFormValue("invite") != ""
	page := session.Page{Title: "Staff", Section: "/people", Data: &data, Err: formErr}
	return p.Show(w, r, who, "people", page, func(rd desk.Reader) error {
		people := rd.StaffPage(desk.StaffFilter{Words: data.Find}, session.RequestedPage(r))
		views := rd.DepartmentNames()
		if provider := p.Provider(); provider != nil {
			data.Provider = provider.Name()
			data.Problem = provider.GroupsProblem(rd, p.Rules(), p.Now())
		}

		if data.ExternalSignIn || rd.CampusOnly() {
			data.Campus = new(rd.CampusSignIn(p.Issuers()))
		}

		data.Orphaned = rd.OrphanedAccounts(p.Issuers())
		p.readUnresolvedConflicts(rd, &data)
		if f.Departments == nil && formErr == nil {
			f.Departments = []string{form.DefaultOrFirstDepartment(views)}
		}

		data.Departments = form.DepartmentChoices(views, f.Departments...)
		if to := form.DefaultDepartment(views); to != nil {
			data.Default = to.Name
		}

		data.Library = p.externalXMPPSection(rd)
		data.Nowhere = slices.ContainsFunc(people.Rows, adminops.LacksDepartment)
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

// accountState returns "disabled", the state of an unused invitation, or "" for an active account.
func (p *Pages) accountState(rd desk.Reader, member *desk.Staff) string {
	if member.Disabled {
		return "disabled"
	}

	for _, l := range rd.OneTimeLinks(member.Account) {
		switch {
		case l.Kind != desk.LinkInvite || l.Used != 0:
		case l.Bounced:
			return "invitation bounced"
		case l.Revoked:
			return "invitation revoked"
		case p.Now() >= l.Expires:
			return "invitation expired"
		default:
			return "invited"
		}
	}

	return ""
}

// parsePersonForm parses the form for adding or editing a staff member.
func parsePersonForm(r *http.Request) adminops.Person {
	return adminops.Person{
		Account:     form.Field(r, "account"),
		Name:        form.Field(r, "name"),
		PublicName:  form.Field(r, "public_name"),
		Email:       form.Field(r, "email"),
		Role:        r.PostFormValue("role"),
		Limit:       r.PostFormValue("limit"),
		Departments: r.PostForm["departments"],
	}
}

// AddPerson handles POST /people.
func (p *Pages) AddPerson(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f := parsePersonForm(r)
	member, err := p.FormManager(r, who).AddStaff(r.Context(), f)
	switch {
	case err != nil:
		return p.showPeople(w, r, who, f, err)
	case r.PostFormValue("invite") == "":
		return p.RedirectWithSuccess(w, r, "/people/"+member.Account, member.Name+" was added. Invite them when you are ready.")
	}

	return p.sendInvitation(w, r, who, member.Account)
}
