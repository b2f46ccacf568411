// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// departmentData is the data of a department's page. Its own fields are those of the record as the form has them.
type departmentData struct {
	form.Mistake
	*desk.Department
	Seen       string // see form.Fingerprint
	Tags       string // one per line
	Days       []day
	AnsweredBy []form.Choice
	Backups    []form.Choice // staff
	MorePeople bool          // the list isn't complete: other names can be typed
	Retention  string
	Deadline   string           // seconds
	ToDefault  bool             // the form makes it the default
	Special    string           // days with other hours, as typed
	Coming     []rota.ComingDay // of the next weeks
	MostNotice int
	MayChange  bool // the department's leads and admins
}

// Department reads the department in a page's path.
func (p *Pages) Department(r *http.Request, who *session.Identity) (*desk.Department, error) {
	return session.Read(p.Service, r, who, desk.Reader.Department, r.PathValue("id"))
}

// DepartmentPage handles GET /departments/{id}.
func (p *Pages) DepartmentPage(w http.ResponseWriter, r *http.Request, who *session.Identity, x *desk.Department) error {
	data := departmentData{Department: x, Tags: strings.Join(x.Tags, "\n"), Days: days(x.Hours), Retention: decimal(x.Retention), Deadline: decimal(x.Deadline)}
	return p.showDepartment(w, r, who, data, nil)
}

func (p *Pages) showDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity, data departmentData, formErr error) error {
	x := data.Department
	data.MayChange, data.MostNotice = runsDepartment(who, x.ID), desk.MaxNotice
	page := session.Page{Title: x.Name, Section: "/departments", Data: &data, Err: formErr}
	return p.Show(w, r, who, "department", page, func(rd desk.Reader) error {
		if rd.IsPartner(x.ID) {
			return session.PageNotFound()
		}
		if data.Seen = departmentFingerprint(rd, x.ID); formErr == nil {
			data.Special, data.Coming = rd.SpecialHours(x.ID), rota.Coming(*x, rota.SpecialOf(rd, x.ID), p.Config.Now())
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

func departmentFingerprint(rd desk.Reader, id string) string {
	stored, _ := rd.Department(id) // nil if it is gone, which is a change too
	return form.Fingerprint(stored, rd.SpecialHours(id))
}

// SetDepartment handles POST /departments/{id}.
func (p *Pages) SetDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity, x *desk.Department) error {
	data := departmentData{
		Department: x, Tags: form.Text(r.PostFormValue("tags")), Special: form.Text(r.PostFormValue("special")),
		Retention: decimal(x.Retention), Deadline: strings.TrimSpace(r.PostFormValue("deadline")),
	}
	if err := p.changeDepartment(r, who, &data); err != nil {
		return p.showDepartment(w, r, who, data, err)
	}
	return p.Done(w, r, "/departments/"+x.ID, x.Name+" was changed.")
}

// changeDepartment applies the form to a department.
func (p *Pages) changeDepartment(r *http.Request, who *session.Identity, data *departmentData) (formErr error) {
	x := data.Department
	x.Name, x.PublicName, x.TimeZone = form.Field(r, "name"), form.Field(r, "public_name"), form.Field(r, "zone")
	x.Tags, x.Untagged = form.Lines(data.Tags), r.PostFormValue("untagged") != ""
	x.Notice, x.ClosedNotice = form.Text(r.PostFormValue("notice")), form.Text(r.PostFormValue("closed_notice"))
	data.Days, x.Hours, formErr = readHours(r)
	if who.Admin() { // the form of others hasn't got these
		data.Retention, data.ToDefault = strings.TrimSpace(r.PostFormValue("retention")), r.PostFormValue("default") != ""
		x.AnsweredBy, x.Backups, x.Default = r.PostForm["answered_by"], r.PostForm["backups"], x.Default || data.ToDefault
		x.NoStore = r.PostFormValue("no_store") != ""
		other, err := p.Colleague(r, who, "colleague", "backups", "")
		if err != nil {
			return err
		}
		if other != "" && !slices.Contains(x.Backups, other) {
			x.Backups = append(x.Backups, other)
		}
	}
	now, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) string { return departmentFingerprint(rd, x.ID) })
	if p.outdated(r, who, now) {
		formErr = form.Overtaken("this department")
	}
	if err := cmp.Or(err, formErr); err != nil {
		return err
	}
	x.Retention, x.Deadline = typedNumber(data.Retention), desk.Seconds(data.Deadline)
	_, err = p.manage(r, who).SetDepartment(r.Context(), *x, &data.Special)
	return err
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
