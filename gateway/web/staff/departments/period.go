// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// periodData is the template data for a period's page.
type periodData struct {
	form.ValidationError
	Department  *desk.Department
	Number      uint64 // 0 for a new period
	Seen        string // see form.Fingerprint
	Name        string
	First, Last string // as YYYY-MM-DD
	Days        []openingDay
	MayChange   bool // see managesDepartment
}

// requestedPeriod returns the period whose number is in the query. Without a number, it returns a new one
// with the department's regular hours.
func requestedPeriod(r *http.Request, d *desk.Department) (period desk.Period, found bool) {
	number := r.URL.Query().Get("number")
	if number == "" {
		return desk.Period{Hours: rota.WorkingHours(*d)}, true
	}

	i := slices.IndexFunc(d.Periods, func(p desk.Period) bool { return strconv.FormatUint(p.Number, 10) == number })
	if i < 0 {
		return desk.Period{}, false
	}
	return d.Periods[i], true
}

func holidaysURL(d *desk.Department) string { return "/departments/" + d.ID + "#section-holidays" }

// PeriodPage handles GET /departments/{id}/period?number=N. Without a number, the form adds a period.
func (p *Pages) PeriodPage(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	period, found := requestedPeriod(r, d)
	if !found {
		return session.PageNotFound()
	}

	data := periodData{Department: d, Name: period.Name, Days: openingDays(period.Hours)}
	if period.Number != 0 {
		data.First = rota.FormatISODate(period.First)
		data.Last = rota.FormatISODate(period.Last)
	}
	return p.showPeriod(w, r, who, period, data, nil)
}

func (p *Pages) showPeriod(
	w http.ResponseWriter, r *http.Request, who *session.Identity, stored desk.Period, data periodData, formErr error,
) error {
	data.Number = stored.Number
	data.MayChange = who.Manages(data.Department.ID)
	if stored.Number != 0 {
		data.Seen = form.Fingerprint(stored)
	}

	page := session.Page{Title: cmp.Or(stored.Name, "Add period"), Section: "/departments", Data: &data, Err: formErr}
	page.Scripts = []string{"department.js"}
	return p.Show(w, r, who, "department_period", page, func(rd desk.Reader) error {
		if rd.IsPartner(data.Department.ID) {
			return session.PageNotFound()
		}
		return nil
	})
}

// SetPeriod handles POST /departments/{id}/period?number=N, which adds, changes or removes a period.
func (p *Pages) SetPeriod(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	if !who.Manages(d.ID) {
		return &desk.Error{Code: desk.NotAllowed}
	}

	stored, found := requestedPeriod(r, d)
	if r.PostFormValue("do") == "remove" {
		return p.removePeriod(w, r, who, d, stored)
	}

	data := periodData{Department: d, Name: form.Field(r, "name"), First: form.Field(r, "first"), Last: form.Field(r, "last")}
	first, errFirst := parsePeriodDay(data.First, "first")
	last, errLast := parsePeriodDay(data.Last, "last")
	week, errWeek := parseWeek(r, stored.Hours)
	data.Days = week.days
	period := desk.Period{Number: stored.Number, Name: data.Name, First: first, Last: last, Hours: week.hours}

	err := cmp.Or(errFirst, errLast, errWeek)
	switch {
	case !found:
		err = form.Conflict("This period was removed in the meantime. Save again to add it back.", "").Err()
	case p.IsStaleForm(r, who, form.Fingerprint(stored)):
		err = form.Stale("this period")
	case stored.Number == 0 && !takesPeriods(d):
		err = form.Invalid("This department has no opening hours. Save those first.", "").Err()
	case err == nil:
		err = p.FormManager(r, who).SetPeriod(r.Context(), *d, period)
	}
	if err != nil {
		return p.showPeriod(w, r, who, stored, data, err)
	}

	if last < rota.Today(*d, p.Config.Now()) && last != stored.Last {
		week.warnings = append(week.warnings, "It has already ended: check the year.")
	}

	calendar := "/departments/" + d.ID + "?day=" + rota.FormatISODate(first) + "#section-holidays" // department.ts scrolls to the day
	return p.DoneWithWarnings(w, r, calendar, period.Name+" was saved for "+periodDates(period)+".", week.warnings...)
}

// removePeriod removes stored, which has no number if it is gone already.
func (p *Pages) removePeriod(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department, stored desk.Period) error {
	if stored.Number == 0 {
		return p.RedirectWithSuccess(w, r, holidaysURL(d), "The period was removed.")
	}
	if p.IsStaleForm(r, who, form.Fingerprint(stored)) {
		return p.RedirectWithError(w, r, holidaysURL(d), "Nothing was removed: the period has changed since you opened it.")
	}

	err := p.FormManager(r, who).RemovePeriod(r.Context(), *d, stored.Number)
	return p.Finish(w, r, holidaysURL(d), stored.Name+" was removed.", err)
}

// parsePeriodDay reads the date input called field, which is "first" or "last".
func parsePeriodDay(typed, field string) (desk.Day, error) {
	date, err := time.Parse(time.DateOnly, typed)
	if err != nil || date.Year() < 2000 { // browsers turn a typed "27" into the year 0027
		return 0, form.Invalid("Enter the "+field+" day as a date with a four-digit year.", field).Err()
	}
	return desk.DayOf(date), nil
}
