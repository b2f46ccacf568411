// SPDX-License-Identifier: Apache-2.0

package form

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// Mapping is the template data for matching a file's columns and mapping its values.
type Mapping struct {
	Columns  []ColumnChoice
	Encoding *encodingChoice // nil unless the file needs one
	Doubts   []doubtChoice
	Cards    []valueGroup
	Unmapped int
	Hidden   []desk.FieldValue // choices for values that are not listed at present
	RowsPath string            // the page that lists a value's rows; "" if there is none

	Unrecognised []string // headings of the ignored columns to ask about
	Ignored      []string // those of the others, unless a warning names them

	Missing sheet.Column // a heading and the label for a required field that has no column
}

// RequiresAnswers reports whether the browser must hold back the form while a doubt is open. That is so if
// the file is not staged, because the response would clear the file input.
func (m *Mapping) RequiresAnswers() bool { return m.RowsPath == "" }

// ColumnChoice maps a column of the file to a field.
type ColumnChoice struct {
	Heading, Examples string
	Choices           []Choice
	Maybe             string // label of a field that an ignored column may hold
	Undecided         bool   // ignored by default, not by the user
}

// noChoice is the value of the placeholder for a column that has no default.
const noChoice = "?"

// valueGroup maps the values of one column.
type valueGroup struct {
	*sheet.ValueColumn
	Rows []ValueChoice
}

// ValueChoice maps one value of a column to an option.
type ValueChoice struct {
	*sheet.Value
	Key, Label string
	Choices    []Choice // the value "" keeps the preselection or the safe outcome
	Suggested  string   // label of Suggestion
}

// NewMapping builds the form for a report. fields alternates the keys and labels of the fields.
func NewMapping(report *sheet.Report, fields []string, choices []desk.FieldValue) *Mapping {
	m := &Mapping{Unmapped: report.Unmapped(), Encoding: newEncodingChoice(report.EncodingQuestion)}
	options := append([]string{"", "Ignore"}, fields...)
	overrides := sheet.OverridesFrom(choices)
	m.listIgnored(report, overrides)
	if i := slices.Index(fields, report.MissingField); i >= 0 {
		m.Missing = sheet.Column{Heading: report.MissingField, Holds: fields[i+1]}
	}

	for _, c := range report.Columns {
		column := ColumnChoice{Heading: c.Heading, Examples: report.Examples[c.Heading], Choices: Choices(c.Holds, options...)}
		_, chosen := overrides[sheet.Key(c.Heading)]
		column.Undecided = c.Holds == "" && !chosen
		if slices.Contains(report.ColumnsToChoose(), c.Heading) { // so that Ignore is a choice
			column.Undecided = false
			column.Choices = Choices(noChoice, append([]string{noChoice, "Choose…"}, options...)...)
		}

		if i := slices.Index(fields, report.LikelyField(c.Heading)); i >= 0 {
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
		card := valueGroup{ValueColumn: c}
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
func (m *Mapping) listIgnored(report *sheet.Report, overrides sheet.Overrides) {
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

func newValueChoice(c *sheet.ValueColumn, v *sheet.Value) ValueChoice {
	row := ValueChoice{Value: v, Key: sheet.ValueKey(c.Heading, v.Text), Label: cmp.Or(v.Text, "Empty")}
	if c.Heading == sheet.AllRows {
		row.Label = "Every row"
	}

	if v.Preset == "" {
		row.Choices = []Choice{{Name: c.Options[0].Label + " (default)", On: !v.Chosen}}
	}
	for _, o := range c.Options {
		choice := Choice{Value: o.ID, Name: o.Label, On: v.Mapped() && o.ID == v.Choice}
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

// ReadMapping returns the choices in a Mapping. A suggestion's button has the name of its select.
//
// Leaving a column at Ignore is not a choice. Otherwise, mapping one column would keep the importer
// from examining the others, which may restrict access.
func ReadMapping(r *http.Request) []desk.FieldValue {
	undecided := map[string]bool{}
	for _, heading := range r.PostForm["undecided"] {
		undecided[Line(heading)] = true
	}

	choices := slices.DeleteFunc(FieldPairs(r, "heading", "holds"), func(c desk.FieldValue) bool {
		return c.Value == noChoice || (c.Value == "" && undecided[c.Name])
	})
	for _, key := range slices.Sorted(maps.Keys(r.PostForm)) {
		if option := cmp.Or(r.PostForm[key]...); sheet.IsValueKey(key) && option != "" {
			choices = append(choices, desk.FieldValue{Name: key, Value: option})
		}
	}
	return choices
}
