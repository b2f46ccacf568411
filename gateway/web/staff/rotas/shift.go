// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// shiftForm is the form of a shift, as typed.
type shiftForm struct {
	Index    string // index of the shift being edited; "" for a new one
	Staff    string
	People   []form.Choice
	More     bool     // People is truncated, so the form also has a text field
	On       []string // weekdays, "0" = Sunday
	Weekdays []form.Choice
	Date     string // instead of weekdays
	From, To string
	Place    string
	Every    string // repeat interval in weeks
	First    string
	Last     string
	Except   string

	filled   bool   // the values come from the request, not from a stored shift
	warning  string // about the times; set by shift
	nightErr error  // refuses the times unless they are already stored; set by shift
}

// readShift parses the fields of a shift, and looks up a colleague whose name was typed.
func (p *Pages) readShift(r *http.Request, who *session.Identity) (f shiftForm, err error) {
	f = shiftForm{
		Index:  form.Field(r, "index"),
		Staff:  form.Field(r, "staff"),
		On:     r.PostForm["on"],
		Date:   form.Field(r, "date"),
		From:   form.Field(r, "from"),
		To:     form.Field(r, "to"),
		Place:  form.Field(r, "place"),
		Every:  form.Field(r, "every"),
		First:  form.Field(r, "first"),
		Last:   form.Field(r, "last"),
		Except: form.Field(r, "except"),
		filled: true,
	}
	if day, err := rota.ParseDate(f.Date); err == nil && r.PostFormValue("weekly") != "" {
		f.On = []string{strconv.Itoa(int(day.Weekday()))}
		f.First = f.Date
		f.Date = ""
	}

	staff, err := p.Colleague(r, who, "name", "staff", f.Staff)
	if err == nil {
		f.Staff = staff
	}
	return f, err
}

// shiftOwner returns the account in the form, or else that of the shift being edited.
func shiftOwner(shifts []desk.Shift, f *shiftForm) string {
	if at, err := strconv.Atoi(f.Index); f.Staff == "" && err == nil && at >= 0 && at < len(shifts) {
		return shifts[at].Staff
	}
	return f.Staff
}

// shift validates the form and converts it to a desk.Shift.
func (f *shiftForm) shift() (shift desk.Shift, err error) {
	var days []string
	for _, n := range f.On {
		if i, ok := form.Number(n, 6); ok {
			days = append(days, time.Weekday(i).String())
		}
	}

	switch {
	case f.Staff == "":
		return shift, form.Invalid("Please choose a staff member.", "staff").Err()
	case f.Date == "" && len(days) == 0:
		return shift, form.Invalid("Please tick the days, or enter one date.", "date").Err()
	case f.Date != "" && len(days) > 0:
		return shift, form.Invalid("Please choose either weekdays or one date, not both.", "date").Err()
	}

	times, err := rota.ParseShiftTimes(f.From, f.To)
	if rota.IsNightHours(err) {
		f.nightErr = form.Invalid(err.Error()+".", "from").Err()
	} else if err != nil {
		return shift, form.Invalid("Enter times like 9:00 to 17:30. A shift that ends earlier than it begins goes on into the next day.", "from").Err()
	}
	f.warning = times.Warning

	every, ok := form.Number(f.Every, 52)
	if !ok {
		return shift, form.Invalid("Enter the repeat interval as a number of weeks, up to 52.", "every").Err()
	}

	shift, err = rotafile.ParseShift(f.Date+strings.Join(days, " "), f.From, f.To, f.First, f.Last, f.Except)
	if err != nil {
		return shift, form.Invalid("Enter dates like 2026-12-24. The last day can't be before the first. A shift on one date has neither.", "first").Err()
	}

	shift.Staff = f.Staff
	shift.Location = f.Place
	shift.Every = uint16(max(every, 1))
	if shift.Every > 1 && shift.First == 0 {
		return shift, form.Invalid("A shift that repeats every few weeks needs a first day.", "first").Err()
	}
	return shift, nil
}

// skipDate removes one date from a recurring shift, and returns the confirmation.
func skipDate(shift *desk.Shift, date string) (string, error) {
	day, err := rota.ParseDate(date)
	switch {
	case err != nil || !shift.On(day):
		return "", form.Invalid("This shift doesn’t take place on that date.", "rota").Err()
	case len(shift.Except) >= desk.MaxShiftExceptions:
		return "", form.Invalid("This shift has too many exceptions. Edit it and remove the old ones.", "rota").Err()
	}

	shift.Except = append(slices.Clone(shift.Except), day)
	slices.Sort(shift.Except)
	return "Shift removed on " + rota.DateOf(day).Format("Monday 2 January") + ".", nil
}

// editableInForm reports whether the form can represent a shift. Shifts that repeat every N days
// can only be imported.
func editableInForm(shift *desk.Shift) bool { return shift.Days != 0 || shift.Every == 1 }

// fillForm loads the selected shift, unless there is submitted input to preserve, and sets the
// staff and weekday options.
func (data *rotaData) fillForm(shifts []desk.Shift, department string, people session.Colleagues) {
	f := &data.Form
	if !f.filled {
		at, err := strconv.Atoi(f.Index)
		if err != nil || at < 0 || at >= len(shifts) || !editableInForm(&shifts[at]) {
			*f = shiftForm{}
		} else {
			*f = shiftFormOf(&shifts[at], f.Index)
		}
	}

	f.More = people.More
	f.People = people.Only(func(p *desk.Staff) bool {
		return slices.Contains(p.Departments, department) || (p.Account == f.Staff && f.Index != "")
	}).Choices(f.Staff)

	for _, wd := range form.Weekdays() {
		n := strconv.Itoa(int(wd))
		f.Weekdays = append(f.Weekdays, form.NewChoice(n, wd.String(), slices.Contains(f.On, n)))
	}
}

func shiftFormOf(shift *desk.Shift, index string) shiftForm {
	f := shiftForm{
		Index: index,
		Staff: shift.Staff,
		Place: shift.Location,
		From:  form.PadNightTime(rota.FormatTimeOfDay(shift.From)),
		To:    form.PadNightTime(rota.FormatTimeOfDay(shift.To)),
	}

	if shift.First == shift.Last && shift.First != 0 {
		f.Date = rota.FormatISODate(shift.First)
		return f
	}

	f.First = wording.Either(shift.First != 0, rota.FormatISODate(shift.First), "")
	f.Last = wording.Either(shift.Last != 0, rota.FormatISODate(shift.Last), "")
	if shift.Every > 1 {
		f.Every = strconv.Itoa(int(shift.Every))
	}

	for day := range 7 {
		if shift.Days == 0 || shift.Days>>day&1 == 1 {
			f.On = append(f.On, strconv.Itoa(day))
		}
	}

	var except []string
	for _, d := range shift.Except {
		except = append(except, rota.FormatISODate(d))
	}

	f.Except = strings.Join(except, " ")
	return f
}
