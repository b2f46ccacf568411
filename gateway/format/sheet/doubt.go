// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"errors"
	"slices"
)

// Doubt is a question about a whole file. The file can be previewed, but is not imported until the
// user has answered it.
type Doubt struct {
	ID    string // such as "hidden-rows"; used in forms, flags and mapping files
	Cause string // a clause without a full stop, such as "line 4 is hidden"

	// Options are the ways to go on. The user can always cancel instead, so one is enough.
	Options []Option
	Choice  string // ID of the user's answer, or ""
}

// Find returns the option with the given ID or label.
func (d Doubt) Find(name string) (Option, bool) { return Target{Options: d.Options}.Find(name) }

// AnswerKey returns the key in Given for the answer to a doubt.
func AnswerKey(id string) string { return ValueKey("Answer to a doubt", id) }

// Answer returns the option that the user chose for a doubt, or else its first, which the preview shows.
func (g Given) Answer(d Doubt) string {
	if option, ok := d.Find(g[AnswerKey(d.ID)]); ok {
		return option.ID
	}
	return d.Options[0].ID
}

// Ask records a doubt with the user's answer, if any, and returns Given.Answer.
func (r *Report) Ask(given Given, d Doubt) string {
	option, _ := d.Find(given[AnswerKey(d.ID)])
	d.Choice = option.ID

	r.Doubts = slices.DeleteFunc(r.Doubts, func(other Doubt) bool { return other.ID == d.ID })
	r.Doubts = append(r.Doubts, d)
	return given.Answer(d)
}

// OpenDoubts returns the doubts that the user has not answered.
func (r *Report) OpenDoubts() []Doubt {
	return slices.DeleteFunc(slices.Clone(r.Doubts), func(d Doubt) bool { return d.Choice != "" })
}

// ErrOpenDoubts refuses an import. Report.OpenDoubts has the causes.
var ErrOpenDoubts = errors.New("a question about the file has no answer")

// CheckDoubts returns ErrOpenDoubts while a doubt is open. An import calls it before it stores anything.
func (r *Report) CheckDoubts() error {
	if len(r.OpenDoubts()) > 0 {
		return ErrOpenDoubts
	}
	return nil
}
