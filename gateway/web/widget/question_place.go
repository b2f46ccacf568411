// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"

	"refdesk/cluster/desk"
)

// askedIn returns the questions that patrons are asked in a place.
func askedIn(place desk.QuestionPlacement, questions []chatField) []chatField {
	return slices.DeleteFunc(slices.Clone(questions), func(f chatField) bool { return !f.Ask.Includes(place) })
}

// acceptedIn returns all of the department's questions. Those that are not asked in the place are
// optional. Their answers are still the department's own, and must not become extra fields, which
// webhooks receive.
func (v departmentView) acceptedIn(place desk.QuestionPlacement) []chatField {
	fields := slices.Clone(v.questions)
	for i, f := range fields {
		fields[i].Required = f.Required && f.Ask.Includes(place)
	}
	return fields
}

// shownIn returns the questions that a page shows: those asked in the place, and the others that a link
// or an earlier post has answered.
func (v departmentView) shownIn(place desk.QuestionPlacement, answers map[string]string) []chatField {
	return slices.DeleteFunc(v.acceptedIn(place), func(f chatField) bool {
		return !f.Ask.Includes(place) && isBlank(answers[f.Name])
	})
}

// place returns where the question was asked.
func (q *questionRequest) place() desk.QuestionPlacement {
	if q.fromForm {
		return desk.AskOnForm
	}
	return desk.AskInWidget
}
