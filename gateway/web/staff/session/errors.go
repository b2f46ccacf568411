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

// AsProblem converts an error to an HTTP status and a message for staff. In contrast, web.AsProblem
// words its messages for developers who use the patron API.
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
			p.Detail = "That is too large to send. Please try something smaller."
		}
		return p
	}

	newProblem := func(status int, code string) *web.Problem {
		p := web.NewProblem(status, code, wording.RefusalSentence(e))
		p.Field = e.Field
		return p
	}

	switch e.Code {
	case desk.NotFound:
		return newProblem(http.StatusNotFound, web.CodeNotFound)
	case desk.NotAllowed:
		return newProblem(http.StatusForbidden, web.CodeForbidden)
	case desk.Invalid, desk.NeedsEmail, desk.NeedsTag:
		return newProblem(http.StatusUnprocessableEntity, web.CodeInvalid)
	case desk.Conflict, desk.Exists, desk.Ended, desk.NewerMessage, desk.Offline:
		return newProblem(http.StatusConflict, web.CodeConflict)
	case desk.Busy:
		return newProblem(http.StatusTooManyRequests, web.CodeThrottled)
	case desk.NoQuorum, desk.Stopping, desk.TooOld:
		p := newProblem(http.StatusServiceUnavailable, web.CodeUnavailable)
		p.RetryAfter = time.Second
		return p
	}

	return newProblem(http.StatusInternalServerError, web.CodeInternal)
}

// Refusal returns err as a *desk.Error if it has one of the given codes, and nil otherwise.
func Refusal(err error, codes ...desk.ErrorCode) *desk.Error {
	if e, ok := errors.AsType[*desk.Error](err); ok && slices.Contains(codes, e.Code) {
		return e
	}
	return nil
}

// NotFound returns a 404 error with a custom message.
func NotFound(text string) error { return web.NewProblem(http.StatusNotFound, web.CodeNotFound, text) }

// PageNotFound returns the error for a page that doesn't exist.
func PageNotFound() error { return NotFound("There is no page at this URL.") }

// Explain uses describe to turn a desk.Error with one of the given codes into a form error. It
// returns err unchanged if it does not match or describe returns an empty ValidationError.
func Explain(err error, describe func(*desk.Error) form.ValidationError, codes ...desk.ErrorCode) error {
	if e := Refusal(err, codes...); e != nil {
		return cmp.Or(describe(e).Err(), err)
	}
	return err
}

// OrNil returns the result of a Reader lookup, or nil on error. Such lookups fail only if the
// record is missing or hidden from the actor.
func OrNil[T any](x *T, err error) *T {
	if err != nil {
		return nil
	}
	return x
}

// OrNoQuorum converts a commit timeout to a NoQuorum error. Other errors pass through.
func OrNoQuorum(err error) error {
	if errors.Is(err, context.DeadlineExceeded) {
		return &desk.Error{Code: desk.NoQuorum}
	}
	return err
}
