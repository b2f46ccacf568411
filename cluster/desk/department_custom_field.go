// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// Limits on a department's custom fields.
const (
	MaxStaffFields      = 10  // fields that staff fill in
	MaxPreChatQuestions = 5   // length of OpenChat.Answers; see MaxFormQuestions
	MaxChoices          = 50  // per field
	MaxLabel            = 100 // bytes of a label, an option or a location
	MaxFieldValue       = 200 // bytes of free text

	maxRetiredFields = 100 // the oldest are dropped
	maxFormerChoices = 200 // per field; the oldest are dropped
)

// CustomField defines a field that staff fill in on chats, tickets and recorded questions, or a
// pre-chat question for patrons.
type CustomField struct {
	Name     string   // a word: letters, digits, dot, dash, underscore
	Label    string   // "" = Name
	Choices  []string // none = any text
	Required bool     // to close a chat or, for a pre-chat question, to start one

	// Levels is set once an option of the READ scale has been renamed. SetCustomField maintains it.
	Levels []OptionLevel `since:"7"`

	// Former lists the options that were renamed or removed. Stored values are never rewritten, so
	// they are resolved through this list. SetCustomField maintains it.
	Former []FormerChoice `since:"6"`

	HoldsName PersonNameFlag `since:"8"`

	// For questions to patrons only.
	Multiline bool              `since:"7"` // free text keeps its line breaks
	Routes    []OptionRoute     `since:"7"`
	Ask       QuestionPlacement `since:"16"`
}

// FormerChoice maps an option that is no longer offered to the name under which it is counted.
type FormerChoice struct {
	Was string
	Now string // equal to Was if the option was removed
}

// Title returns the field's label, or its name if it has none.
func (f CustomField) Title() string { return cmp.Or(f.Label, f.Name) }

// ReadScalePreset returns the preset for the READ (Reference Effort Assessment Data) scale.
func ReadScalePreset() CustomField {
	return CustomField{Name: "read", Label: "READ scale", Choices: []string{"1", "2", "3", "4", "5", "6"}}
}

// ReadScaleField returns the staff field that holds READ scores, or nil. d may be nil.
func (d *Department) ReadScaleField() *CustomField {
	if d == nil {
		return nil
	}
	return cmp.Or(fieldNamed(d.Fields, "read"), fieldNamed(d.Fields, "scale"))
}

// AllFields returns the staff fields, the pre-chat questions and the retired fields, in that order.
func (d *Department) AllFields() []CustomField {
	return slices.Concat(d.Fields, d.Questions, d.RetiredFields)
}

// EditableFields returns the fields that staff can set: their own, and the pre-chat questions with
// options, so that those can be counted for desk, phone and email questions too.
func (d *Department) EditableFields() []CustomField {
	fields := slices.Clone(d.Fields)
	for _, q := range d.Questions {
		if len(q.Choices) > 0 {
			fields = append(fields, q)
		}
	}
	return fields
}

// CustomField returns the field in AllFields with the given name, or nil. d may be nil.
func (d *Department) CustomField(name string) *CustomField {
	if d == nil {
		return nil
	}
	return cmp.Or(fieldNamed(d.Fields, name), fieldNamed(d.Questions, name), fieldNamed(d.RetiredFields, name))
}

// Choice returns the current name of the option that a stored value selects, even if the option or
// its field has been removed. For free text, it returns the text and false. d may be nil.
func (d *Department) Choice(v FieldValue) (option string, ok bool) {
	f := d.CustomField(v.Name)
	if f == nil {
		return v.Value, false
	}

	for _, c := range f.Former {
		if c.Was == v.Value {
			return c.Now, true
		}
	}
	return v.Value, slices.Contains(f.Choices, v.Value)
}

// FieldValue returns the named field's entry in values as it should be displayed, or "".
func (d *Department) FieldValue(values []FieldValue, name string) string {
	for _, v := range values {
		if v.Name == name {
			text, _ := d.Choice(v)
			return text
		}
	}
	return ""
}

// ValuesFromOtherDepartments returns the values of fields that d does not have, which a record has brought from
// another department. d may be nil.
func (d *Department) ValuesFromOtherDepartments(values []FieldValue) []FieldValue {
	return slices.DeleteFunc(slices.Clone(values), func(v FieldValue) bool { return v.Value == "" || d.CustomField(v.Name) != nil })
}

func fieldIndex(fields []CustomField, name string) int {
	return slices.IndexFunc(fields, func(f CustomField) bool { return f.Name == name })
}

func fieldNamed(fields []CustomField, name string) *CustomField {
	if i := fieldIndex(fields, name); i >= 0 {
		return &fields[i]
	}
	return nil
}

func invalidLabel(s string) bool { return !isPlainText(s, MaxLabel) }

// checkFields refuses custom fields that are malformed or too many.
func (s *state) checkFields(d *Department) error {
	if len(d.Fields) > MaxStaffFields || len(d.Questions) > MaxFormQuestions || len(d.RetiredFields) > maxRetiredFields {
		return refuseField(Invalid, "fields")
	}

	all := d.AllFields()
	for i, f := range all {
		badName := !validName(f.Name) || fieldIndex(all, f.Name) != i
		badChoices := len(f.Choices) > MaxChoices || slices.ContainsFunc(f.Choices, invalidLabel)
		badSetting := !f.HoldsName.valid() || !f.Ask.Valid()
		if badName || badChoices || badSetting || invalidLabel(f.Title()) || len(f.Former) > maxFormerChoices {
			return refuseField(Invalid, "fields")
		}
	}
	return s.checkRoutes(d)
}

