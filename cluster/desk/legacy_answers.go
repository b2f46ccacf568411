// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Before featureAnyAnswerLabel, an answer was recognised only by a colon after its label.

// legacyNameChoice returns the choice for the question that a "Label: value" line answers. d may be nil.
func (d *Department) legacyNameChoice(line string) NameChoice {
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

// legacyWithNames returns the span with NameLines set for a new question.
func (a AnswerSpan) legacyWithNames(d *Department, text string) AnswerSpan {
	for i, line := range a.lines(text) {
		if d.legacyNameChoice(line) == NameYes {
			a.NameLines |= 1 << i
		}
	}
	return a
}

// legacyNames returns the answers in text that are names. d may be nil.
func (a AnswerSpan) legacyNames(d *Department, text string) (names []string) {
	for i, line := range a.lines(text) {
		label, value, isAnswer := strings.Cut(line, ": ")
		switch choice := d.legacyNameChoice(line); {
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

// legacyFields returns the appended fields of text, named by their labels.
func (a AnswerSpan) legacyFields(text string) (fields []Field) {
	for _, line := range a.lines(text) {
		if label, value, ok := strings.Cut(line, ": "); ok {
			fields = append(fields, Field{Name: label, Value: value})
		}
	}
	return fields
}
