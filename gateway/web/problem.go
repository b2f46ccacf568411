// SPDX-License-Identifier: Apache-2.0

package web

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// Problem is an error that is sent as application/problem+json (RFC 9457). Code is stable and
// machine-readable; Title and Detail are in English, for client developers.
type Problem struct {
	Status     int           `json:"status"`
	Code       string        `json:"code"`
	Title      string        `json:"title"`
	Detail     string        `json:"detail,omitempty"`
	Field      string        `json:"field,omitempty"`          // the invalid request field
	FileName   string        `json:"file_name,omitempty"`      // the file of a question that was refused
	Unknown    []string      `json:"unknown_fields,omitempty"` // unrecognised request fields; informational only
	NextOpen   *time.Time    `json:"next_open,omitempty"`      // for department-closed: next opening time, if known
	Form       string        `json:"form,omitempty"`           // path of a page where a question can be left instead
	RetryAfter time.Duration `json:"-"`                        // sent as Retry-After
}

// The stable codes. docs/reference/api.md lists them with their status.
const (
	CodeBadRequest       = "bad-request"
	CodeTokenInURL       = "token-in-url"
	CodeUnauthorized     = "unauthorized"
	CodeForbidden        = "forbidden"
	CodeOrigin           = "origin-not-allowed"
	CodeNotFound         = "not-found"
	CodeGone             = "gone"
	CodeMethod           = "method-not-allowed"
	CodeChatClosed       = "chat-closed"
	CodeDepartmentClosed = "department-closed"
	CodeConflict         = "conflict"
	CodeNoMail           = "no-mail"
	CodeTooLarge         = "too-large"
	CodeMediaType        = "unsupported-media-type"
	CodeHost             = "wrong-host"
	CodeInvalid          = "invalid"
	CodeReused           = "id-reused"
	CodeThrottled        = "throttled"
	CodeInternal         = "internal"
	CodeUnavailable      = "unavailable"
)

// Error returns the code and detail, for logs.
func (p *Problem) Error() string {
	if p.Detail == "" {
		return "web: " + p.Code
	}
	return "web: " + p.Code + ": " + p.Detail
}

// RetrySeconds returns RetryAfter in whole seconds, rounded up.
func (p *Problem) RetrySeconds() int { return int(math.Ceil(p.RetryAfter.Seconds())) }

// NewProblem returns a problem with the standard phrase of its status as title.
func NewProblem(status int, code, detail string) *Problem {
	return &Problem{Status: status, Code: code, Title: http.StatusText(status), Detail: detail}
}

// BadRequest returns a 400 problem for a malformed request.
func BadRequest(detail string) *Problem {
	return NewProblem(http.StatusBadRequest, CodeBadRequest, detail)
}

// Invalid returns a 422 problem for an invalid field.
func Invalid(field, detail string) *Problem {
	p := NewProblem(http.StatusUnprocessableEntity, CodeInvalid, detail)
	p.Field = field
	return p
}

// TooLarge returns a 413 problem for an oversized body or file.
func TooLarge(detail string) *Problem {
	return NewProblem(http.StatusRequestEntityTooLarge, CodeTooLarge, detail)
}

// Throttled returns a 429 problem that asks the client to retry after d.
func Throttled(d time.Duration, detail string) *Problem {
	p := NewProblem(http.StatusTooManyRequests, CodeThrottled, detail)
	p.RetryAfter = max(d, time.Second)
	return p
}

// Unavailable returns a 503 problem. The client may retry after d, or on another node.
func Unavailable(d time.Duration, detail string) *Problem {
	p := NewProblem(http.StatusServiceUnavailable, CodeUnavailable, detail)
	p.RetryAfter = max(d, time.Second)
	return p
}

// AsProblem converts any error to a problem. A *Problem is returned as it is, a *desk.Error is
// mapped by its code, and a body over the limit becomes 413. Other errors become a 500 without
// details.
func AsProblem(err error) *Problem {
	if p, ok := errors.AsType[*Problem](err); ok {
		return p
	}
	if refusal, ok := errors.AsType[*desk.Error](err); ok {
		return problemOf(refusal)
	}
	if tooLarge, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return TooLarge("The body is larger than " + strconv.FormatInt(tooLarge.Limit, 10) + " bytes.")
	}

	return NewProblem(http.StatusInternalServerError, CodeInternal, "Something went wrong on our side.")
}

// problemOf maps the domain's errors to statuses and codes.
func problemOf(e *desk.Error) *Problem {
	switch e.Code {
	case desk.NotFound:
		return NewProblem(http.StatusNotFound, CodeNotFound, "Please check the address.")
	case desk.NotAllowed:
		return NewProblem(http.StatusForbidden, CodeForbidden, "The token does not allow this.")
	case desk.Conflict, desk.Exists:
		if e.Field == desk.FieldKey || e.Field == desk.FieldID {
			p := NewProblem(http.StatusUnprocessableEntity, CodeReused, "The id was already used with different content.")
			p.Field = "id"
			return p
		}
		return NewProblem(http.StatusConflict, CodeConflict, "Someone else got there first.")
	case desk.Invalid, desk.NeedsEmail, desk.NeedsTag:
		return Invalid(e.Field, "The field is missing, malformed or too long.")
	case desk.Ended, desk.NewerMessage:
		return NewProblem(http.StatusConflict, CodeChatClosed, "The chat has ended.")
	case desk.Offline:
		return NewProblem(http.StatusConflict, CodeDepartmentClosed, "Nobody is available to chat at the moment.")
	case desk.Busy:
		return Throttled(30*time.Second, "Too many people are waiting.")
	case desk.NoQuorum, desk.Stopping, desk.TooOld:
		return Unavailable(time.Second, "This node is temporarily unavailable; try again with the same id, here or on another node.")
	}
	return NewProblem(http.StatusInternalServerError, CodeInternal, "Something went wrong on our side.")
}

// WriteProblem writes err as problem JSON, or as an HTML page for browser navigations. The client
// sees only what AsProblem returns.
func (s *Server) WriteProblem(w http.ResponseWriter, r *http.Request, err error) {
	p := AsProblem(err)
	h := w.Header()
	if p.RetryAfter > 0 {
		h.Set("Retry-After", strconv.Itoa(p.RetrySeconds()))
	}
	if p.Status == http.StatusUnauthorized {
		h.Set("WWW-Authenticate", `Bearer realm="refdesk"`)
	}

	h.Set("Cache-Control", "no-store")
	if wantsPage(r) {
		s.writeErrorPage(w, r, p)
		return
	}

	h.Set("Content-Type", "application/problem+json")
	w.WriteHeader(p.Status)
	// A write error means that the client disconnected.
	_ = json.NewEncoder(w).Encode(p)
}

// Handle adapts a handler that returns an error, and writes that error with WriteProblem. Internal
// errors are logged under logMessage; the client does not see their details.
func (s *Server) Handle(logMessage string, h func(http.ResponseWriter, *http.Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		err := h(w, r)
		if err == nil {
			return
		}
		if AsProblem(err).Code == CodeInternal && r.Context().Err() == nil && !errors.Is(err, context.Canceled) {
			s.log.ErrorContext(r.Context(), logMessage, "route", r.Pattern, "err", err)
		}
		s.WriteProblem(w, r, err)
	}
}

// wantsPage reports whether the client is a browser that loads a page: it accepts HTML and doesn't
// call the API.
func wantsPage(r *http.Request) bool {
	return !strings.HasPrefix(r.URL.Path, "/api/") && strings.Contains(r.Header.Get("Accept"), "text/html")
}
