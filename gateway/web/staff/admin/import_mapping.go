// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// mappingForm is the template data for matching a file's columns and mapping its values.
type mappingForm struct {
	Columns  []columnChoice
	Encoding *encodingChoice // nil unless the file needs one
	Doubts   []doubtChoice
	Cards    []valueCard
	Unmapped int
	Hidden   []desk.FieldValue // choices for values that are not listed at present
	RowsPath string            // the page that lists a value's rows; "" if there is none

	Unrecognised []string // headings of the ignored columns to ask about
	Ignored      []string // those of the others, unless a warning names them

	Missing sheet.Column // a heading and the label for a required field that has no column
}

// RequiresAnswers reports whether the browser must hold back the form while a doubt is open. That is so if
// the file is not staged, because the response would clear the file input.
func (m *mappingForm) RequiresAnswers() bool { return m.RowsPath == "" }

// columnChoice maps a column of the file to a field.
type columnChoice struct {
	Heading, Examples string
	Choices           []form.Choice
	Maybe             string // label of a field that an ignored column may hold
	Undecided         bool   // ignored by default, not by the user
}

// noChoice is the value of the placeholder for a column that has no default.
const noChoice = "?"

// valueCard maps the values of one column.
type valueCard struct {
	*sheet.ValueColumn
	Rows []valueChoice
}

type valueChoice struct {
	*sheet.Value
	Key, Label string
	Choices    []form.Choice // the value "" keeps the preselection or the safe outcome
	Suggested  string        // label of Suggestion
}

// newMappingForm builds the form for a report. fields alternates the keys and labels of the fields.
func newMappingForm(report *sheet.Report, fields []string, choices []desk.FieldValue) *mappingForm {
	m := &mappingForm{Unmapped: report.Unmapped(), Encoding: newEncodingChoice(report.EncodingQuestion)}
	options := append([]string{"", "Ignore"}, fields...)
	overrides := sheet.OverridesFrom(choices)
	m.listIgnored(report, overrides)
	if i := slices.Index(fields, report.MissingField); i >= 0 {
		m.Missing = sheet.Column{Heading: report.MissingField, Holds: fields[i+1]}
	}

	for _, c := range report.Columns {
		column := columnChoice{Heading: c.Heading, Examples: report.Examples[c.Heading], Choices: form.Choices(c.Holds, options...)}
		_, chosen := overrides[sheet.Key(c.Heading)]
		column.Undecided = c.Holds == "" && !chosen
		if c.Heading == report.MustChoose { // so that Ignore is a choice
			column.Undecided = false
			column.Choices = form.Choices(noChoice, append([]string{noChoice, "Choose…"}, options...)...)
		}

		if i := slices.Index(fields, report.MayHold(c.Heading)); i >= 0 {
			column.Maybe = fields[i+1]
		}
		m.Columns = append(m.Columns, column)
	}

	listed := map[string]bool{sheet.EncodingKey: true}
	for _, d := range report.Doubts {
		listed[sheet.AnswerKey(d.ID)] = true
		m.Doubts = append(m.Doubts, newDoubtChoice(d))
	}
	for _, c := range report.Values {
		card := valueCard{ValueColumn: c}
		for _, v := range c.Values {
			row := newValueChoice(c, v)
			listed[row.Key] = true
			card.Rows = append(card.Rows, row)
		}
		m.Cards = append(m.Cards, card)
	}

	for _, c := range choices {
		if sheet.IsValueKey(c.Name) && !listed[c.Name] {
			m.Hidden = append(m.Hidden, c)
		}
	}
	return m
}

// listIgnored sets Unrecognised and Ignored, so that the page mentions each ignored column once.
func (m *mappingForm) listIgnored(report *sheet.Report, overrides sheet.Overrides) {
	var toAsk []string
	if report.MustChoose == "" && report.MissingField == "" && report.NeedsColumnReview(overrides) {
		toAsk = report.UnmappedColumns(overrides)
	}

	for _, heading := range report.Unread {
		quoted := fmt.Sprintf("«%.60s»", heading)
		switch {
		case slices.ContainsFunc(report.Remarks, func(r sheet.Warning) bool { return r.Line == 0 && strings.Contains(r.Text, quoted) }):
		case slices.Contains(toAsk, heading):
			m.Unrecognised = append(m.Unrecognised, heading)
		default:
			m.Ignored = append(m.Ignored, heading)
		}
	}
}

