// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// rotaData is the data of a week of a department's rota. For leads it also has all shifts, and a form.
type rotaData struct {
	form.Mistake
	ID, Name    string
	Zone        string
	Departments []form.Choice
	Week        string // "14 to 20 December 2026"
	Monday      string // ISO dates, for links
	Before      string
	After       string
	Now         bool // it is the current week
	Days        []rotaDay
	Shifts      []shiftRow
	Paging      session.Paging // of the shifts
	Version     uint64
	Form        shiftForm
	MayChange   bool
	Outlook     *rotaOutlook // what the form would change; nil = not requested
	Swap        *swapData    // nil for people who don't work for the department
	Feed        feedData
	Gaps        []string // opening hours of the next seven days for which nobody is on the rota
}

// rotaDay is a day with the people on duty.
type rotaDay struct {
	Name  string // "Monday 14"
	Today bool
	Free  bool // the rota doesn't cover the day: everybody is on duty

	Closed bool // the department is closed: nobody is on duty
	Turns  []rotaTurn
}

type rotaTurn struct {
	Hours, Who, Place string
	Mine, Now         bool
}

// shiftRow is a shift as it was entered.
type shiftRow struct {
	Index      int
	Who        string
	When       string
	Place      string
	Over, Edit bool // it is in the past; the form can edit it
}

// RotaPage handles GET /rota and /rota/{id}; ?week=DATE selects the week, ?edit=N loads a shift into the form.
func (p *Pages) RotaPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showRota(w, r, who, rotaData{Form: shiftForm{Index: r.URL.Query().Get("edit")}}, nil)
}

func (p *Pages) showRota(w http.ResponseWriter, r *http.Request, who *session.Identity, data rotaData, formErr error) error {
	page := session.Page{Title: "Rota", Section: "/rota", Scripts: []string{"rota.js"}, Data: &data, Err: formErr}
	return p.Show(w, r, who, "rota", page, func(rd desk.Reader) error {
		x, err := p.rotaOf(rd, r, who, &data)
		if x == nil || err != nil {
			return err
		}
		all, errRota := rd.Rota(x.ID)
		calendar, errCalendar := rd.Calendar(x.ID)
		if err := errors.Join(errRota, errCalendar); err != nil {
			return err
		}
		data.Feed.On = data.Feed.On || len(rd.AccountData(feedNamespace, feedItem)) > 0
		people := session.ReadColleagues(rd, x.ID, desk.RoleTrainee, staffOf(all.Shifts, &data.Form))
		data.ID, data.Name, data.Zone, data.Version = x.ID, x.Name, x.TimeZone, all.Version
		data.MayChange = runsDepartment(who, x.ID)
		names := rd.StaffNames()
		if data.MayChange {
			if data.Gaps, err = p.unstaffed(rd, x, all.Shifts); err != nil {
				return err
			}
			data.list(all.Shifts, names, rota.Today(*x, p.Config.Now()))
			data.Shifts, data.Paging = session.Cut(r, "/rota/"+x.ID, "page", data.Shifts, session.OnPage)
			data.fill(all.Shifts, x.ID, people)
		}
		data.Swap = p.swaps(rd, who, x, calendar, all, people)
		special := rota.SpecialOf(rd, x.ID)
		return p.week(&data, r, who, x, calendar, special, all.Shifts, names)
	})
}

// rotaOf returns the department of a page: the one in the path, or else the first of the reader's own. It returns nil if there
// is none.
func (p *Pages) rotaOf(rd desk.Reader, r *http.Request, who *session.Identity, data *rotaData) (*desk.Department, error) {
	views := rd.DepartmentNames()
	if len(views) == 0 {
		return nil, nil
	}
	id := cmp.Or(r.PathValue("id"), arrivalDepartment(views))
	if r.PathValue("id") == "" && len(who.Departments) > 0 && !who.Serves(id) {
		id = who.Departments[0]
	}
	data.Departments = choicesOf(views, id)
	return rd.Department(id)
}

