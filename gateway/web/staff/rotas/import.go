// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// ImportRota handles POST /rota/{id}/import, which replaces the shifts from the file's first date on.
func (p *Pages) ImportRota(w http.ResponseWriter, r *http.Request, who *session.Identity, schedule *desk.Rota) error {
	file := &upload{}
	plan, err := p.planImport(w, r, who, schedule, file)
	if err == nil {
		err = form.RequireEncoding(r, &plan.Report)
	}
	if err == nil {
		err = form.RequireAnswers(&plan.Report)
	}
	if err == nil {
		err = plan.Apply(r.Context(), p.importerFor(r, who), func(int, int) {})
	}

	var wrong form.ValidationError
	if err := wrong.CaptureError(err); err != nil {
		return err
	}
	if wrong.Error != "" {
		p.stage(r, who, file, &plan.Report)
		data := rotaData{View: importView, Upload: *file, Mapping: form.NewMapping(&plan.Report, rotaFields, form.ReadMapping(r))}
		return p.showRota(w, r, who, data, form.Invalid(wrong.Error, "file").Err())
	}

	p.discardStaged(r, who, schedule.Department)
	message := "Rota imported: " + plan.Rota.Summary("added") + formatRotaWarnings(plan.Report)
	return p.RedirectWithSuccess(w, r, rotaPath(r, schedule.Department), message)
}

// planImport reads the form's file into file, and plans its import. An unusable file yields a validation
// error. The plan is never nil.
func (p *Pages) planImport(
	w http.ResponseWriter, r *http.Request, who *session.Identity, schedule *desk.Rota, file *upload,
) (*importer.Plan, error) {
	session.ExtendImportDeadline(w)
	if err := p.readUpload(r, who, schedule.Department, file); err != nil {
		return &importer.Plan{}, err
	}

	d := p.importerFor(r, who)
	plan, err := d.Plan(r.Context(), desk.ImportedRota, file.open(r))
	if choices, added := form.WithPresetEncoding(file.Columns, err); added {
		file.Columns = choices
		plan, err = d.Plan(r.Context(), desk.ImportedRota, file.open(r))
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

// importerFor returns an importer.Importer that acts as the user. Only saving the rota uses the form's key.
func (p *Pages) importerFor(r *http.Request, who *session.Identity) *importer.Importer {
	return &importer.Importer{
		Store:   p.Store,
		Actor:   who.Actor,
		SetRota: p.FormManager(r, who).SetRota,
		Do: func(ctx context.Context, c desk.Command) (desk.Result, error) {
			return p.Do(ctx, who.Actor, desk.IdempotencyKey{}, c)
		},
	}
}

// formatRotaWarnings describes the first three lines that could not be parsed, and counts the rest.
func formatRotaWarnings(in sheet.Report) string {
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

// rotaFields alternates the keys and labels of the fields in rotafile.Headings.
var rotaFields = []string{
	"who", "Person or title", "given name", "First name", "family name", "Last name", "email", "Email",
	"date", "Date", "days", "Weekdays", "from", "Start", "to", "End", "times", "Start and end", "end date", "End date",
	"status", "Shift kind", "place", "Location", "notes", "Notes", "absent", "Absent or cancelled",
	"substitute", "Substitute", "all day", "All day", "show as", "Show time as", "hours", "Paid hours",
	"first", "First day", "last", "Last day", "except", "Exceptions",
	sheet.DayHeading, "Day heading (grid)", sheet.TimeHeading, "Time heading (grid)", sheet.PersonHeading, "Person heading (grid)",
}
