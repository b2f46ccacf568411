// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/gateway/wording"
)

// FieldType is a data form field type (XEP-0004 §3.3).
type FieldType string

// The supported field types.
const (
	TextSingle FieldType = "text-single"
	TextMulti  FieldType = "text-multi"
	ListSingle FieldType = "list-single"
	ListMulti  FieldType = "list-multi"
	Boolean    FieldType = "boolean" // "1" or "0"
	Hidden     FieldType = "hidden"
	Fixed      FieldType = "fixed" // read-only text
)

// Option is one choice of a list.
type Option struct{ Label, Value string }

// Field is one field of a form.
type Field struct {
	Var      string
	Label    string
	Type     FieldType
	Values   []string // prefilled
	Options  []Option // for ListSingle and ListMulti
	Required bool
}

// formValues holds the submitted values of a form, keyed by Field.Var.
type formValues map[string][]string

func (v formValues) first(name string) string {
	if all := v[name]; len(all) > 0 {
		return all[0]
	}
	return ""
}

// text returns a field's values joined by newlines.
func (v formValues) text(name string) string { return normalizeBody(strings.Join(v[name], "\n")) }

// line returns a field's first value, collapsed to one line.
func (v formValues) line(name string) string { return wording.OneLine(normalizeBody(v.first(name))) }

func (v formValues) checked(name string) bool {
	return slices.Contains([]string{"1", "true"}, v.first(name))
}

// chosen returns the distinct options that were selected, or typed one per line. The result is
// never nil, so that an empty selection differs from no form at all.
func (v formValues) chosen(name string) []string {
	out := []string{}
	for _, value := range v[name] {
		for _, line := range wording.SplitLines(normalizeBody(value)) {
			line = strings.TrimSpace(line)
			if line != "" && !slices.Contains(out, line) {
				out = append(out, line)
			}
		}
	}

	return out
}

// readReason uses the form's reason field as the command's argument.
func readReason(inv *invocation, v formValues) string {
	inv.args = normalizeBody(v.first(varWhy))
	return ""
}

// readOne returns a form reader that requires exactly one option in the named field, and otherwise
// fails with problem.
func readOne(name, problem string) func(*invocation, formValues) string {
	return func(inv *invocation, v formValues) string {
		inv.items = v.chosen(name)
		if len(inv.items) != 1 {
			return problem
		}
		return ""
	}
}

// readRecipient returns a form reader for a recipient and a reason. It fails with problem if no
// recipient was chosen.
func readRecipient(problem string) func(*invocation, formValues) string {
	return func(inv *invocation, v formValues) string {
		readReason(inv, v)
		return readOne(varTo, problem)(inv, v)
	}
}

// textField returns a field for one line of text.
func textField(label string, required bool) Field {
	return Field{Var: varText, Label: label, Type: TextSingle, Required: required}
}

// staticFields returns a command.fields function that always returns the given fields.
func staticFields(fields ...Field) func(*formView) []Field {
	return func(*formView) []Field { return fields }
}

func options(names ...string) []Option {
	return mapSlice(names, func(name string) Option { return Option{Label: name, Value: name} })
}

// Names of form fields shared by several commands.
const (
	varChat = "chat"
	varTo   = "to"
	varWhy  = "why"
	varText = "text"
	varName = "name"
)
