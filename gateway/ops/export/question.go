// SPDX-License-Identifier: Apache-2.0

package export

import (
	"context"
	"encoding/csv"
	"io"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// questionExportBatch is about how many recorded questions an export reads in one transaction.
const questionExportBatch = 1000

// WriteQuestions writes the recorded questions of the included departments as CSV. It leaves out
// who recorded them, because per-person statistics are opt-in. withText adds a column for their text.
func (x Exporter) WriteQuestions(
	ctx context.Context, actor desk.Actor, f desk.StatsFilter, include func(department string) bool, withText bool, w io.Writer,
) error {
	departments, err := desk.Get(ctx, x.Store, actor, desk.Reader.QuestionDepartments)
	if err != nil {
		return err
	}
	departments = slices.DeleteFunc(departments, func(d *desk.Department) bool { return !include(d.ID) })

	header := []string{
		"\ufeffID", "Time", "Department", "Channel", "Topic", "Location", "Time spent", "Consultation", "Fields", "Ticket",
	}
	if withText {
		header = append(header, "Question")
	}

	out := csv.NewWriter(w)
	if err := out.WriteAll([][]string{header}); err != nil {
		return err
	}

	for _, d := range departments {
		for rest := f; rest.From < rest.To; {
			rows, err := desk.Get(ctx, x.Store, actor, func(rd desk.Reader) (rows [][]string) {
				rows, rest.From = questionRows(rd, d, rest, withText)
				return rows
			})
			if err != nil {
				return err
			}
			if err := out.WriteAll(rows); err != nil {
				return err
			}
		}
	}
	return nil
}

// questionRows returns one batch of rows, and the time at which the next batch starts.
func questionRows(rd desk.Reader, d *desk.Department, f desk.StatsFilter, withText bool) (rows [][]string, next desk.Time) {
	var previous desk.Time
	for q := range rd.RecordedQuestions(d.ID, f.From, f.To) {
		if len(rows) >= questionExportBatch && q.At != previous {
			return rows, q.At
		}

		previous = q.At
		if f.Tag == "" || d.MatchesTag([]string{q.Tag}, f.Tag) {
			row := questionRow(d, q, f.Zone)
			if withText {
				row = append(row, sheet.EscapeFormulas(rd.QuestionText(q.ID)))
			}
			rows = append(rows, row)
		}
	}
	return rows, f.To
}

func questionRow(d *desk.Department, q *desk.RecordedQuestion, zone *time.Location) []string {
	consultation := "no"
	if q.Consultation {
		consultation = "yes"
	}

	row := []string{
		q.ID, q.At.Std().In(zone).Format(time.RFC3339), q.Department, string(q.Channel), d.CurrentTag(q.Tag), q.Location,
		q.Spent.Label(), consultation, fieldsCell(exportedFields(d, q.Fields)), formatNonZero(q.Ticket),
	}
	for i := range row {
		row[i] = sheet.EscapeFormulas(row[i])
	}
	return row
}

// exportedFields maps field names to values, with options under their current names. d may be nil.
func exportedFields(d *desk.Department, values []desk.FieldValue) map[string]string {
	out := map[string]string{}
	for _, v := range values {
		out[v.Name], _ = d.Choice(v)
	}
	return out
}
