// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// maxAnswerCell is more than a field's label and one of its options can take, in bytes.
const maxAnswerCell = 4 * desk.MaxLabel

// detectAnswers maps the columns that are named after a multiple-choice field.
func detectAnswers(t *sheet.Table, fields map[string][]desk.CustomField) {
	labels := map[string]bool{}
	for _, list := range fields {
		for _, field := range list {
			if len(field.Choices) > 0 {
				labels[sheet.Key(field.Title())] = true
				labels[sheet.Key(field.Name)] = true
			}
		}
	}
	if !slices.ContainsFunc(t.Heads, func(heading string) bool { return labels[sheet.Key(heading)] }) {
		return // saves a pass over the file
	}

	t.Detect(func(heading, _ string) string {
		if labels[heading] {
			return "custom"
		}
		return ""
	})
}

// readAnswers adds the row's values for the department's multiple-choice fields.
func (c *conversation) readAnswers(row sheet.Row, fields []desk.CustomField) {
	for heading, cell := range row.Cells("custom") {
		if cell == "" || strings.HasSuffix(cell, ":") { // unanswered
			continue
		}

		if found := matchAnswer(fields, heading, desk.CutBytes(cell, maxAnswerCell)); len(found) == 1 {
			c.Fields = append(c.Fields, found[0])
		} else {
			c.warn("«%.80s» under «%.60s» is not counted; to count it, first add a multiple-choice field with that label and option",
				cell, heading)
		}
	}
}

// matchAnswer returns the values that a cell can mean. The field's label is the heading or, as in
// LibChat's "Who are you?: Student", precedes the option. An option alone is tried on all fields
// except the READ scale.
func matchAnswer(fields []desk.CustomField, heading, cell string) (found []desk.FieldValue) {
	for _, field := range fields {
		isLabel := func(s string) bool {
			return sheet.Key(s) == sheet.Key(field.Title()) || sheet.Key(s) == sheet.Key(field.Name)
		}
		if isLabel(heading) {
			return fieldValue(&field, cell)
		}
		for i, r := range cell {
			if r == ':' && isLabel(cell[:i]) {
				return fieldValue(&field, strings.TrimLeft(cell[i:], ": "))
			}
		}

		if !field.IsReadScale() {
			found = append(found, fieldValue(&field, cell)...)
		}
	}
	return found
}

// fieldValue returns the value that selects a field's current or former option, if text names one.
func fieldValue(field *desk.CustomField, text string) []desk.FieldValue {
	options := slices.Clone(field.Choices)
	for _, c := range field.Former {
		options = append(options, c.Was)
	}

	if option := textutil.MatchOption(options, text); option != "" {
		return []desk.FieldValue{{Name: field.Name, Value: option}}
	}
	return nil
}
