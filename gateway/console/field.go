// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/gateway/wording"
)

// FieldType is the kind of a form's field, in the words of XEP-0004 §3.3.
type FieldType string

// The types of fields.
const (
	TextSingle FieldType = "text-single"
	TextMulti  FieldType = "text-multi"
	ListSingle FieldType = "list-single"
	ListMulti  FieldType = "list-multi"
	Boolean    FieldType = "boolean" // "1" or "0"
	Hidden     FieldType = "hidden"
	Fixed      FieldType = "fixed" // only shown
)

// Option is one choice of a list.
type Option struct{ Label, Value string }

// Field is one field of a form.
type Field struct {
	Var      string
	Label    string
	Type     FieldType
	Values   []string // prefilled
	Options  []Option // of lists
	Required bool
}

// values are the answers in a form, by Field.Var.
type values map[string][]string

func (v values) one(name string) string {
	if all := v[name]; len(all) > 0 {
		return all[0]
	}
	return ""
}

// text returns an answer of one or more lines.
func (v values) text(name string) string { return cleaned(strings.Join(v[name], "\n")) }

// line returns an answer as one line.
func (v values) line(name string) string { return wording.OneLine(cleaned(v.one(name))) }

func (v values) yes(name string) bool { return slices.Contains([]string{"1", "true"}, v.one(name)) }

// chosen returns the options chosen from a list, or typed one to a line. It is never nil: choosing nothing is an answer, too.
func (v values) chosen(name string) []string {
	out := []string{}
	for _, value := range v[name] {
		for _, line := range lines(cleaned(value)) {
			if line = strings.TrimSpace(line); line != "" && !slices.Contains(out, line) {
				out = append(out, line)
			}
		}
	}
	return out
}

// readWhy reads the reason for a command.
func readWhy(inv *invocation, v values) string {
	inv.rest = cleaned(v.one(varWhy))
	return ""
}

// readOne reads the one option that a command needs; no is the answer if none was chosen.
func readOne(name, no string) func(*invocation, values) string {
	return func(inv *invocation, v values) string {
		inv.items = v.chosen(name)
		if len(inv.items) != 1 {
			return no
		}
		return ""
	}
}

// readRecipient reads who gets a chat or ticket, and why; no is the answer if nobody was chosen.
func readRecipient(no string) func(*invocation, values) string {
	return func(inv *invocation, v values) string {
		readWhy(inv, v)
		return readOne(varTo, no)(inv, v)
	}
}

// textField returns a field for one line of text.
func textField(label string, required bool) Field {
	return Field{Var: varText, Label: label, Type: TextSingle, Required: required}
}

// only returns the fields function of a form that is always the same.
func only(fields ...Field) func(*formView) []Field {
	return func(*formView) []Field { return fields }
}

func options(names ...string) []Option {
	return mapped(names, func(name string) Option { return Option{Label: name, Value: name} })
}

// Fields that several commands have.
const (
	varChat = "chat"
	varTo   = "to"
	varWhy  = "why"
	varText = "text"
	varName = "name"
)
