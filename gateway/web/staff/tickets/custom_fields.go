// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// fieldInputPrefix starts the form input name of a custom field.
const fieldInputPrefix = "field."

// fieldView is a custom field with its value.
type fieldView struct {
	Input   string // form input name; "" if staff can't edit it
	Label   string
	Value   string
	Options []form.Choice // none = free text
}

// fieldViews returns a department's editable fields, its other fields that have a value, and the values
// from other departments.
func fieldViews(d *desk.Department, values []desk.FieldValue) (out []fieldView) {
	editable := d.EditableFields()
	for _, f := range d.AllFields() {
		v := fieldView{Label: f.Title(), Value: d.FieldValue(values, f.Name)}
		if slices.ContainsFunc(editable, func(e desk.CustomField) bool { return e.Name == f.Name }) {
			v.Input = fieldInputPrefix + f.Name
			for _, option := range f.Choices {
				v.Options = append(v.Options, form.NewChoice(option, f.OptionLabel(option), option == v.Value))
			}
		}

		if v.Input != "" || v.Value != "" {
			out = append(out, v)
		}
	}

	for _, v := range d.ValuesFromOtherDepartments(values) {
		out = append(out, fieldView{Label: v.Name, Value: v.Value})
	}
	return out
}

// postedFields returns the custom field values in a parsed form.
func postedFields(r *http.Request) (out []desk.FieldValue) {
	for _, input := range slices.Sorted(maps.Keys(r.PostForm)) {
		if name, ok := strings.CutPrefix(input, fieldInputPrefix); ok {
			out = append(out, desk.FieldValue{Name: name, Value: form.Field(r, input)})
		}
	}
	return out
}

// SetFields handles POST /tickets/{ticket}/fields.
func (p *Pages) SetFields(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	_, err := p.ops(r, who).SetFields(r.Context(), n, postedFields(r))
	return p.finish(w, r, n, "Field updated.", err)
}
