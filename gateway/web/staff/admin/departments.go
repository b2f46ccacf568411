// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

type departmentRow struct {
	desk.DepartmentView
	Tags       int
	AnsweredBy []string
}

// departmentsData is the data of that page: the list, and a form for a new department.
type departmentsData struct {
	form.Mistake
	Departments []departmentRow
	Paging      session.Paging
	ID, Name    string        // of the new one, as typed
	Default     []form.Choice // candidates for the default department; none if there is one
}

// DepartmentsPage handles GET /departments.
func (p *Pages) DepartmentsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showDepartments(w, r, who, departmentsData{}, nil)
}

func (p *Pages) showDepartments(w http.ResponseWriter, r *http.Request, who *session.Identity, data departmentsData, formErr error) error {
	page := session.Page{Title: "Departments", Section: "/departments", Data: &data, Err: formErr}
	return p.Show(w, r, who, "departments", page, func(rd desk.Reader) error {
		all := rd.DepartmentNames()
		names := session.DepartmentNames(all)
		if defaultOf(all) == nil {
			data.Default = choicesOf(all)
		}
		all, data.Paging = session.Cut(r, "/departments", "page", rd.HomeDepartments(), session.OnPage)
		for _, x := range all {
			one, err := rd.Department(x.ID)
			if err != nil {
				return err
			}
			row := departmentRow{DepartmentView: rd.DepartmentView(one, p.Now()), Tags: len(one.Tags)}
			for _, id := range one.AnsweredBy {
				row.AnsweredBy = append(row.AnsweredBy, names(id))
			}
			data.Departments = append(data.Departments, row)
		}
		return nil
	})
}

// AddDepartment handles POST /departments.
func (p *Pages) AddDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := departmentsData{ID: form.Field(r, "id"), Name: form.Field(r, "name")}
	zone := p.Config.Zone.String()
	if zone == "Local" {
		zone = "UTC"
	}
	d, err := p.manage(r, who).AddDepartment(r.Context(), desk.Department{ID: data.ID, Name: data.Name, TimeZone: zone})
	if err != nil {
		return p.showDepartments(w, r, who, data, err)
	}
	return p.Done(w, r, "/departments/"+d.ID, d.Name+" was made. It is closed until it has opening hours.")
}

// arrivalDepartment returns the department at which patrons arrive, or "" if there is none.
func arrivalDepartment(all []desk.DepartmentView) (id string) {
	for i, d := range all {
		if d.Default || i == 0 {
			id = d.ID
		}
	}
	return id
}

// defaultOf returns the default department, or nil.
func defaultOf(all []desk.DepartmentView) *desk.DepartmentView {
	for i := range all {
		if all[i].Default {
			return &all[i]
		}
	}
	return nil
}

// SetDefaultDepartment handles POST /default-department.
func (p *Pages) SetDefaultDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	m := p.manage(r, who)
	d, err := m.Department(r.Context(), form.Field(r, "id"))
	if err != nil {
		return p.NothingChanged(w, r, "/departments", session.Explain(err, func(*desk.Error) form.Mistake { return form.Wrong("Please choose a department.", "id") }, desk.NotFound))
	}
	d.Default = true
	_, err = m.SetDepartment(r.Context(), *d, nil)
	return p.outcome(w, r, "/departments", d.Name+" is the default department.", err)
}

// JoinDefault handles POST /default-department/people: it adds everybody without a department to the default one.
func (p *Pages) JoinDefault(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	all, err := desk.Get(r.Context(), p, who.Actor, desk.Reader.DepartmentNames)
	if err != nil {
		return err
	}
	to := defaultOf(all)
	if to == nil {
		return p.NotDone(w, r, "/departments", "Please choose the default department first.")
	}
	added, err := p.manage(r, who).PlaceStaff(r.Context(), to.ID)
	return p.outcome(w, r, "/people", wording.Count(added, "person")+either(added == 1, " was", " were")+" added to "+to.Name+".", err)
}
