// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

type departmentData struct {
	form.Mistake
	ID, Name   string
	Tags       string // one per line
	Untagged   bool
	Zone       string
	Days       []day
	AnsweredBy []form.Choice
	Backups    []form.Choice // staff
	MorePeople bool          // the list isn't complete: other names can be typed
	Retention  string
	Deadline   string // seconds
	NoStore    bool
	Default    bool             // it is the default department; only choosing another can change that
	ToDefault  bool             // the form makes it the default
	Special    string           // days with other hours, as typed
	Coming     []rota.ComingDay // of the next weeks

	PublicName           string
	Notice, ClosedNotice string // what patrons read above the form in which they ask
	MostNotice           int

	MayChange bool // the department's leads and admins
	Admin     bool
	Tickets   ticketPolicy
}

// Department reads the department in a page's path.
func (p *Pages) Department(r *http.Request, who *session.Identity) (*desk.Department, error) {
	return session.Read(p.Service, r, who, desk.Reader.Department, r.PathValue("id"))
}

// DepartmentPage handles GET /departments/{id}.
func (p *Pages) DepartmentPage(w http.ResponseWriter, r *http.Request, who *session.Identity, x *desk.Department) error {
	data := departmentData{
		ID: x.ID, Name: x.Name, Tags: strings.Join(x.Tags, "\n"), Untagged: x.Untagged, Zone: x.TimeZone,
		Days: days(x.Hours), Retention: decimal(x.Retention), Deadline: decimal(x.Deadline), NoStore: x.NoStore,
		PublicName: x.PublicName, Notice: x.Notice, ClosedNotice: x.ClosedNotice,
	}
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		data.Special = rd.SpecialHours(x.ID)
		data.Coming = rota.Coming(*x, rota.SpecialOf(rd, x.ID), p.Config.Now())
		return nil
	})
	if err != nil {
		return err
	}
	return p.showDepartment(w, r, who, data, x, nil)
}

// showDepartment shows the form, with the values of x selected.
func (p *Pages) showDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity, data departmentData, x *desk.Department, formErr error) error {
	data.MayChange, data.Admin, data.MostNotice = runsDepartment(who, x.ID), who.Admin(), desk.MaxNotice
	data.Default = x.Default && !data.ToDefault
	data.Tickets = ticketPolicy{Within: decimal(x.AnswerWithin), Quote: !x.NoQuote, MayChange: data.MayChange}
	page := session.Page{Title: data.Name, Section: "/departments", Data: &data, Err: formErr}
	return p.Show(w, r, who, "department", page, func(rd desk.Reader) error {
		if rd.IsPartner(x.ID) {
			return session.PageNotFound()
		}
		data.AnsweredBy = choicesOf(rd.DepartmentNames(), x.AnsweredBy...)
		data.AnsweredBy = slices.DeleteFunc(data.AnsweredBy, func(c form.Choice) bool { return c.Value == data.ID })
		for _, c := range data.AnsweredBy {
			data.Backups = append(data.Backups, form.NewChoice("#"+c.Value, "Everybody of "+c.Name, slices.Contains(x.Backups, "#"+c.Value)))
		}
		people := session.ReadColleagues(rd, x.ID, desk.RoleTrainee, x.Backups...)
		data.Backups, data.MorePeople = append(data.Backups, people.Choices(x.Backups...)...), people.More
		return nil
	})
}

// SetDepartment handles POST /departments/{id}.
func (p *Pages) SetDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity, x *desk.Department) error {
	data := departmentData{
		ID: x.ID, Name: form.Field(r, "name"), Tags: form.Text(r.PostFormValue("tags")),
		Untagged: r.PostFormValue("untagged") != "", Zone: form.Field(r, "zone"),
		Retention: strings.TrimSpace(r.PostFormValue("retention")), Deadline: strings.TrimSpace(r.PostFormValue("deadline")),
		NoStore: r.PostFormValue("no_store") != "", ToDefault: r.PostFormValue("default") != "", Special: form.Text(r.PostFormValue("special")),
		PublicName: form.Field(r, "public_name"), Notice: form.Text(r.PostFormValue("notice")), ClosedNotice: form.Text(r.PostFormValue("closed_notice")),
	}
	if !who.Admin() { // their form hasn't got these
		data.Retention, data.NoStore, data.ToDefault = decimal(x.Retention), x.NoStore, false
	}
	if err := p.changeDepartment(r, who, &data, x); err != nil {
		return p.showDepartment(w, r, who, data, x, err)
	}
	return p.Done(w, r, "/departments/"+x.ID, data.Name+" was changed.")
}

// changeDepartment applies the form to a department.
func (p *Pages) changeDepartment(r *http.Request, who *session.Identity, data *departmentData, x *desk.Department) error {
	x.Name, x.Tags, x.Untagged, x.TimeZone, x.NoStore = data.Name, form.Lines(data.Tags), data.Untagged, data.Zone, data.NoStore
	x.PublicName, x.Notice, x.ClosedNotice = data.PublicName, data.Notice, data.ClosedNotice
	var formErr error
	data.Days, x.Hours, formErr = readHours(r)
	if who.Admin() {
		x.AnsweredBy, x.Backups, x.Default = r.PostForm["answered_by"], r.PostForm["backups"], x.Default || data.ToDefault
		other, err := p.Colleague(r, who, "colleague", "backups", "")
		if err != nil {
			return err
		}
		if other != "" && !slices.Contains(x.Backups, other) {
			x.Backups = append(x.Backups, other)
		}
	}
	if formErr != nil {
		return formErr
	}
	x.Retention, x.Deadline = typedNumber(data.Retention), typedNumber(data.Deadline)
	_, err := p.manage(r, who).SetDepartment(r.Context(), *x, &data.Special)
	return err
}

// ticketPolicy is the form for how a department answers its tickets.
type ticketPolicy struct {
	Within    string // opening hours, as typed
	Quote     bool
	MayChange bool
}

// runsDepartment reports whether somebody may change how a department works.
func runsDepartment(who *session.Identity, department string) bool {
	return who.Admin() || who.Lead() && who.Serves(department)
}

// SetTicketPolicy handles POST /departments/{id}/tickets.
func (p *Pages) SetTicketPolicy(w http.ResponseWriter, r *http.Request, who *session.Identity, x *desk.Department) error {
	typed := strings.TrimSpace(r.PostFormValue("within"))
	page := "/departments/" + x.ID
	within, ok := form.Number(typed, desk.MaxAnswerWithin)
	if !ok {
		return p.NotDone(w, r, page, "Nothing was changed: the time for an answer is a whole number of hours, at most 1,000.")
	}
	return p.Perform(w, r, who, &desk.SetTicketPolicy{Department: x.ID, AnswerWithin: within, NoQuote: r.PostFormValue("quote") == ""}, page,
		"How "+x.Name+" answers tickets was changed.")
}
