// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// departmentData is the template data for a department's page. Fields that shadow those of
// Department hold their form representation.
type departmentData struct {
	form.ValidationError
	*desk.Department
	Seen         string // see departmentVersion
	Tags         string // one per line
	Days         []openingDay
	AnsweredBy   []form.Choice
	Fallbacks    []form.Choice // staff
	MorePeople   bool          // the list of fallback staff is truncated, so the form also has a text field
	Retention    string
	Deadline     string              // seconds
	ToDefault    bool                // the form makes it the default
	Special      string              // special opening hours, as typed
	SpecialDays  []rota.SpecialHours // the saved special days, as parsed
	SpecialError error               // a saved line that needs correcting
	MaxNoticeLen int
	MayChange    bool // see managesDepartment
	NeedsMembers bool // it has its hours, but no staff to answer

	ResponseTarget string // hours
	CloseDays      string // Department.CloseAfter; empty until an admin has chosen
	Unclosed       string // warning about answered tickets that never expire
	Colleague      string // additional fallback staff member, as typed
	OutageEnd      string // Department.OutageUntil, in the department's zone

	ZoneLabel string // of the stored time zone

	Holidays   holidaysData
	NoticeForm staffNoticeForm
	Rules      []emailRuleRow
	MaxRules   int

	StoredRetention uint64   // days; the page asks before shortening it
	warnings        []string // see DoneWithWarnings
}

// Department loads the department named in the request path.
func (p *Pages) Department(r *http.Request, who *session.Identity) (*desk.Department, error) {
	return session.Read(p.Service, r, who, desk.Reader.Department, r.PathValue("id"))
}

// DepartmentPage handles GET /departments/{id}.
func (p *Pages) DepartmentPage(
	w http.ResponseWriter, r *http.Request, who *session.Identity, dept *desk.Department,
) error {
	return p.showDepartment(w, r, who, newDepartmentData(dept), nil)
}

// newDepartmentData returns the form of a stored department.
func newDepartmentData(dept *desk.Department) departmentData {
	return departmentData{
		Department:     dept,
		Tags:           joinLines(dept.Tags),
		Days:           openingDays(dept.Hours),
		Retention:      form.FormatNonZero(dept.Retention),
		Deadline:       form.FormatNonZero(dept.Deadline),
		ResponseTarget: form.FormatNonZero(dept.ResponseTargetHours),
		CloseDays:      formatCloseAfter(dept),
		OutageEnd:      adminops.OutageEnd(dept),
		NoticeForm:     staffNoticeForm{End: adminops.StaffNoticeEnd(dept)},
	}
}

func (p *Pages) showDepartment(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data departmentData, formErr error,
) error {
	dept := data.Department
	data.MayChange = who.Manages(dept.ID)
	data.MaxNoticeLen = desk.MaxNotice
	data.MaxRules = desk.MaxEmailRules
	page := session.Page{Title: dept.Name, Section: "/departments", Data: &data, Err: formErr}
	page.Scripts = []string{"department.js"}

	return p.Show(w, r, who, "department", page, func(rd desk.Reader) error {
		if rd.IsPartner(dept.ID) {
			return session.PageNotFound()
		}

		data.ZoneLabel = wording.ZoneLabel(p.Zone(rd, dept.ID))
		for _, x := range rd.UnclosedTickets() {
			if x.Department == dept.ID {
				data.Unclosed = wording.UnclosedTickets(x)
			}
		}

		if stored, err := rd.Department(dept.ID); err == nil {
			data.Seen = versionOf(rd, stored, who.Admin()).String()
			data.StoredRetention = cmp.Or(stored.Retention, desk.DefaultRetentionDays)
			data.NeedsMembers = who.Admin() && needsMembers(rd, stored)
			data.Holidays = readHolidays(rd, *stored, p.Config.Now())
			data.Rules = readEmailRules(rd, stored)
		}
		data.readStaffNotice(rd)

		if formErr == nil {
			data.Special = rd.SpecialHours(dept.ID)
			data.SpecialDays = rota.SpecialHoursOf(rd, dept.ID)
			_, data.SpecialError = rota.ParseSpecialHours(data.Special)
		}

		data.AnsweredBy = form.DepartmentChoices(rd.DepartmentNames(), dept.AnsweredBy...)
		data.AnsweredBy = slices.DeleteFunc(data.AnsweredBy, func(c form.Choice) bool { return c.Value == data.ID })
		for _, c := range data.AnsweredBy {
			selected := slices.Contains(dept.Fallbacks, "#"+c.Value)
			data.Fallbacks = append(data.Fallbacks, form.NewChoice("#"+c.Value, "All staff in "+c.Name, selected))
		}

		people := session.ReadColleagues(rd, dept.ID, desk.RoleTrainee, dept.Fallbacks...)
		data.Fallbacks = append(data.Fallbacks, people.Choices(dept.Fallbacks...)...)
		data.MorePeople = people.More
		return nil
	})
}

// needsMembers reports whether adding staff is the next step in setting up a department.
func needsMembers(rd desk.Reader, d *desk.Department) bool {
	if d.Archived || (len(d.Hours) == 0 && !d.TicketsOnly) {
		return false
	}

	answering := d.AnsweringDepartments()
	return !slices.ContainsFunc(rd.StaffList(), func(x *desk.Staff) bool {
		isMember := slices.ContainsFunc(x.Departments, func(id string) bool { return slices.Contains(answering, id) })
		return isMember && !x.Disabled && x.Role >= desk.RoleTrainee
	})
}

