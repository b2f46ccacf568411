// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// FieldValue is a named value, such as that of a custom field.
type FieldValue struct {
	Name  string
	Value string `text:"words"`
}

// withValue sets one entry of values in place. An empty value removes the entry.
func withValue(values []FieldValue, v FieldValue) []FieldValue {
	values = slices.DeleteFunc(values, func(old FieldValue) bool { return old.Name == v.Name })
	if v.Value != "" {
		values = append(values, v)
	}
	return values
}

// setValues validates changes against the editable fields of d, which may be nil, and applies them to
// values.
func (s *state) setValues(d *Department, values *[]FieldValue, changes []FieldValue) *Error {
	for _, v := range changes {
		if d == nil || !fieldNamed(d.EditableFields(), v.Name).accepts(v.Value) {
			return &Error{Code: Invalid, Field: "field." + v.Name}
		}

		if _, chosen := d.Choice(v); !chosen {
			v.Value, _ = s.maskLiveField(fieldNamed(d.EditableFields(), v.Name).Title(), v.Value)
		}
		*values = withValue(*values, v)
	}
	return nil
}

// accepts reports whether the field exists and can be set to value.
func (f *CustomField) accepts(value string) bool {
	if f == nil || checkShort(value, "", MaxFieldValue) != nil {
		return false
	}
	return value == "" || len(f.Choices) == 0 || slices.Contains(f.Choices, value)
}

// choiceValues returns the values that select an option of one of the department's fields. They
// hold no personal data, and are kept for statistics after retention and erasure.
func (s *state) choiceValues(department string, values []FieldValue) (chosen []FieldValue) {
	if !slices.ContainsFunc(values, func(v FieldValue) bool { return v.Name != "" }) {
		return nil
	}

	d := get[Department](s, departmentKey(department))
	for _, v := range values {
		if _, ok := d.Choice(v); ok {
			chosen = withValue(chosen, v)
		}
	}
	return chosen
}

// preChatAnswers returns the answers that select an option of a pre-chat question. Free-text
// answers are stored only in the patron's first message. Invalid answers are dropped, so that
// editing a question never turns a patron away.
func (s *state) preChatAnswers(department string, answers []FieldValue) []FieldValue {
	chosen := s.choiceValues(department, answers)
	if len(chosen) == 0 {
		return nil
	}

	questions := loadOr(s.tx, &Department{ID: department}).Questions
	return slices.DeleteFunc(chosen, func(v FieldValue) bool { return fieldIndex(questions, v.Name) < 0 })
}

// mirrorChoices applies the changes to d's multiple-choice fields to values. A ticket and the chat
// or recorded question that it came from count as one question, so they share these values.
func mirrorChoices(d *Department, values, changes []FieldValue) []FieldValue {
	for _, v := range changes {
		if len(d.CustomField(v.Name).Choices) > 0 {
			values = withValue(values, v)
		}
	}
	return values
}

// setFields sets the values of staff fields; an empty value removes one. The caller stores the chat.
func (s *state) setFields(chat *Chat, fields []FieldValue) error {
	d := s.closingRules(chat)
	if refusal := s.setValues(d, &chat.Fields, fields); refusal != nil {
		refusal.Chat = chat.Number
		return refusal
	}
	if len(fields) == 0 {
		return nil
	}

	if chat.Masked {
		if err := checkNoFreeText(d, fields); err != nil {
			return err
		}
	}

	if t := ticketOf(s.tx, chat.Number); t != nil {
		s.mirrorToTicket(d, t.Number, fields)
	}
	return nil
}

func (s *state) mirrorToTicket(d *Department, ticket uint64, changes []FieldValue) {
	if t := s.loadTicket(ticket); t != nil {
		t.Fields = mirrorChoices(d, t.Fields, changes)
		put(s, t)
	}
}

// checkNoFreeText refuses free text. It is for records that retention will not visit (again).
func checkNoFreeText(d *Department, values []FieldValue) error {
	for _, v := range values {
		if _, chosen := d.Choice(v); !chosen && v.Value != "" {
			return refuseField(Invalid, FieldFreeText)
		}
	}
	return nil
}

// SetTicketFields sets the values of staff fields on a ticket. An empty value removes one.
type SetTicketFields struct {
	Ticket uint64
	Fields []FieldValue
}

func (x *SetTicketFields) apply(s *state) (Result, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	d := get[Department](s, departmentKey(t.Department))
	if refusal := s.setValues(d, &t.Fields, x.Fields); refusal != nil {
		return Result{}, refusal
	}
	if t.Masked() {
		if err := checkNoFreeText(d, x.Fields); err != nil {
			return Result{}, err
		}
	}

	if chat := get[Chat](s, chatKey(t.Chat)); chat != nil {
		chat.Fields = mirrorChoices(d, chat.Fields, x.Fields)
		put(s, chat)
	}
	if q := get[RecordedQuestion](s, recordedKey(t.Question)); q != nil {
		q.Fields = mirrorChoices(d, q.Fields, x.Fields)
		put(s, q)
	}
	return s.saveTicket(t, ValueTags, ""), nil
}

// checkRequired returns a refusal if a chat lacks a required custom field.
func checkRequired(d *Department, chat *Chat) error {
	if d == nil {
		return nil
	}

	for _, c := range d.Fields {
		if c.Required && !slices.ContainsFunc(chat.Fields, func(f FieldValue) bool { return f.Name == c.Name }) {
			return fieldRefusal(chat, c.Name)
		}
	}
	return nil
}

func fieldRefusal(chat *Chat, name string) *Error {
	return &Error{Code: Invalid, Field: "field." + name, Chat: chat.Number}
}