func newValueChoice(c *sheet.ValueColumn, v *sheet.Value) valueChoice {
	row := valueChoice{Value: v, Key: sheet.ValueKey(c.Heading, v.Text), Label: cmp.Or(v.Text, "Empty")}
	if c.Heading == sheet.AllRows {
		row.Label = "Every row"
	}

	if v.Preset == "" {
		row.Choices = []form.Choice{{Name: c.Options[0].Label + " (default)", On: !v.Chosen}}
	}
	for _, o := range c.Options {
		choice := form.Choice{Value: o.ID, Name: o.Label, On: v.Mapped() && o.ID == v.Choice}
		if o.ID == v.Preset {
			choice.Value = ""
		}
		if o.ID == v.Suggestion {
			row.Suggested = o.Label
		}
		row.Choices = append(row.Choices, choice)
	}
	return row
}

// readMapping returns the choices in a mappingForm. A suggestion's button has the name of its select.
//
// Leaving a column at Ignore is not a choice. Otherwise, mapping one column would keep the importer
// from examining the others, which may restrict access.
func readMapping(r *http.Request) []desk.FieldValue {
	undecided := map[string]bool{}
	for _, heading := range r.PostForm["undecided"] {
		undecided[form.Line(heading)] = true
	}

	choices := slices.DeleteFunc(fieldPairs(r, "heading", "holds"), func(c desk.FieldValue) bool {
		return c.Value == noChoice || (c.Value == "" && undecided[c.Name])
	})
	for _, key := range slices.Sorted(maps.Keys(r.PostForm)) {
		if option := cmp.Or(r.PostForm[key]...); sheet.IsValueKey(key) && option != "" {
			choices = append(choices, desk.FieldValue{Name: key, Value: option})
		}
	}
	return choices
}

// importReview is the template data for the tabs and the result of a staged import.
type importReview struct {
	Tab      string // "", "rows" or "warnings"
	Path     string // ends with "?" or "&"
	Count    int    // new or changed items
	Warnings int
	Outcomes []importer.Outcome
	Submit   string
	Undo     bool

	// The Rows tab lists either items, or the rows that have a value.
	Items []importer.Row
	Value *valueChoice
	Total int
}

// Label returns an outcome's name as the heading of a count.
func (importReview) Label(o importer.Outcome) string {
	return strings.ToUpper(o.Name[:1]) + o.Name[1:] + "s"
}

func newImportReview(r *http.Request, data *importData) *importReview {
	k := data.Kind
	v := &importReview{Path: k.Path + "/" + data.Kept + "?", Undo: k.kind != desk.ImportedPatrons}
	if k.kind == desk.ImportedSavedReplies && data.Shared {
		v.Path += "shared=1&"
	}
	data.Mapping.RowsPath = v.Path

	plan := data.Plan
	if plan == nil {
		return v
	}

	v.Count = plan.New + plan.Changed
	if c := plan.Conversations; c != nil {
		v.Count = c.New
	}
	v.Warnings = len(plan.Remarks) + plan.More
	v.Outcomes = plan.Outcomes()

	switch k.kind {
	case desk.ImportedFAQs:
		v.Submit = fmt.Sprintf("Import %d, publish %d", v.Count, plan.Published())
	case desk.ImportedStaff:
		v.Submit = "Create " + wording.CountPlain(v.Count, "account")
	case desk.ImportedChats:
		v.Submit = "Import " + wording.CountPlain(v.Count, strings.TrimSuffix(string(plan.Conversations.Kind), "s"))
	case desk.ImportedPatrons: // Count leaves out those who stay or are removed
		v.Submit = "Import patrons"
	default:
		v.Submit = "Import " + wording.CountPlain(v.Count, importer.KindOf(k.kind).Noun)
	}

	query := r.URL.Query()
	if tab := query.Get("tab"); tab == "rows" || tab == "warnings" {
		v.Tab = tab
	}
	if v.Tab == "rows" {
		v.selectRows(data, query.Get("outcome"), query.Get("value"))
	}
	return v
}

func (v *importReview) selectRows(data *importData, outcome, valueKey string) {
	for _, card := range data.Mapping.Cards {
		if i := slices.IndexFunc(card.Rows, func(row valueChoice) bool { return row.Key == valueKey }); i >= 0 {
			v.Value = &card.Rows[i]
			return
		}
	}

	items := data.Plan.RowsWith(outcome)
	v.Total = v.Count
	if outcome != "" {
		v.Total = len(items)
	}
	v.Items = items[:min(len(items), sheet.MaxListedRows)]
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
