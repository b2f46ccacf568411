// SPDX-License-Identifier: Apache-2.0

package form

import (
	"errors"
	"net/http"

	"refdesk/gateway/ops/adminops"
)

// Mistake is a validation error: a message and the field it refers to. The template data of every
// form embeds one.
type Mistake struct {
	Error, Field string
	status       int
}

// Wrong returns a Mistake for an invalid field value (status 422).
func Wrong(text, field string) Mistake {
	return Mistake{Error: text, Field: field, status: http.StatusUnprocessableEntity}
}

// Conflict returns a Mistake for a concurrent change to the form's record (status 409).
func Conflict(text, field string) Mistake {
	return Mistake{Error: text, Field: field, status: http.StatusConflict}
}

// Stale returns the standard conflict error for an outdated form. what names the record.
func Stale(what string) error {
	return Conflict("Someone else has changed "+what+" in the meantime. What you typed is still here: look at the page in another tab, then save again to replace it.", "").Err()
}

// TooOften returns a Mistake for a rate-limited request (status 429).
func TooOften(text string) Mistake {
	return Mistake{Error: text, status: http.StatusTooManyRequests}
}

// Unavailable returns a Mistake for an unreachable dependency (status 503).
func Unavailable(text string) Mistake {
	return Mistake{Error: text, status: http.StatusServiceUnavailable}
}

// Status returns the HTTP status of the page that shows the form again, or 0 without a mistake.
func (m Mistake) Status() int { return m.status }

// Err returns the mistake as an error, or nil if there is none.
func (m Mistake) Err() error {
	if m.Error == "" {
		return nil
	}
	return validationError{m}
}

// Take stores err in m and returns nil if it is a validation error. It returns other errors
// unchanged.
func (m *Mistake) Take(err error) error {
	var x validationError
	var manageErr *adminops.ValidationError
	switch {
	case errors.As(err, &x):
		*m = x.mistake
	case errors.As(err, &manageErr):
		*m = Wrong(manageErr.Text, manageErr.Field)
	default:
		return err
	}

	return nil
}

// validationError adapts Mistake to the error interface.
type validationError struct{ mistake Mistake }

// Error implements error.
func (x validationError) Error() string { return x.mistake.Error }
