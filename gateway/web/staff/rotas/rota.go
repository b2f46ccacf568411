// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// rotaData is the template data for one week of a department's rota. Leads also get the list of
// shifts and the edit form.
type rotaData struct {
	form.ValidationError
	Mapping     *form.Mapping // of an uploaded file
	Upload      upload
	ID, Name    string
	Zone        string
	Departments []form.Choice
	View        rotaView
	Monday      string    // ISO date of the selected week, for links
	Week        *rotaWeek // set in weekView
	NewOn       time.Time // the date of the New shift panel, if it is open
	Shifts      []shiftRow
	Skipped     string         // see skippedStaff
	Paging      session.Paging // of the shifts
	Version     uint64
	Form        shiftForm
	MayChange   bool
	Outlook     *rotaPreview // preview of the change, if requested
	Swap        *swapData    // nil for users outside the department
	Feed        session.FeedLink

	openBlock string // ID of the selected calendar block
}

// rotaView is the part of the rota page that is shown below its toolbar.
type rotaView string

const (
	weekView   rotaView = ""
	shiftsView rotaView = "shifts"
	formView   rotaView = "form"
	importView rotaView = "import"
	swapView   rotaView = "swap"
	feedView   rotaView = "feed"
)

// Link returns the URL of a view of the same department and week.
func (data *rotaData) Link(view rotaView) string {
	return "/rota/" + data.ID + "?week=" + data.Monday + wording.Either(view == weekView, "", "&view="+string(view))
}

// permittedView returns the requested view if the user can use it, or else the week.
func (data *rotaData) permittedView() rotaView {
	permitted := false
	switch data.View {
	case shiftsView, formView, importView:
		permitted = data.MayChange && data.Field != "rota"
	case swapView:
		permitted = data.Swap != nil && len(data.Swap.Own) > 0
	case feedView:
		permitted = data.Swap != nil || data.Feed.On
	}

	if !permitted {
		return weekView
	}
	return data.View
}

// shiftRow is a shift definition, which may recur.
type shiftRow struct {
	Index      int
	Who        string
	When       string
	Place      string
	Over, Edit bool // the shift has ended; the form can edit it
}

// RotaPage handles GET /rota and /rota/{id}. ?week=DATE selects the week and ?view= a rotaView.
// ?edit=N loads a shift into the form, ?open= opens a block's panel, and ?date= starts a new shift.
func (p *Pages) RotaPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q := r.URL.Query()
	data := rotaData{View: rotaView(q.Get("view")), Form: shiftForm{Index: q.Get("edit")}, openBlock: q.Get("open")}
	if q.Has("edit") {
		data.View = formView
	} else if day, err := rota.ParseDate(q.Get("date")); err == nil {
		data.NewOn = rota.DateOf(day)
		data.Form = shiftForm{Date: rota.FormatISODate(day), From: form.PadNightTime(q.Get("from")), To: form.PadNightTime(q.Get("to")), filled: true}
	}
	return p.showRota(w, r, who, data, nil)
}

func (p *Pages) showRota(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data rotaData, formErr error,
) error {
	page := session.Page{Title: "Rota", Section: "/rota", Scripts: []string{"rota.js"}, Data: &data, Err: formErr}
	return p.Show(w, r, who, "rota", page, func(rd desk.Reader) error {
		dept, err := p.rotaDepartment(rd, r, who, &data)
		if dept == nil || err != nil {
			return err
		}

		schedule, errRota := rd.Rota(dept.ID)
		calendar, errCalendar := rd.Calendar(dept.ID)
		if err := errors.Join(errRota, errCalendar); err != nil {
			return err
		}

		data.Feed.On = data.Feed.On || len(rd.AccountData(feedNamespace, feedItem)) > 0
		people := session.ReadColleagues(rd, dept.ID, desk.RoleTrainee, shiftOwner(schedule.Shifts, &data.Form))
		data.ID = dept.ID
		data.Name = dept.Name
		data.Zone = wording.ZoneLabel(rota.Zone(dept))
		data.Version = schedule.Version
		data.MayChange = who.Manages(dept.ID)
		names := rd.StaffNames()

		if data.MayChange {
			data.fillShifts(schedule.Shifts, names, rota.Today(*dept, p.Config.Now()))
			data.Shifts, data.Paging = session.Paginate(r, "/rota/"+dept.ID, "page", data.Shifts, session.PageSize)
			data.Skipped = skippedStaff(rd, schedule, rota.Today(*dept, p.Config.Now()))
			data.fillForm(schedule.Shifts, dept.ID, people)
		} else {
			data.NewOn = time.Time{}
		}

		monday := selectedMonday(r, rota.Today(*dept, p.Config.Now()))
		data.Monday = rota.FormatISODate(monday)
		data.Swap = p.readSwaps(rd, who, dept, calendar, schedule, people, r.FormValue("shift"))
		data.View = data.permittedView()
		if data.View == weekView {
			data.Week, err = data.readWeek(rd, who.Account, *dept, schedule.Shifts, monday, p.Config.Now())
		}
		return err
	})
}

