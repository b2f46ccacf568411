// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// PersonNameFlag records whether the author of a custom field says that it holds a person's name.
// Retention masks such a name throughout the conversation.
type PersonNameFlag string

// The choices.
const (
	PersonNameByLabel PersonNameFlag = "" // only if the field is called "Last name" or similar
	PersonNameYes     PersonNameFlag = "yes"
	PersonNameNo      PersonNameFlag = "no"
)

func (c PersonNameFlag) valid() bool {
	return c == PersonNameByLabel || c == PersonNameYes || c == PersonNameNo
}

// nameField matches the usual names and labels of fields that hold a person's name.
var nameField = lazyregexp.New(`(?i)^(?:your|patron|full|first|last|given|family|preferred|sur)?[ _-]?name$`)

// namesIn returns those values of custom fields that are names. d may be nil.
func (d *Department) namesIn(values []FieldValue) (names []string) {
	for _, v := range values {
		choice := cmp.Or(d.CustomField(v.Name), &CustomField{}).HoldsName
		if choice == PersonNameYes || (choice == PersonNameByLabel && nameField().MatchString(v.Name)) {
			names = append(names, v.Value)
		}
	}
	return names
}

// withNames returns the span with NameLines set for a new question.
func (a PreChatSpan) withNames(d *Department, text string) PreChatSpan {
	for i, line := range a.lines(text) {
		if parseLabelled(d, line).choice == PersonNameYes {
			a.NameLines |= 1 << i
		}
	}
	return a
}

// parse returns the appended fields of text, named by their labels, and those values that are names.
// d may be nil.
func (a PreChatSpan) parse(src ReadTx, d *Department, text string) (fields []FieldValue, names []string) {
	if a.Count == 0 {
		return nil, nil
	}

	isName := false
	for i, line := range a.lines(text) {
		answer := parseLabelled(d, line)
		if answer.Name != "" {
			fields = append(fields, answer.FieldValue)
		}

		switch marked := a.NameLines&(1<<i) != 0; {
		case line == "", answer.choice == PersonNameNo:
			isName = false
		case answer.known:
			isName = marked || answer.choice == PersonNameYes || nameField().MatchString(answer.Name)
		case marked, asksForNameElsewhere(src, line):
			isName = true
			for _, start := range valueStarts(line) { // the label may contain punctuation too
				answer.Value = line[start:]
			}
		case answer.Name == "", strings.HasPrefix(line, " "): // the previous answer continues
		default:
			isName = nameField().MatchString(answer.Name)
		}

		if isName {
			names = append(names, strings.TrimSpace(answer.Value))
		}
	}
	return fields, names
}

// asksForNameElsewhere reports whether a line answers any department's question for a name. Level 8 left
// some lines out of NameLines, and the conversation may have been transferred since.
func asksForNameElsewhere(src ReadTx, line string) bool {
	asks := func(d *Department) bool { return parseLabelled(d, line).choice == PersonNameYes }
	return slices.ContainsFunc(scan[Department](src, Range{}), asks)
}

// names returns the answers in text that are names. d may be nil.
func (a PreChatSpan) names(src ReadTx, d *Department, text string) []string {
	_, names := a.parse(src, d, text)
	return names
}