// SetDepartment handles POST /departments/{id}.
func (p *Pages) SetDepartment(
	w http.ResponseWriter, r *http.Request, who *session.Identity, dept *desk.Department,
) error {
	conflicts, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) []string {
		return rebaseForm(rd, dept, who.Admin(), r.PostForm)
	})
	if err != nil {
		return err
	}

	data := departmentData{
		Department: dept,
		Tags:       form.Text(r.PostFormValue("tags")),
		Special:    form.Text(r.PostFormValue("special")),
		Retention:  form.FormatNonZero(dept.Retention),
		Deadline:   strings.TrimSpace(r.PostFormValue("deadline")),
		CloseDays:  formatCloseAfter(dept),
	}
	stored := *dept
	if err := p.changeDepartment(r, who, &data, conflicts); err != nil {
		return p.showDepartment(w, r, who, data, err)
	}

	data.warnings = append(data.warnings, wording.SeparatedTags(dept.RelistedTags()),
		form.OneLineListWarning("tag", stored.Tags, dept.Tags), form.OneLineListWarning("location", stored.Locations, dept.Locations))
	return p.DoneWithWarnings(w, r, "/departments/"+dept.ID, dept.Name+" was saved.", data.warnings...)
}

// changeDepartment applies the form to a department. conflicts is the result of rebaseForm.
func (p *Pages) changeDepartment(r *http.Request, who *session.Identity, data *departmentData, conflicts []string) (formErr error) {
	dept := data.Department
	dept.Name = form.Field(r, "name")
	dept.PublicName = form.Field(r, "public_name")
	dept.TimeZone = form.Field(r, "zone")
	dept.Tags = form.Lines(data.Tags)
	dept.TagOptional = r.PostFormValue("untagged") != ""
	dept.PartnerLabel = r.PostFormValue(desk.FieldPartnerLabel)
	dept.PartnerURL = r.PostFormValue(desk.FieldPartnerURL)
	dept.RecordsText = r.PostFormValue("record_text") != ""
	dept.Locations = form.Lines(r.PostFormValue("locations"))

	parseQueueSettings(r, dept)
	formErr = parseOpeningHours(r, data)
	formErr = cmp.Or(formErr, parseTicketPolicy(r, data), parseTexts(r, data), parseStaffNotice(r, data))
	if who.Admin() {
		formErr = cmp.Or(formErr, p.parseAdminFields(r, who, data), parseCloseAfter(r, data))
	}

	// A conflict takes precedence over validation errors: the form is shown again with the current
	// fingerprint, so this is the only chance to report it.
	if len(conflicts) > 0 && !p.IsResubmitted(r, who) {
		return conflictError(conflicts)
	}
	if formErr != nil {
		return formErr
	}

	dept.Retention = form.ParseNumberField(data.Retention)
	dept.Deadline = desk.Seconds(data.Deadline)
	_, err := p.FormManager(r, who).SetDepartment(r.Context(), *dept, &data.Special)
	return err
}

// parseTicketPolicy reads the Tickets section.
func parseTicketPolicy(r *http.Request, d *departmentData) error {
	d.ResponseTarget = form.Field(r, "within")
	d.NoQuote = r.PostFormValue("quote") == ""

	hours, ok := form.Number(d.ResponseTarget, desk.MaxResponseTargetHours)
	if !ok {
		return form.Invalid("The response target must be a whole number of hours, up to 1,000.", "within").Err()
	}
	d.ResponseTargetHours = hours
	return nil
}

func formatCloseAfter(dept *desk.Department) string {
	if dept.NeverClose {
		return "0"
	}
	return form.FormatNonZero(dept.CloseAfter)
}

// parseCloseAfter reads after how many days answered tickets are closed. On an upgraded desk the field
// starts empty, and saving it that way decides nothing.
func parseCloseAfter(r *http.Request, data *departmentData) error {
	data.CloseDays = form.Field(r, desk.FieldCloseAfter)
	if data.CloseDays == "" && !data.HasClosePolicy() {
		return nil
	}

	days, ok := form.Number(data.CloseDays, desk.MaxCloseAfter)
	if !ok || data.CloseDays == "" {
		return form.Invalid(adminops.BadCloseAfter, desk.FieldCloseAfter).Err()
	}
	data.SetCloseAfter(days)
	return nil
}

// parseAdminFields reads the Routing and Privacy sections, which only admins can edit.
func (p *Pages) parseAdminFields(r *http.Request, who *session.Identity, data *departmentData) error {
	data.Retention = strings.TrimSpace(r.PostFormValue("retention"))
	data.ToDefault = r.PostFormValue("default") != ""

	dept := data.Department
	dept.AnsweredBy = r.PostForm["answered_by"]
	dept.Fallbacks = r.PostForm["backups"]
	dept.Default = dept.Default || data.ToDefault
	dept.NoStore = r.PostFormValue("no_store") != ""

	account, err := p.Colleague(r, who, "colleague", "backups", "")
	if err != nil {
		data.Colleague = form.Field(r, "colleague")
		return err
	}
	if account != "" && !slices.Contains(dept.Fallbacks, account) {
		dept.Fallbacks = append(dept.Fallbacks, account)
	}
	return nil
}
