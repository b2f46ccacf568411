// SPDX-License-Identifier: Apache-2.0

package form

import (
	"errors"
	"net/http"

	"refdesk/gateway/ops/adminops"
)

// ValidationError is a message about rejected input and the field it refers to. The template data
// of every form embeds one.
type ValidationError struct {
	Error, Field string
	status       int
}

// Invalid returns a ValidationError for an invalid field value (status 422).
func Invalid(text, field string) ValidationError {
	return ValidationError{Error: text, Field: field, status: http.StatusUnprocessableEntity}
}

// Conflict returns a ValidationError for a concurrent change to the form's record (status 409).
func Conflict(text, field string) ValidationError {
	return ValidationError{Error: text, Field: field, status: http.StatusConflict}
}

// Stale returns the standard conflict error for an outdated form. what names the record.
func Stale(what string) error {
	return Conflict("Someone else has changed "+what+" in the meantime. What you typed is still here: look at the page in another tab, then save again to replace it.", "").Err()
}

// RateLimited returns a ValidationError for a rate-limited request (status 429).
func RateLimited(text string) ValidationError {
	return ValidationError{Error: text, status: http.StatusTooManyRequests}
}

// Unavailable returns a ValidationError for an unreachable dependency (status 503).
func Unavailable(text string) ValidationError {
	return ValidationError{Error: text, status: http.StatusServiceUnavailable}
}

// Status returns the HTTP status of the page that shows the form again, or 0 if m is empty.
func (m ValidationError) Status() int { return m.status }

// Err returns m as an error, or nil if m is empty.
func (m ValidationError) Err() error {
	if m.Error == "" {
		return nil
	}
	return validationError{m}
}

// CaptureError stores err in m and returns nil if it is a validation error. It returns other errors
// unchanged.
func (m *ValidationError) CaptureError(err error) error {
	var x validationError
	var manageErr *adminops.ValidationError
	switch {
	case errors.As(err, &x):
		*m = x.validationError
	case errors.As(err, &manageErr):
		*m = Invalid(manageErr.Text, manageErr.Field)
	default:
		return err
	}

	return nil
}

// validationError adapts ValidationError to the error interface.
type validationError struct{ validationError ValidationError }

// Error implements error.
func (x validationError) Error() string { return x.validationError.Error }
