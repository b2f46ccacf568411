// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// NameChoice records whether the author of a custom field says that it holds a person's name.
// Retention masks such a name throughout the conversation.
type NameChoice string

// The choices.
const (
	NameByLabel NameChoice = "" // only if the field is called "Last name" or similar
	NameYes     NameChoice = "yes"
	NameNo      NameChoice = "no"
)

func (c NameChoice) valid() bool { return c == NameByLabel || c == NameYes || c == NameNo }

// nameField matches the usual names and labels of fields that hold a person's name.
var nameField = regexp.MustCompile(`(?i)^(?:your|patron|full|first|last|given|family|preferred|sur)?[ _-]?name$`)

// HasNameFields reports whether the desk's feature level includes ClosingField.HoldsName.
func (r Reader) HasNameFields() bool { return featureNameFields.enabledAt(FeatureLevel(r.src)) }

// namesIn returns those values of custom fields that are names. d may be nil.
func (d *Department) namesIn(values []Field) (names []string) {
	for _, v := range values {
		choice := cmp.Or(d.CustomField(v.Name), &ClosingField{}).HoldsName
		if choice == NameYes || (choice == NameByLabel && nameField.MatchString(v.Name)) {
			names = append(names, v.Value)
		}
	}
	return names
}

// nameChoiceFor returns the choice for the question that a "Label: value" line answers. d may be nil.
func (d *Department) nameChoiceFor(line string) NameChoice {
	if d == nil {
		return NameByLabel
	}

	for _, f := range slices.Concat(d.Questions, d.RetiredFields) {
		if strings.HasPrefix(line, f.Title()+": ") {
			return f.HoldsName
		}
	}
	return NameByLabel
}

// withNames returns the span with NameLines set for a new question.
func (a AnswerSpan) withNames(d *Department, text string) AnswerSpan {
	for i, line := range a.lines(text) {
		if d.nameChoiceFor(line) == NameYes {
			a.NameLines |= 1 << i
		}
	}
	return a
}

// names returns the answers in text that are names. d may be nil.
func (a AnswerSpan) names(d *Department, text string) (names []string) {
	for i, line := range a.lines(text) {
		label, value, isAnswer := strings.Cut(line, ": ")
		switch choice := d.nameChoiceFor(line); {
		case !isAnswer, choice == NameNo:
		case choice == NameYes, a.NameLines&(1<<i) != 0:
			parts := strings.Split(line, ": ") // the label may contain a colon too
			names = append(names, parts[len(parts)-1])
		case nameField.MatchString(label):
			names = append(names, value)
		}
	}
	return names
}
