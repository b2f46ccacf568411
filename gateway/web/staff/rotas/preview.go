// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/rotafile"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// rotaPreview describes the effect of a change before it is saved.
type rotaPreview struct {
	rota.DutyPreview
	Note  string `json:"note"`  // summary of an uploaded file's changes
	Error string `json:"error"` // validation error

	Columns  string   `json:"columns"` // how an uploaded table's columns were mapped
	Warnings []string `json:"warnings"`
}

// describeFile adds the column mapping and all warnings of an uploaded file.
func (p *rotaPreview) describeFile(report sheet.Report, ignored []string) {
	var mapped []string
	for _, c := range report.Columns {
		if c.Holds != "" {
			mapped = append(mapped, fmt.Sprintf("«%s» as %s", c.Heading, c.Holds))
		}
	}
	if len(mapped) > 0 {
		p.Columns = "Columns: " + strings.Join(mapped, "; ") + "."
	}
	if len(ignored) > 0 {
		p.Columns += " Ignored columns: «" + strings.Join(ignored, "», «") + "»."
	}

	for _, m := range report.Remarks {
		if m.Line > 0 {
			m.Text = fmt.Sprintf("Line %d: %s", m.Line, m.Text)
		}
		p.Warnings = append(p.Warnings, m.Text+".")
	}
	if report.More > 0 {
		p.Warnings = append(p.Warnings, fmt.Sprintf("And %d more.", report.More))
	}
}

// MaxRotaFile is the maximum size of a rota upload form, in bytes.
const MaxRotaFile = rotafile.MaxFile + 64<<10

// PreviewRota handles POST /rota/{id}/preview, which shows the effect of a shift or an uploaded
// file without saving. The page's script requests it as JSON while the user edits the form.
func (p *Pages) PreviewRota(w http.ResponseWriter, r *http.Request, who *session.Identity, schedule *desk.Rota) error {
	out := &rotaPreview{}
	data := rotaData{View: formView}
	var shifts []desk.Shift
	var err error

	if _, _, fileErr := r.FormFile("file"); fileErr == nil {
		data.View = importView
		var plan *importer.Plan
		plan, err = p.planImport(r, who, schedule)
		shifts = plan.Rota.Rota()
		out.Note = plan.Rota.Summary("added")
		data.Mapping = form.NewMapping(&plan.Report, rotaFields, form.ReadMapping(r))
		out.describeFile(plan.Report, data.Mapping.Ignored)
	} else {
		data.Form, err = p.readShift(r, who)
		if err == nil {
			shifts, _, err = data.Form.apply(r, schedule)
		}
		if data.Form.warning != "" {
			out.Warnings = []string{data.Form.warning}
		}
	}

	if err == nil {
		err = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
			dept, err := rd.Department(schedule.Department)
			if err == nil {
				out.DutyPreview, err = rota.Preview(rd, *dept, shifts, p.Config.Now())
			}
			return err
		})
	}

	var wrong form.ValidationError
	if err := wrong.CaptureError(err); err != nil {
		return err
	}
	if strings.Contains(r.Header.Get("Accept"), "application/json") {
		out.Error = wrong.Error
		return session.WriteJSON(w, out)
	}
	if wrong.Error == "" {
		data.Outlook = out
	}

	return p.showRota(w, r, who, data, form.Invalid(wrong.Error, wrong.Field).Err())
}

// LoadEditableRota loads the rota named in the request path and checks that the user may edit it.
func (p *Pages) LoadEditableRota(r *http.Request, who *session.Identity) (*desk.Rota, error) {
	schedule, err := session.Read(p.Service, r, who, desk.Reader.Rota, r.PathValue("id"))
	if err == nil && !who.Manages(schedule.Department) {
		err = &desk.Error{Code: desk.NotAllowed}
	}
	return schedule, err
}

