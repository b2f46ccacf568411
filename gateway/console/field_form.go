// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// FieldsCommand names the form that edits all custom fields of a chat. It cannot be typed, and only
// PageCommands lists it.
const FieldsCommand = "fields"

// varShown is the prefix of the hidden fields that hold each custom field's value when the form was opened.
const varShown = "shown."

func fieldsCommand() *command {
	return &command{
		name:      FieldsCommand,
		label:     "Edit fields",
		help:      "changes this chat's custom fields",
		minRole:   desk.RoleTrainee,
		needs:     mayAnnotate,
		scope:     scopeChat,
		appliesTo: anyChat,
		offeredIn: func(d *desk.Department) bool { return d != nil && len(d.EditableFields()) > 0 },
		fields:    editableFields,
		readForm:  readChangedFields,
		run:       saveFields,
	}
}

// formCommand returns the command that a form names, or nil.
func (cc *commandContext) formCommand(name string) *command {
	if name == FieldsCommand && cc.in.Conversation.Chat != 0 {
		return fieldsCommand()
	}
	return cc.grammar.lookup(name)
}

// PageCommands is like Commands, for a chat in the browser. There, FieldsCommand replaces the commands
// that set one field.
func (c *Console) PageCommands(ctx context.Context, actor desk.Actor, chat uint64) []CommandInfo {
	commands := c.commands(ctx, actor, Conversation{Chat: chat}, fieldsCommand())
	return slices.DeleteFunc(commands, func(x CommandInfo) bool { return x.Name == "set" || x.Name == "scale" })
}

func editableFields(s *formView) (out []Field) {
	d := s.formDepartment()
	if d == nil {
		return nil
	}

	chat := s.formChats[0]
	for _, custom := range d.EditableFields() {
		if chat.Masked && len(custom.Choices) == 0 { // the desk refuses free text after retention
			continue
		}

		out = append(out, customFieldInputs(custom, d.FieldValue(chat.Fields, custom.Name), false)...)
	}
	return out
}

// customFieldInputs returns the form fields for one custom field, as readChangedFields expects them.
func customFieldInputs(custom desk.CustomField, current string, required bool) []Field {
	f := Field{Var: varField + custom.Name, Label: custom.Title(), Type: TextSingle, Required: required}
	if current != "" {
		f.Values = []string{current}
	}
	if len(custom.Choices) > 0 {
		f.Type = ListSingle
		f.Options = fieldOptions(custom)
		if current != "" && !slices.Contains(custom.Choices, current) {
			f.Options = append(f.Options, Option{Label: current + " (not on the list)", Value: current})
		}
	}
	return []Field{f, {Var: varShown + custom.Name, Type: Hidden, Values: []string{current}}}
}

// readChangedFields reads only the fields that the user changed, so that removed options and
// colleagues' changes to the others survive.
func readChangedFields(inv *invocation, v formValues) string {
	for _, input := range slices.Sorted(maps.Keys(v)) {
		name, ok := strings.CutPrefix(input, varField)
		if ok && v.line(input) != v.line(varShown+name) {
			inv.fields = append(inv.fields, desk.FieldValue{Name: name, Value: v.line(input)})
		}
	}
	return ""
}

func saveFields(cc *commandContext, inv invocation) Response {
	d := cc.department(inv)
	if d == nil {
		return cc.notFound(inv)
	}

	var labels []string
	changes := slices.Clone(inv.fields)
	for i, change := range changes {
		f := d.CustomField(change.Name)
		if f == nil || staffField(d, f.Name) == nil {
			return cc.refusef("Not saved", "the department's fields have changed. Please open the form again.")
		}

		value, _ := d.Choice(change) // the option may have been renamed since the form was opened
		switch {
		case len(value) > desk.MaxFieldValue:
			return cc.refusef("Not saved", "the value of %s is too long.", f.Title())
		case value != "" && len(f.Choices) > 0 && !slices.Contains(f.Choices, value):
			return cc.refusef("Not saved", "%s no longer has the option %s.", f.Title(), wording.Quoted(value, 40))
		}

		changes[i].Value = value
		labels = append(labels, f.Title())
	}

	response := cc.do(inv, &desk.TagChat{Chat: inv.chat, Fields: changes}, "Not saved")
	if len(changes) == 0 {
		return response.withText("No field was changed.")
	}
	return response.withText("Saved: %s", wording.WithFullStop(wording.List(labels)))
}
