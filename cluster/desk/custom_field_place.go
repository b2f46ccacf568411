// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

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