// apply returns the rota's shifts with the form's change, and a message describing it.
func (f *shiftForm) apply(r *http.Request, schedule *desk.Rota) (shifts []desk.Shift, message string, err error) {
	shifts = slices.Clone(schedule.Shifts)
	index, known := form.Number(f.Index, uint64(max(len(shifts), 1)-1))
	badIndex := f.Index != "" && (!known || len(shifts) == 0)
	stale := r.PostFormValue("edition") != fmt.Sprint(schedule.Version)
	if badIndex || stale {
		return nil, "", form.Conflict(adminops.RotaChanged, "rota").Err()
	}
	if r.PostFormValue("do") == "remove" && f.Index != "" {
		return slices.Delete(shifts, int(index), int(index)+1), "Shift removed.", nil
	}
	if r.PostFormValue("do") == "skip" && f.Index != "" {
		message, err = skipDate(&shifts[index], f.Date)
		return shifts, message, err
	}

	shift, err := f.shift()
	if f.Index == "" {
		shifts = append(shifts, shift)
	} else {
		old := shifts[index]
		if old.From == shift.From && old.To == shift.To {
			f.warning = ""
			f.nightErr = nil
		}
		shift.Archived = old.Archived && shift.Last != 0 && shift.Last <= old.Last
		shifts[index] = shift
	}
	return shifts, shiftSavedMessage(&shift), cmp.Or(err, f.nightErr)
}

func shiftSavedMessage(shift *desk.Shift) string { return "Shift saved: " + describeShift(shift) + "." }

// savedIn returns the form's shift, and whether a rota that has changed once since the form was
// rendered contains it.
func (f *shiftForm) savedIn(r *http.Request, schedule *desk.Rota) (shift desk.Shift, saved bool) {
	if r.PostFormValue("do") != "" || r.PostFormValue("edition") != fmt.Sprint(schedule.Version-1) {
		return shift, false
	}

	shift, err := f.shift()
	if err != nil {
		return shift, false
	}
	missing, _ := rota.DiffShifts(schedule.Shifts, []desk.Shift{shift})
	return shift, len(missing) == 0
}

// planImport plans the import of an upload. An unusable file yields a validation error. The plan is never nil.
func (p *Pages) planImport(r *http.Request, who *session.Identity, schedule *desk.Rota) (*importer.Plan, error) {
	data, err := readUpload(r, "file")
	if err != nil {
		return &importer.Plan{}, form.Invalid("Please choose a calendar (.ics) or a spreadsheet (.csv).", "file").Err()
	}

	read := func(choices []desk.FieldValue) (*importer.Plan, error) {
		f := &importer.File{Body: bytes.NewReader(data), Review: r.PostFormValue("review") != "", Import: desk.Import{
			Columns:     choices,
			Departments: []desk.FieldValue{{Value: schedule.Department}},
			DayFirst:    r.PostFormValue("dates") == "day",
			MonthFirst:  r.PostFormValue("dates") == "month",
			At:          p.Now(),
		}}
		return p.importerFor(r, who).Plan(r.Context(), desk.ImportedRota, f)
	}

	plan, err := read(form.ReadMapping(r))
	if choices, added := form.WithPresetEncoding(form.ReadMapping(r), err); added {
		plan, err = read(choices)
	}
	form.OfferEncodings(&plan.Report, err)

	var ambiguous *rota.AmbiguousDates
	why := ""
	switch {
	case errors.As(err, &ambiguous):
		why = fmt.Sprintf("%s. Please choose the date order, or write it in the file as %s or %s.",
			err, rota.FormatISODate(ambiguous.Day), rota.FormatISODate(ambiguous.Month))
	case errors.As(err, new(*importer.FileError)):
		why = err.Error() + "."
	case err == nil && len(plan.Rota.Shifts) == 0:
		why = "this file has no future shifts." + formatRotaWarnings(plan.Report)
	default:
		return plan, err
	}

	return plan, form.Invalid("Nothing was changed: "+why, "file").Err()
}

func (p *Pages) importerFor(r *http.Request, who *session.Identity) *importer.Importer {
	return &importer.Importer{Store: p.Store, Actor: who.Actor, SetRota: p.FormManager(r, who).SetRota}
}

// rotaFields alternates the keys and labels of the fields in rotafile.Headings.
var rotaFields = []string{
	"who", "Person or title", "given name", "First name", "family name", "Last name", "email", "Email",
	"date", "Date", "days", "Weekdays", "from", "Start", "to", "End", "times", "Start and end", "end date", "End date",
	"status", "Shift kind", "place", "Location", "notes", "Notes", "absent", "Absent or cancelled",
	"substitute", "Substitute", "all day", "All day", "show as", "Show time as", "hours", "Paid hours",
	"first", "First day", "last", "Last day", "except", "Exceptions",
	sheet.DayHeading, "Day heading (grid)", sheet.TimeHeading, "Time heading (grid)", sheet.PersonHeading, "Person heading (grid)",
}
