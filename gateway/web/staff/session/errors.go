// SPDX-License-Identifier: Apache-2.0

package session

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// AsProblem converts any error to a status and a sentence for staff. The sentences of web.AsProblem are for developers who use
// the patrons' API.
func AsProblem(err error) *web.Problem {
	if p, ok := errors.AsType[*web.Problem](err); ok {
		return p
	}
	e, refused := errors.AsType[*desk.Error](err)
	if !refused {
		p := web.AsProblem(err)
		if p.Code == web.CodeInternal {
			p.Detail = "Something went wrong on our side. Nothing that was already saved is lost; please try again."
		}
		if p.Code == web.CodeTooLarge {
			p.Detail = "That is too much at once. Please send less."
		}
		return p
	}
	made := func(status int, code string) *web.Problem {
		p := web.NewProblem(status, code, wording.RefusalSentence(e))
		p.Field = e.Field
		return p
	}
	switch e.Code {
	case desk.NotFound:
		return made(http.StatusNotFound, web.CodeNotFound)
	case desk.NotAllowed:
		return made(http.StatusForbidden, web.CodeForbidden)
	case desk.Invalid, desk.NeedsEmail, desk.NeedsTag:
		return made(http.StatusUnprocessableEntity, web.CodeInvalid)
	case desk.Conflict, desk.Exists, desk.Over, desk.NewerLine, desk.Offline:
		return made(http.StatusConflict, web.CodeConflict)
	case desk.Busy:
		return made(http.StatusTooManyRequests, web.CodeThrottled)
	case desk.NoQuorum, desk.Stopping, desk.TooOld:
		p := made(http.StatusServiceUnavailable, web.CodeUnavailable)
		p.RetryAfter = time.Second
		return p
	}
	return made(http.StatusInternalServerError, web.CodeInternal)
}

// Refusal returns a refusal by the desk that a form can show next to its field, or nil if err is something else.
func Refusal(err error, codes ...desk.Code) *desk.Error {
	if e, ok := errors.AsType[*desk.Error](err); ok && slices.Contains(codes, e.Code) {
		return e
	}
	return nil
}

// NotFound returns the error for something that isn't there, with a sentence of its own.
func NotFound(text string) error { return web.NewProblem(http.StatusNotFound, web.CodeNotFound, text) }

// PageNotFound returns the error for a page that doesn't exist.
func PageNotFound() error { return NotFound("There is no page at this address.") }

// Explain replaces a refusal that has one of the codes with the form's own words. It returns all other errors unchanged, and
// refusals for which the form has no words.
func Explain(err error, say func(*desk.Error) form.Mistake, codes ...desk.Code) error {
	if e := Refusal(err, codes...); e != nil {
		return cmp.Or(say(e).Err(), err)
	}
	return err
}

// Optional is desk.IgnoreHidden for a record and its error: without an error, the record may be nil.
func Optional[T any](x *T, err error) (*T, error) { return x, desk.IgnoreHidden(err) }

// OrNil returns a record that a Reader has looked for, or nil. Its only errors say that there is none, or none for this reader.
func OrNil[T any](x *T, err error) *T {
	if err != nil {
		return nil
	}
	return x
}

// OrNoQuorum returns a commit's error; a timeout becomes NoQuorum, since no majority took the command.
func OrNoQuorum(err error) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return &desk.Error{Code: desk.NoQuorum}
	}
	return err
}
