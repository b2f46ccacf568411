// SPDX-License-Identifier: Apache-2.0

package form

import (
	"errors"
	"net/http"

	"refdesk/gateway/manage"
)

// Mistake says what is wrong with a form, and with which of its fields. The data of a page with a form embeds it.
type Mistake struct {
	Error, Field string
	status       int
}

// Wrong returns a mistake about the value of a field.
func Wrong(text, field string) Mistake {
	return Mistake{Error: text, Field: field, status: http.StatusUnprocessableEntity}
}

// Late returns the mistake that somebody else has changed the record of the form in the meantime.
func Late(text, field string) Mistake {
	return Mistake{Error: text, Field: field, status: http.StatusConflict}
}

// Overtaken returns the mistake of an outdated form that is shown again as it was typed.
func Overtaken(what string) error {
	return Late("Somebody has changed "+what+" in the meantime. What you typed is still here: look at the page in another tab, then save again to replace it.", "").Err()
}

// TooOften returns the mistake that something was tried too often.
func TooOften(text string) Mistake {
	return Mistake{Error: text, status: http.StatusTooManyRequests}
}

// Unavailable returns the mistake that something which the form needs doesn't answer.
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
	return mistaken{m}
}

// Take stores an error that is a mistake, and returns any other error.
func (m *Mistake) Take(err error) error {
	var x mistaken
	var ofDeed *manage.Mistake
	switch {
	case errors.As(err, &x):
		*m = x.mistake
	case errors.As(err, &ofDeed):
		*m = Wrong(ofDeed.Text, ofDeed.Field)
	default:
		return err
	}
	return nil
}

// mistaken is a Mistake as an error.
type mistaken struct{ mistake Mistake }

// Error implements error.
func (x mistaken) Error() string { return x.mistake.Error }
