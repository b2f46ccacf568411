// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MaxFields is how many closing fields a department may have.
const MaxFields = 3

// ClosingField defines a field that a department's staff fill in when they close a chat.
type ClosingField struct {
	Name     string   // a word: letters, digits, dot, dash, underscore
	Label    string   // shown to staff; "" = Name
	Choices  []string // none = any text
	Required bool
}

// Field is a named value, such as that of a closing field.
type Field struct {
	Name  string
	Value string `text:"words"`
}

// checkFields refuses closing fields that are malformed or too many.
func checkFields(fields []ClosingField) error {
	var names []string
	for _, f := range fields {
		badChoice := slices.ContainsFunc(f.Choices, func(v string) bool { return !isPlainText(v, 100) })
		badName := !validName(f.Name) || slices.Contains(names, f.Name)
		if badName || checkShort(f.Label, "", 100) != nil || badChoice || len(f.Choices) > 50 {
			return refuseField(Invalid, "fields")
		}
		names = append(names, f.Name)
	}

	if len(fields) > MaxFields {
		return refuseField(Invalid, "fields")
	}
	return nil
}

// setFields stores the values of closing fields; an empty value removes one. The caller stores the chat.
func (s *state) setFields(chat *Chat, fields []Field) error {
	d := s.closingRules(chat)
	for _, f := range fields {
		i := -1
		if d != nil {
			i = slices.IndexFunc(d.Fields, func(c ClosingField) bool { return c.Name == f.Name })
		}
		if i < 0 || checkShort(f.Value, "", 200) != nil {
			return fieldRefusal(chat, f.Name)
		}
		if c := d.Fields[i].Choices; f.Value != "" && len(c) > 0 && !slices.Contains(c, f.Value) {
			return fieldRefusal(chat, f.Name)
		}

		chat.Fields = slices.DeleteFunc(chat.Fields, func(o Field) bool { return o.Name == f.Name })
		if f.Value != "" {
			chat.Fields = append(chat.Fields, f)
		}
	}

	return nil
}

// checkRequired returns a refusal if a chat lacks a required closing field.
func checkRequired(d *Department, chat *Chat) error {
	if d == nil {
		return nil
	}

	for _, c := range d.Fields {
		if c.Required && !slices.ContainsFunc(chat.Fields, func(f Field) bool { return f.Name == c.Name }) {
			return fieldRefusal(chat, c.Name)
		}
	}
	return nil
}

func fieldRefusal(chat *Chat, name string) *Error {
	return &Error{Code: Invalid, Field: "field." + name, Chat: chat.Number}
}