// week fills in the week that ?week= selects, or the current one.
func (p *Pages) week(data *rotaData, r *http.Request, who *session.Identity, x *desk.Department, calendar *desk.Calendar, special []rota.Special, shifts []desk.Shift, names func(string) string) error {
	today := rota.Today(*x, p.Config.Now())
	shown := today
	if day, err := rota.ParseDate(r.FormValue("week")); err == nil {
		shown = day
	}
	monday := shown - desk.Day((shown.Weekday()+6)%7)
	turns, err := rota.OpenOccurrences(*x, special, shifts, monday, monday+6)
	if err != nil { // a time zone that this program doesn't know: its rota is read by UTC, as everything of it is
		elsewhere := *x
		elsewhere.TimeZone = ""
		if turns, err = rota.OpenOccurrences(elsewhere, special, shifts, monday, monday+6); err != nil {
			return err
		}
	}
	data.Monday, data.Before, data.After = isoDate(monday), isoDate(monday-7), isoDate(monday+7)
	data.Week = rota.DateOf(monday).Format("2 January") + " to " + rota.DateOf(monday+6).Format("2 January 2006")
	if rota.DateOf(monday).Month() == rota.DateOf(monday+6).Month() {
		data.Week = rota.DateOf(monday).Format("2") + " to " + rota.DateOf(monday+6).Format("2 January 2006")
	}
	first, last := rota.Span(shifts)
	data.Now = monday <= today && today <= monday+6
	now := p.Config.Now()
	for day := monday; day < monday+7; day++ {
		row := rotaDay{Name: rota.DateOf(day).Format("Monday 2"), Today: day == today}
		row.Closed = rota.ClosedOn(*x, special, day)
		row.Free = len(shifts) == 0 || day < first || last != 0 && day > last || rota.Free(*x, calendar, day)
		for _, t := range turns {
			if t.Day == day {
				row.Turns = append(row.Turns, rotaTurn{
					Hours: rota.Clock(t.Shift.From) + "–" + rota.Clock(t.Shift.To), Who: names(t.Staff), Place: t.Place,
					Mine: t.Staff == who.Account, Now: !now.Before(t.From) && now.Before(t.To),
				})
			}
		}
		data.Days = append(data.Days, row)
	}
	return nil
}

// isoDate writes a day as forms and links have it: 2026-12-24.
func isoDate(day desk.Day) string { return rota.DateOf(day).Format(time.DateOnly) }

// list fills in all shifts as they were entered, past ones last.
func (data *rotaData) list(shifts []desk.Shift, names func(string) string, today desk.Day) {
	for i := range shifts {
		shift := &shifts[i]
		data.Shifts = append(data.Shifts, shiftRow{
			Index: i, Who: names(shift.Staff), When: dayWords.Replace(rota.Describe(shift)), Place: shift.Place,
			Over: shift.Last != 0 && shift.Last < today, Edit: formable(shift),
		})
	}
	slices.SortStableFunc(data.Shifts, func(a, b shiftRow) int {
		return cmp.Or(number(a.Over)-number(b.Over), strings.Compare(a.Who, b.Who))
	})
}

// dayWords capitalises the days in the result of rota.Describe.
var dayWords = strings.NewReplacer("mon", "Mon", "tue", "Tue", "wed", "Wed", "thu", "Thu", "fri", "Fri", "sat", "Sat", "sun", "Sun", "every", "Every")

// SetRota handles POST /rota/{id}: it adds, changes or removes a shift.
func (p *Pages) SetRota(w http.ResponseWriter, r *http.Request, who *session.Identity, all *desk.Rota) error {
	typed, err := p.readShift(r, who)
	var shifts []desk.Shift
	said := ""
	if err == nil {
		shifts, said, err = typed.change(r, all)
	}
	if err == nil {
		err = p.manage(r, who).SetRota(r.Context(), all, shifts)
	}
	if err != nil {
		return p.showRota(w, r, who, rotaData{Form: typed}, err)
	}
	return p.Done(w, r, rotaPath(r, all.Department), said)
}

// rotaPath returns the path of a department's rota, in the week from which a form was sent.
func rotaPath(r *http.Request, department string) string {
	path := "/rota/" + department
	if day, err := rota.ParseDate(r.PostFormValue("week")); err == nil {
		path += "?week=" + isoDate(day)
	}
	return path
}

// ImportRota handles POST /rota/{id}/import: the shifts of a file replace the existing ones.
func (p *Pages) ImportRota(w http.ResponseWriter, r *http.Request, who *session.Identity, all *desk.Rota) error {
	read, err := p.readRotaFile(r, who, all.Department)
	if err == nil {
		err = p.manage(r, who).SetRota(r.Context(), all, read.Shifts)
	}
	var wrong form.Mistake
	if err := wrong.Take(err); err != nil {
		return err
	}
	if wrong.Error != "" {
		return p.showRota(w, r, who, rotaData{}, form.Wrong(wrong.Error, "file").Err())
	}
	return p.Done(w, r, rotaPath(r, all.Department), "The file is the rota now: "+fileSays(all.Shifts, read))
}

// remarks says which lines of a file were not understood. The first few are enough to find the rest.
func remarks(in rota.Imported) string {
	out := ""
	for i, m := range in.Remarks {
		if i == 3 {
			return out + fmt.Sprintf(" And %d more.", len(in.Remarks)-i+in.More)
		}
		if m.Line > 0 {
			out += fmt.Sprintf(" Line %d: %s.", m.Line, m.Text)
		} else {
			out += " " + m.Text + "."
		}
	}
	return out
}
