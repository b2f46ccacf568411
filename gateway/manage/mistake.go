// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"cmp"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Mistake is something in the input of a deed that its author can put right. Every door shows the same sentence.
type Mistake struct {
	Code  desk.Code
	Field string // of the input, by the name that forms give it
	Text  string
}

// Error returns the sentence.
func (m *Mistake) Error() string { return m.Text }

// Unwrap returns the mistake as the desk would have refused it.
func (m *Mistake) Unwrap() error { return &desk.Error{Code: m.Code, Field: m.Field} }

func invalid(field, text string) error { return &Mistake{desk.Invalid, field, text} }

// words are a deed's own sentences for refusals: by "code field", or by the field alone for whatever is wrong with it.
type words map[string]string

// explain makes a Mistake of a refusal that concerns the input. Where the deed has no sentence for it, it gets the desk's usual one.
func (w words) explain(err error) error {
	e, refused := errors.AsType[*desk.Error](err)
	if _, explained := errors.AsType[*Mistake](err); explained || !refused || e.Code != desk.Invalid && e.Code != desk.Exists && e.Code != desk.NotFound && e.Code != desk.Busy {
		return err
	}
	return &Mistake{e.Code, e.Field, cmp.Or(w[string(e.Code)+" "+e.Field], w[e.Field], wording.RefusalSentence(e))}
}

// invalid returns the mistake that a field can't be used as it is.
func (w words) invalid(field string) error { return invalid(field, w[field]) }

func is(err error, code desk.Code) bool { return errors.Is(err, &desk.Error{Code: code}) }
