// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// ValidationError reports input that the user can correct. All entry points show the same Text.
type ValidationError struct {
	Code  desk.ErrorCode
	Field string // name of the form field
	Text  string
}

// Error returns the message for the user.
func (e *ValidationError) Error() string { return e.Text }

// Unwrap returns the equivalent *desk.Error.
func (e *ValidationError) Unwrap() error { return &desk.Error{Code: e.Code, Field: e.Field} }

func invalid(field, text string) error { return &ValidationError{desk.Invalid, field, text} }

// errorMessages maps refusals to an operation's own messages. A key is "code field", or just
// "field" to match any code.
type errorMessages map[string]string

// explain converts a refusal caused by bad input to a ValidationError, falling back to the generic
// message from package wording. It returns other errors unchanged.
func (msgs errorMessages) explain(err error) error {
	if _, ok := errors.AsType[*ValidationError](err); ok {
		return err
	}

	e, ok := errors.AsType[*desk.Error](err)
	if !ok {
		return err
	}

	switch e.Code {
	case desk.Invalid, desk.Exists, desk.NotFound, desk.Busy:
		text := cmp.Or(msgs[string(e.Code)+" "+e.Field], msgs[e.Field], wording.RefusalSentence(e))
		return &ValidationError{e.Code, e.Field, text}
	}
	return err
}

// invalid returns a ValidationError with the message for field.
func (msgs errorMessages) invalid(field string) error { return invalid(field, msgs[field]) }

func hasCode(err error, code desk.ErrorCode) bool { return errors.Is(err, &desk.Error{Code: code}) }
