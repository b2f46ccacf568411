// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// membersData is the template data for a department's Members page. Leads get only Rows, without the
// fields about email.
type membersData struct {
	form.ValidationError
	*desk.Department
	Rows []memberRow

	Candidates  []form.Choice
	MorePeople  bool // Candidates is truncated, so the form also has a text field
	Colleague   string
	EmailAdded  bool // the new member is to be emailed about new tickets
	Mails       bool // the desk can send email
	GroupsApply bool // campus groups set departments
}

// memberRow is a member of a department, or another subscriber to its queue.
type memberRow struct {
	*desk.Staff
	IsMember   bool
	Subscribed bool   // as stored
	Ticked     bool   // as shown in the form
	NoEmail    string // why they can't be emailed, or ""
}

// MembersPage handles GET /departments/{id}/members.
func (p *Pages) MembersPage(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	if !who.Manages(d.ID) {
		return &desk.Error{Code: desk.NotAllowed}
	}
	return p.showMembers(w, r, who, d, nil)
}

func (p *Pages) showMembers(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department, formErr error) error {
	mailStatus, err := p.CheckMail(r.Context())
	if err != nil {
		return err
	}

	manager := p.AdminManager(who.Actor)
	data := membersData{
		Department:  d,
		Colleague:   form.Field(r, "name"),
		EmailAdded:  r.PostFormValue("email_added") != "",
		Mails:       !mailStatus.None,
		GroupsApply: manager.GroupRoles && manager.GroupDepartments && len(manager.Issuers) > 0,
	}
	page := session.Page{Title: "Members, " + d.Name, Section: "/departments", Data: &data, Err: formErr}
	return p.Show(w, r, who, "department_members", page, func(rd desk.Reader) error {
		data.Rows = readMembers(rd, d, who.Admin())
		if !who.Admin() {
			return nil
		}

		if formErr != nil {
			for i, row := range data.Rows {
				data.Rows[i].Ticked = slices.Contains(r.PostForm["email"], row.Account)
			}
		}

		people := session.ReadColleagues(rd, d.ID, desk.RoleViewer)
		outside := people.Only(func(x *desk.Staff) bool { return !slices.Contains(x.Departments, d.ID) })
		slices.SortStableFunc(outside.People, compareStaffNames)
		data.Candidates = outside.Choices(cmp.Or(r.PostFormValue("add"), r.URL.Query().Get("add")))
		data.MorePeople = people.More
		return nil
	})
}

// readMembers lists a department's enabled members by name. For an admin, its other subscribers and the
// disabled accounts follow.
func readMembers(rd desk.Reader, d *desk.Department, forAdmin bool) []memberRow {
	var subscribers []string
	if forAdmin {
		subscribers = rd.QueueSubscribers(d.ID)
	}

	var members, others, disabled []memberRow
	for _, person := range slices.SortedStableFunc(slices.Values(rd.StaffList()), compareStaffNames) {
		subscribed := slices.Contains(subscribers, person.Account)
		row := memberRow{Staff: person, IsMember: slices.Contains(person.Departments, d.ID), Subscribed: subscribed, Ticked: subscribed}
		if !row.IsMember && !subscribed {
			continue
		}
		if forAdmin {
			row.NoEmail = whyNoEmail(rd, d, person)
		}

		switch {
		case person.Disabled && forAdmin:
			disabled = append(disabled, row)
		case person.Disabled:
		case row.IsMember:
			members = append(members, row)
		default:
			others = append(others, row)
		}
	}
	return slices.Concat(members, others, disabled)
}

func compareStaffNames(a, b *desk.Staff) int {
	return cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
}

// whyNoEmail says why a person can't be emailed about a department's new tickets. It returns "" if they can.
func whyNoEmail(rd desk.Reader, d *desk.Department, person *desk.Staff) string {
	isThis := func(c desk.QueueChoice) bool { return c.ID == d.ID }
	switch {
	case person.Disabled:
		return "the account is disabled"
	case d.Archived:
		return "the department is archived"
	case !slices.ContainsFunc(rd.QueueChoices(person.Account), isThis):
		if slices.Contains(person.Departments, d.ID) {
			return "their role can’t read tickets"
		}
		return "they can’t read this department’s tickets"
	case person.Email == "":
		return "the account has no email address"
	}
	return ""
}

// SetMembers handles POST /departments/{id}/members. Adding a member grants access, so it needs
// reauthentication, as on the person's own page.
func (p *Pages) SetMembers(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	save := session.WithRecord(p.Department, p.saveMembers)
	adds := r.PostFormValue("add") != "" || form.Field(r, "name") != ""
	if adds || r.PostForm.Has("waiting") { // "waiting" is the form that the confirmation page sends back
		save = p.RequireReauth(save)
	}
	return save(w, r, who)
}

func (p *Pages) saveMembers(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	account, err := p.Colleague(r, who, "name", "add", r.PostFormValue("add"))
	if err != nil {
		return p.showMembers(w, r, who, d, err)
	}

	manager := p.AdminManager(who.Actor)
	message := "Email notifications saved."
	ticked := r.PostForm["email"]
	var warnings []string
	if account != "" {
		added, warning, err := manager.AddMember(r.Context(), d.ID, account)
		if err != nil {
			return p.showMembers(w, r, who, d, err)
		}

		message = added.Name + " is now a member of " + d.Name + "."
		warnings = append(warnings, warning)
		if r.PostFormValue("email_added") != "" {
			ticked = append(ticked, account)
		}
	}

	// Only ticks that differ from what the page showed are applied, so that other changes since then stay.
	shown := r.PostForm["subscribed"]
	for _, account := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(shown, ticked)))) {
		subscribe := slices.Contains(ticked, account)
		if subscribe == slices.Contains(shown, account) {
			continue
		}

		problem, err := setSubscription(r.Context(), manager, d, account, subscribe)
		if err != nil {
			return err
		}
		if problem != "" {
			warnings = append(warnings, problem)
		}
	}

	page := "/departments/" + d.ID + "/members"
	if account == "" && len(warnings) > 0 {
		return p.RedirectWithError(w, r, page, strings.Join(warnings, " ")+" Any other changes were saved.")
	}
	return p.DoneWithWarnings(w, r, page, message, warnings...)
}

// setSubscription changes whether an account is emailed about d. If that is refused, problem says why.
func setSubscription(ctx context.Context, m adminops.Manager, d *desk.Department, account string, subscribe bool) (problem string, err error) {
	var refusal form.ValidationError
	if err := refusal.CaptureError(m.SetQueueSubscription(ctx, account, d.ID, subscribe)); err != nil || refusal.Error == "" {
		return "", err
	}

	return desk.Read(ctx, m.Store, m.Actor, func(rd desk.Reader) (string, error) {
		person, err := rd.StaffMember(account)
		if err != nil {
			return "", err
		}
		if why := whyNoEmail(rd, d, person); why != "" {
			return "Email notifications for " + person.Name + " were not changed: " + why + ".", nil
		}
		return "Email notifications for " + person.Name + " were not changed. " + refusal.Error, nil
	})
}
