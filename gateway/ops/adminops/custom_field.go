// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// FieldChange adds, edits, moves or removes a department's custom field. Nil values leave the
// field's settings unchanged.
type FieldChange struct {
	Department string
	Name       string // name or label; a field that doesn't exist is added with this label
	New        bool   // fail if the field exists
	ReadScale  bool   // add the READ scale preset, instead of Name
	PreChat    bool   // a new field is a pre-chat question

	Label    *string
	Options  *[]string // empty = free text
	Renamed  []desk.FormerChoice
	Required *bool
	Position uint64 // from 1; 0 = unchanged
	Remove   bool

	HoldsName *desk.PersonNameFlag
	Multiline *bool
	Ask       *desk.QuestionPlacement
	Routes    []desk.OptionRoute // each replaces the route of its option, named as after Renamed
}

var fieldMessages = errorMessages{
	"fields": fmt.Sprintf("A department can have up to %d staff fields and %d pre-chat questions.",
		desk.MaxStaffFields, desk.MaxFormQuestions),
	desk.FieldRouteDepartment: "An option can only route tickets to an active department of the same library.",
	desk.FieldRouteAssignee:   "An option's assignee must be the username of an active operator, lead or admin of this library, who has not left the department.",
	desk.FieldRouteTag:        "An option's tag must be one that the receiving department allows, of at most 64 characters.",
}

// ChangeField applies c and returns the updated department.
func (m Manager) ChangeField(ctx context.Context, c FieldChange) (*desk.Department, error) {
	d, err := m.Department(ctx, c.Department)
	if err != nil {
		return nil, err
	}

	if err := m.resolveRoutes(ctx, &c); err != nil {
		return nil, err
	}

	if c.HoldsName != nil && !slices.Contains([]desk.PersonNameFlag{desk.PersonNameByLabel, desk.PersonNameYes, desk.PersonNameNo}, *c.HoldsName) {
		return nil, invalid("holds_name", "Choose whether the field holds a name: yes, no or auto.")
	}
	if c.Ask != nil && !c.Ask.Valid() {
		return nil, invalid("ask", "Choose where to ask: both, widget or form.")
	}

	commands, err := c.commands(d)
	if err != nil {
		return nil, err
	}

	for _, command := range commands {
		if err := m.commit(ctx, command, fieldMessages); err != nil {
			return nil, err
		}
		m = m.withSubkey("next")
	}
	return read(ctx, m, desk.Reader.Department, d.ID)
}

func (c FieldChange) commands(d *desk.Department) ([]desk.Command, error) {
	c.Name = wording.OneLine(c.Name)
	if c.ReadScale {
		c.Name = cmp.Or(d.ReadScaleField(), new(desk.ReadScalePreset())).Name
	}

	f, exists := findField(slices.Concat(d.Fields, d.Questions), c.Name)
	isQuestion := slices.ContainsFunc(d.Questions, func(q desk.CustomField) bool { return q.Name == f.Name })
	switch {
	case c.Name == "":
		return nil, invalid("label", "Enter a label.")
	case exists && (c.New || (c.PreChat && !isQuestion)):
		return nil, duplicateField(f)
	case !exists && (c.Remove || len(c.Renamed) > 0):
		return nil, invalid("label", fmt.Sprintf("%s has no field called %.100s.", d.Name, c.Name))
	case c.Remove:
		return []desk.Command{&desk.RemoveCustomField{Department: d.ID, Name: f.Name}}, nil
	case !exists && c.ReadScale:
		f = desk.ReadScalePreset()
	case !exists:
		f = desk.CustomField{Name: newFieldName(d, c.Name), Label: c.Name}
	}

	if c.HoldsName != nil {
		f.HoldsName = *c.HoldsName
	}

	set := &desk.SetCustomField{Department: d.ID, Field: f, PreChat: isQuestion || c.PreChat}
	if c.Ask != nil {
		set.Field.Ask = *c.Ask
	}
	if !set.PreChat && set.Field.Ask != desk.AskEverywhere {
		return nil, invalid("ask", "Only questions for patrons are asked in the widget or on the form.")
	}

	if err := c.edit(set); err != nil {
		return nil, err
	}
	if err := validateField(d, set.Field); err != nil {
		return nil, err
	}

	if c.Position == 0 {
		return []desk.Command{set}, nil
	}
	return []desk.Command{set, &desk.MoveCustomField{Department: d.ID, Name: f.Name, Index: c.Position - 1}}, nil
}