// changeFields applies change to a department that the actor runs, then validates and stores it.
func (s *state) changeFields(department string, change func(*Department) error) (Result, error) {
	d := get[Department](s, departmentKey(department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if err := s.authorize(ManageDepartment, AccessObject{Departments: []string{d.ID}}); err != nil {
		return Result{}, err
	}

	if err := change(d); err != nil {
		return Result{}, err
	}
	if err := s.checkFields(d); err != nil {
		return Result{}, err
	}

	put(s, d)
	return s.emitDepartment(d), nil
}

// SetCustomField adds a custom field, or replaces the one with the same name. Reusing the name of a
// retired field restores it.
type SetCustomField struct {
	Department string
	Field      CustomField // Former is ignored
	PreChat    bool
	Renamed    []FormerChoice // options whose past values count under a new name
}

func (x *SetCustomField) apply(s *state) (Result, error) {
	return s.changeFields(x.Department, func(d *Department) error {
		f := x.Field
		f.Former = nil
		f.Levels = d.CustomField(f.Name).levelsAfter(x.Renamed)
		if old := d.CustomField(f.Name); old != nil {
			f.Former = x.formerChoices(old)
		}
		d.RetiredFields = slices.DeleteFunc(d.RetiredFields, func(r CustomField) bool { return r.Name == f.Name })

		list := &d.Fields
		if x.PreChat {
			list = &d.Questions
		}

		if old := fieldNamed(*list, f.Name); old != nil {
			*old = f
		} else {
			*list = append(*list, f)
		}
		return nil
	})
}

// formerChoices returns the Former list of the field that replaces old. An option that is offered
// again gets back the values that were stored under its name.
func (x *SetCustomField) formerChoices(old *CustomField) []FormerChoice {
	offered := func(option string) bool { return slices.Contains(x.Field.Choices, option) }

	former := slices.Clone(old.Former)
	for _, option := range old.Choices {
		former = append(former, FormerChoice{Was: option, Now: option})
	}
	former = slices.DeleteFunc(former, func(c FormerChoice) bool { return offered(c.Was) })

	for _, rename := range x.Renamed {
		for i := range former {
			if former[i].Now == rename.Was && !offered(rename.Was) && offered(rename.Now) {
				former[i].Now = rename.Now
			}
		}
	}
	return former[max(0, len(former)-maxFormerChoices):]
}

// RemoveCustomField retires a custom field. Its stored values stay in statistics and exports.
type RemoveCustomField struct {
	Department string
	Name       string
}

func (x *RemoveCustomField) apply(s *state) (Result, error) {
	return s.changeFields(x.Department, func(d *Department) error {
		list, i, err := d.locateField(x.Name)
		if err != nil {
			return err
		}

		d.RetiredFields = append(d.RetiredFields, (*list)[i])
		d.RetiredFields = d.RetiredFields[max(0, len(d.RetiredFields)-maxRetiredFields):]
		*list = slices.Delete(*list, i, i+1)
		return nil
	})
}

// MoveCustomField moves a custom field within its list.
type MoveCustomField struct {
	Department string
	Name       string
	Index      uint64 // from 0; past the end = last
}

func (x *MoveCustomField) apply(s *state) (Result, error) {
	return s.changeFields(x.Department, func(d *Department) error {
		list, i, err := d.locateField(x.Name)
		if err != nil {
			return err
		}

		f := (*list)[i]
		rest := slices.Delete(*list, i, i+1)
		*list = slices.Insert(rest, int(min(x.Index, uint64(len(rest)))), f)
		return nil
	})
}

// locateField returns the list that holds an active field, and its index there.
func (d *Department) locateField(name string) (*[]CustomField, int, error) {
	for _, list := range []*[]CustomField{&d.Fields, &d.Questions} {
		if i := fieldIndex(*list, name); i >= 0 {
			return list, i, nil
		}
	}
	return nil, 0, refuseField(NotFound, "field")
}

// QuestionPlacement says where patrons are asked a question. It does not restrict where answers are accepted.
type QuestionPlacement string

// The places.
const (
	AskEverywhere QuestionPlacement = ""
	AskInWidget   QuestionPlacement = "widget" // whether chat is open or closed
	AskOnForm     QuestionPlacement = "form"
)

// Valid reports whether p is one of the places.
func (p QuestionPlacement) Valid() bool {
	return p == AskEverywhere || p == AskInWidget || p == AskOnForm
}

// Includes reports whether a question with this setting is asked in the given place.
func (p QuestionPlacement) Includes(place QuestionPlacement) bool {
	return p == AskEverywhere || p == place
}

// keepAskPlaces gives those of d's fields that have no place the stored one, because clients that do
// not know it send back whole departments. Only SetCustomField can clear it.
func (s *state) keepAskPlaces(d *Department) {
	stored := get[Department](s, d.key())
	for _, list := range []*[]CustomField{&d.Questions, &d.RetiredFields} {
		*list = slices.Clone(*list)
		for i, f := range *list {
			if old := stored.CustomField(f.Name); old != nil && f.Ask == AskEverywhere {
				(*list)[i].Ask = old.Ask
			}
		}
	}
}
