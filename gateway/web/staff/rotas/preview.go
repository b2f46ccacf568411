// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"cmp"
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

	if _, _, fileErr := r.FormFile("file"); fileErr == nil || r.PostFormValue("staged") != "" {
		data.View = importView
		var plan *importer.Plan
		plan, err = p.planImport(w, r, who, schedule, &data.Upload)
		if r.PostFormValue("do") == "try" { // the scripts' previews leave the file in its input
			p.stage(r, who, &data.Upload, &plan.Report)
		}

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
