// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web"
)

const (
	badAssignee = "The assignee must be the username of an operator, lead or admin who works for the department's library."
	badCursor   = "Pass the next_cursor of the previous page, with the same filters."
)

// refusals maps the desk's Error.Field to a problem with the request's own field name.
var refusals = map[string]*web.Problem{
	desk.FieldDepartment:   web.Invalid("department", "There is no such department."),
	desk.FieldArchived:     web.Invalid("department", "The department is archived, or its library was removed."),
	desk.FieldTo:           web.Invalid("assignee", badAssignee),
	desk.FieldOtherLibrary: web.Invalid("assignee", badAssignee),
	desk.FieldTag: web.Invalid("tags", fmt.Sprintf(
		"Send at most %d tags of up to 64 bytes. If the department has a list of tags, they must be on it.", desk.MaxTags)),
	desk.FieldText:   web.Invalid("text", "The text is required. With the answers in fields, it can have 32,768 bytes."),
	desk.FieldEmail:  web.Invalid("email", "Send one email address without a name, such as ada@example.org."),
	desk.FieldFile:   web.Invalid("files", "The files could not be attached."),
	desk.FieldAsked:  web.Invalid("asked", "The time must be within the past two years."),
	desk.FieldCursor: web.Invalid("cursor", badCursor),
	"channel":        web.Invalid("channel", "The channel must be desk, phone, video, chat, email, sms or other."),
}

// explain converts the desk's refusals to problems. It returns other errors unchanged.
func explain(err error) error {
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
		return web.Unavailable(time.Second, "The desk is temporarily unavailable. Retry with the same Idempotency-Key.")
	}

	if _, ok := errors.AsType[*ticketops.OwnAddressError](err); ok {
		return web.Invalid("email", "This is one of the desk's own addresses. Send the patron's, or none.")
	}

	e, ok := errors.AsType[*desk.Error](err)
	if !ok {
		return err
	}

	name, isCustomField := strings.CutPrefix(e.Field, "field.")
	switch {
	case e.Code == desk.Conflict && e.Field == desk.FieldKey:
		p := web.Invalid(idempotencyHeader, "The key was already used for a different request.")
		p.Code = web.CodeReused
		return p
	case isCustomField:
		return web.Invalid("fields."+name, "The department has no such field, or the value is not valid for it.")
	case refusals[e.Field] != nil:
		return refusals[e.Field]
	}
	return err
}

func forbidden(field, detail string) error {
	p := web.NewProblem(http.StatusForbidden, web.CodeForbidden, detail)
	p.Field = field
	return p
}

func notFound(detail string) error {
	return web.NewProblem(http.StatusNotFound, web.CodeNotFound, detail)
}
