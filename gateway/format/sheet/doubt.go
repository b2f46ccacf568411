// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"errors"
	"slices"
)

// OpenQuestion is a question about a whole file. The file can be previewed, but is not imported until the
// user has answered it.
type OpenQuestion struct {
	ID    string // such as "hidden-rows"; used in forms, flags and mapping files
	Cause string // a clause without a full stop, such as "line 4 is hidden"

	// Options are the ways to go on. The user can always cancel instead, so one is enough.
	Options []Option
	Choice  string // ID of the user's answer, or ""
}

// Find returns the option with the given ID or label.
func (d OpenQuestion) Find(name string) (Option, bool) { return Target{Options: d.Options}.Find(name) }

// AnswerKey returns the key in Overrides for the answer to a doubt.
func AnswerKey(id string) string { return ValueKey("Answer to a doubt", id) }

// Answer returns the option that the user chose for a doubt, or else its first, which the preview shows.
func (g Overrides) Answer(d OpenQuestion) string {
	if option, ok := d.Find(g[AnswerKey(d.ID)]); ok {
		return option.ID
	}
	return d.Options[0].ID
}

// Ask records a doubt with the user's answer, if any, and returns Overrides.Answer.
func (r *Report) Ask(overrides Overrides, d OpenQuestion) string {
	option, _ := d.Find(overrides[AnswerKey(d.ID)])
	d.Choice = option.ID

	r.Doubts = slices.DeleteFunc(r.Doubts, func(other OpenQuestion) bool { return other.ID == d.ID })
	r.Doubts = append(r.Doubts, d)
	return overrides.Answer(d)
}

// OpenDoubts returns the doubts that the user has not answered.
func (r *Report) OpenDoubts() []OpenQuestion {
	return slices.DeleteFunc(slices.Clone(r.Doubts), func(d OpenQuestion) bool { return d.Choice != "" })
}

// ErrOpenQuestions refuses an import. Report.OpenDoubts has the causes.
var ErrOpenQuestions = errors.New("a question about the file has no answer")

// CheckDoubts returns ErrOpenQuestions while a doubt is open. An import calls it before it stores anything.
func (r *Report) CheckDoubts() error {
	if len(r.OpenDoubts()) > 0 {
		return ErrOpenQuestions
	}
	return nil
}