// rotaDepartment returns the department named in the path. It falls back to the default department,
// or to the user's first one if they are not a member. It returns nil if there are no departments.
func (p *Pages) rotaDepartment(
	rd desk.Reader, r *http.Request, who *session.Identity, data *rotaData,
) (*desk.Department, error) {
	views := rd.DepartmentNames()
	if len(views) == 0 {
		return nil, nil
	}

	id := cmp.Or(r.PathValue("id"), form.DefaultOrFirstDepartment(views))
	if r.PathValue("id") == "" && len(who.Departments) > 0 && !who.Serves(id) {
		id = who.Departments[0]
	}

	data.Departments = form.DepartmentChoices(views, id)
	return rd.Department(id)
}

// selectedMonday returns the first day of the week in ?week=, or of the current week.
func selectedMonday(r *http.Request, today desk.Day) desk.Day {
	day, err := rota.ParseDate(r.FormValue("week"))
	if err != nil {
		day = today
	}
	return day - desk.Day((day.Weekday()+6)%7)
}

// fillShifts lists the shift definitions by staff name, with ended ones last.
func (data *rotaData) fillShifts(shifts []desk.Shift, names func(string) string, today desk.Day) {
	for i := range shifts {
		shift := &shifts[i]
		data.Shifts = append(data.Shifts, shiftRow{
			Index: i,
			Who:   names(shift.Staff),
			When:  describeShift(shift),
			Place: shift.Location,
			Over:  shift.Last != 0 && shift.Last < today,
			Edit:  editableInForm(shift),
		})
	}

	slices.SortStableFunc(data.Shifts, func(a, b shiftRow) int {
		return cmp.Or(form.BoolToInt(a.Over)-form.BoolToInt(b.Over), strings.Compare(a.Who, b.Who))
	})
}

// skippedStaff names the staff whose current or future shifts give no cover, because they have left.
func skippedStaff(rd desk.Reader, schedule *desk.Rota, today desk.Day) string {
	skips := rd.ShiftSkipFunc(schedule.Department)
	nameOf := rd.StaffNames()

	var names []string
	for _, shift := range schedule.Shifts {
		if skips(shift.Staff) && (shift.Last == 0 || shift.Last >= today) {
			names = append(names, nameOf(shift.Staff))
		}
	}

	slices.Sort(names)
	return wording.List(slices.Compact(names))
}

var isoDateRE = regexp.MustCompile(`\d{4}-\d\d-\d\d`)

// describeShift is like rota.Describe, but writes dates and ranges as the other pages do.
func describeShift(shift *desk.Shift) string {
	text := isoDateRE.ReplaceAllStringFunc(rota.Describe(shift), func(iso string) string {
		date, _ := time.Parse(time.DateOnly, iso) // Describe formatted it
		return date.Format("2 Jan 2006")
	})
	return strings.ReplaceAll(dayCapitaliser.Replace(text), "-", "–")
}

// dayCapitaliser capitalises the days in the result of rota.Describe.
var dayCapitaliser = strings.NewReplacer(
	"mon", "Mon", "tue", "Tue", "wed", "Wed", "thu", "Thu",
	"fri", "Fri", "sat", "Sat", "sun", "Sun", "every", "Every",
)

// SetRota handles POST /rota/{id}: it adds, changes or removes a shift.
func (p *Pages) SetRota(w http.ResponseWriter, r *http.Request, who *session.Identity, schedule *desk.Rota) error {
	typed, err := p.readShift(r, who)
	if r.PostFormValue("do") == "more" {
		return p.showRota(w, r, who, rotaData{View: formView, Form: typed}, err)
	}

	if shift, saved := typed.savedIn(r, schedule); saved && p.IsResubmitted(r, who) {
		return p.DoneWithWarnings(w, r, rotaPath(r, schedule.Department), shiftSavedMessage(&shift), typed.warning)
	}

	var shifts []desk.Shift
	message := ""
	if err == nil {
		shifts, message, err = typed.apply(r, schedule)
	}
	if err == nil {
		// A second click cancels this request, which must still update the calendar.
		err = p.FormManager(r, who).SetRota(context.WithoutCancel(r.Context()), schedule, shifts)
	}
	if err != nil {
		return p.showRota(w, r, who, rotaData{View: formView, Form: typed}, err)
	}

	return p.DoneWithWarnings(w, r, rotaPath(r, schedule.Department), message, typed.warning)
}

// rotaPath returns the URL of a department's rota, preserving the submitted week.
func rotaPath(r *http.Request, department string) string {
	path := "/rota/" + department
	if day, err := rota.ParseDate(r.PostFormValue("week")); err == nil {
		path += "?week=" + rota.FormatISODate(day)
		if rotaView(r.PostFormValue("view")) == shiftsView {
			path += "&view=" + string(shiftsView)
		}
	}
	return path
}
