// SPDX-License-Identifier: Apache-2.0

package departments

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

// departmentsData is the template data for the department list and its creation form.
type departmentsData struct {
	form.ValidationError
	Departments []departmentRow
	Paging      session.Paging
	ID, Name    string        // submitted values for a new department
	Zone        string        // if "", the page proposes the browser's time zone
	Default     []form.Choice // offered only while there is no default department
}

// DepartmentsPage handles GET /departments.
func (p *Pages) DepartmentsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showDepartments(w, r, who, departmentsData{}, nil)
}

func (p *Pages) showDepartments(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data departmentsData, formErr error,
) error {
	page := session.Page{Title: "Departments", Section: "/departments", Data: &data, Err: formErr}
	return p.Show(w, r, who, "departments", page, func(rd desk.Reader) error {
		all := rd.DepartmentNames()
		names := session.DepartmentNames(all)
		if form.DefaultDepartment(all) == nil {
			data.Default = form.DepartmentChoices(all)
		}
		if data.Zone == "" && len(all) > 0 {
			data.Zone = p.Zone(rd, "").String()
		}

		all, data.Paging = session.Paginate(r, "/departments", "page", rd.HomeDepartments(), session.PageSize)
		for _, x := range all {
			dept, err := rd.Department(x.ID)
			if err != nil {
				return err
			}

			row := departmentRow{DepartmentView: rd.DepartmentView(dept, p.Now()), Tags: len(dept.Tags)}
			for _, id := range dept.AnsweredBy {
				row.AnsweredBy = append(row.AnsweredBy, names(id))
			}
			data.Departments = append(data.Departments, row)
		}

		return nil
	})
}

// AddDepartment handles POST /departments.
func (p *Pages) AddDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := departmentsData{ID: form.Field(r, "id"), Name: form.Field(r, "name"), Zone: form.Field(r, "zone")}
	dept := desk.Department{ID: data.ID, Name: data.Name, TimeZone: data.Zone, TagOptional: true} // it has no tags yet
	d, err := p.FormManager(r, who).AddDepartment(r.Context(), dept)
	if err != nil {
		return p.showDepartments(w, r, who, data, err)
	}
	return p.RedirectWithSuccess(w, r, "/departments/"+d.ID+"#section-hours", d.Name+" was created. It is closed until it has opening hours.")
}

// SetDefaultDepartment handles POST /default-department.
func (p *Pages) SetDefaultDepartment(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	m := p.FormManager(r, who)
	d, err := m.Department(r.Context(), form.Field(r, "id"))
	if err != nil {
		describe := func(*desk.Error) form.ValidationError { return form.Invalid("Please choose a department.", "id") }
		return p.NothingChanged(w, r, "/departments", session.Explain(err, describe, desk.NotFound))
	}

	d.Default = true
	_, err = m.SetDepartment(r.Context(), *d, nil)
	return p.Finish(w, r, "/departments", d.Name+" is the default department.", err)
}

// AddStaffToDefault handles POST /default-department/people, which adds all staff without a department to
// the default one.
func (p *Pages) AddStaffToDefault(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	all, err := desk.Get(r.Context(), p, who.Actor, desk.Reader.DepartmentNames)
	if err != nil {
		return err
	}

	to := form.DefaultDepartment(all)
	if to == nil {
		return p.RedirectWithError(w, r, "/departments", "Please choose the default department first.")
	}

	m := p.FormManager(r, who)
	added, err := m.AddStaffWithoutDepartment(r.Context(), to.ID)
	message := wording.Count(added, "person") + wording.Either(added == 1, " was", " were") + " added to " + to.Name + "."
	if m.GroupRoles && m.GroupDepartments {
		message += " For staff who use campus sign-in, their groups will overwrite this."
	}
	return p.Finish(w, r, "/people", message, err)
}