// edit applies the changed settings to set.Field.
func (c FieldChange) edit(set *desk.SetCustomField) error {
	f := &set.Field
	if c.Label != nil {
		f.Label = wording.OneLine(*c.Label)
		if f.Label == "" {
			return invalid("label", "Enter a label.")
		}
	}
	if c.Required != nil {
		f.Required = *c.Required
	}

	options := slices.Clone(f.Choices)
	for _, rename := range c.Renamed {
		i := indexFold(f.Choices, wording.OneLine(rename.Was))
		if i < 0 {
			return invalid("options", fmt.Sprintf("%s has no option called %.100s.", f.Title(), rename.Was))
		}

		options[i] = wording.OneLine(rename.Now)
		if indexFold(f.Choices, options[i]) >= 0 && !strings.EqualFold(options[i], f.Choices[i]) {
			continue // the options were reordered; counts are never merged
		}
		set.Renamed = append(set.Renamed, desk.FormerChoice{Was: f.Choices[i], Now: options[i]})
	}

	if c.Options != nil {
		options = *c.Options
	}
	f.Choices = distinctLabels(options)
	return c.editQuestion(set)
}

func validateField(d *desk.Department, f desk.CustomField) error {
	tooLong := func(s string) bool { return len(s) > desk.MaxLabel }
	const limit = " is too long. The limit is 100 characters in English, and fewer in other scripts."

	other, taken := findField(slices.Concat(d.Fields, d.Questions), f.Title())
	switch {
	case taken && other.Name != f.Name:
		return duplicateField(other)
	case tooLong(f.Label):
		return invalid("label", "The label"+limit)
	case len(f.Choices) > desk.MaxChoices:
		return invalid("options", fmt.Sprintf("A field can have up to %d options.", desk.MaxChoices))
	case slices.ContainsFunc(f.Choices, tooLong):
		return invalid("options", "An option"+limit)
	}
	return nil
}

func duplicateField(f desk.CustomField) error {
	return invalid("label", "The field "+f.Title()+" already has that name.")
}

// findField looks up a field by name or label, ignoring case.
func findField(fields []desk.CustomField, name string) (desk.CustomField, bool) {
	for _, f := range fields {
		if strings.EqualFold(f.Name, name) || strings.EqualFold(f.Label, name) {
			return f, true
		}
	}
	return desk.CustomField{}, false
}

// reservedFieldNames have other meanings in !set, !record and the placeholders of saved replies.
var reservedFieldNames = strings.Fields("name email subject state status number me page department location time at consultation")

// newFieldName derives an unused name from a label. A retired field with that label is restored.
func newFieldName(d *desk.Department, label string) string {
	if retired, ok := findField(d.RetiredFields, label); ok {
		return retired.Name
	}

	base := desk.DeriveID(label)
	base = cmp.Or(desk.DeriveID(base[:min(len(base), 32)]), "field")
	if preset := desk.ReadScalePreset(); strings.EqualFold(label, preset.Label) {
		base = preset.Name
	}

	name := base
	for n := 2; d.CustomField(name) != nil || slices.Contains(reservedFieldNames, name); n++ {
		name = fmt.Sprint(base, "-", n)
	}
	return name
}

// distinctLabels normalises whitespace, and drops empty labels and case-insensitive duplicates.
func distinctLabels(labels []string) (out []string) {
	seen := map[string]bool{"": true}
	for _, label := range labels {
		label = wording.OneLine(label)
		if folded := strings.ToLower(label); !seen[folded] {
			seen[folded] = true
			out = append(out, label)
		}
	}
	return out
}

func indexFold(list []string, s string) int {
	return slices.IndexFunc(list, func(item string) bool { return strings.EqualFold(item, s) })
}
