// SPDX-License-Identifier: Apache-2.0

package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/internal/input"
)

// Limits of a new ticket, in characters.
const (
	maxSubject = 200
	maxAnswer  = 2000
)

// ticketRequest is the body of POST /tickets.
type ticketRequest struct {
	Department  string            `json:"department"`
	Subject     string            `json:"subject"`
	Text        string            `json:"text"`
	Email       string            `json:"email"`
	Name        string            `json:"name"`
	Locale      string            `json:"locale"`
	Tags        []string          `json:"tags"`
	Fields      map[string]string `json:"fields"`
	Assignee    string            `json:"assignee"`
	Files       []fileRequest     `json:"files"`
	Acknowledge bool              `json:"acknowledge"`
}

type ticketCreated struct {
	Number       uint64 `json:"number"`
	URL          string `json:"url"`
	Acknowledged bool   `json:"acknowledged"`
}

// keyedCall implements ticketops.Request for operations of one step.
type keyedCall struct {
	call *call
	id   string
}

// Commit commits the call's command under its Idempotency-Key.
func (k keyedCall) Commit(ctx context.Context, _ string, command desk.Command) (desk.Result, error) {
	return k.call.commit(ctx, k.id, command)
}

// createTicket handles POST /tickets.
func (c *call) createTicket() error {
	id, err := c.idempotencyID()
	if err != nil {
		return err
	}

	if c.r.ContentLength < 0 || c.r.ContentLength > web.MaxBody {
		release, ok := c.uploads.Take(c.key.Hash)
		if !ok {
			return web.Throttled(time.Second, "An API key can send two large or chunked requests at a time.")
		}
		defer release()
	}

	var body ticketRequest
	if err := c.readBody(&body); err != nil {
		return err
	}
	d, err := c.department(desk.ScopeCreateTickets, body.Department)
	if err != nil {
		return err
	}
	x, err := body.command(d)
	if err != nil {
		return err
	}
	uploads, err := decodeFiles(body.Files)
	if err != nil {
		return err
	}

	if ok, wait := c.creations.Take(c.key.Hash); !ok {
		return web.Throttled(wait, "An API key can create 60 tickets a minute.")
	}

	ops := c.Tickets.For(c.key.Actor(), keyedCall{c, id})
	result, err := ops.Submit(c.r.Context(), d, x, func(q *desk.AskQuestion) error { return c.attach(q, uploads) })
	if err != nil {
		return err
	}

	c.w.Header().Set("Location", fmt.Sprintf("%s/tickets/%d", prefix, result.Ticket))
	return c.respondCreated(result, ticketCreated{
		Number:       result.Ticket,
		URL:          c.staffURL(desk.AuditTicket, result.Ticket),
		Acknowledged: result.Value == desk.ResultAcknowledged,
	})
}

// command cleans and validates the request. The desk does not store refusals made here under the
// idempotency key.
func (t *ticketRequest) command(d *desk.Department) (x ticketops.Submission, err error) {
	x = ticketops.Submission{
		Subject:     input.CleanLine(t.Subject),
		Assignee:    strings.ToLower(strings.TrimSpace(t.Assignee)),
		Acknowledge: t.Acknowledge,
	}
	x.Form.Question = strings.TrimSpace(input.CleanText(t.Text))
	x.Form.Name = input.CleanLine(t.Name)
	x.Form.Email = strings.TrimSpace(t.Email)
	x.Form.Locale = input.CleanLine(t.Locale)

	switch form := x.Form; {
	case input.IsBlank(form.Question), len(form.Question) > desk.MaxBody:
		return x, refusals[desk.FieldText]
	case form.Email != "" && !desk.ValidEmail(form.Email):
		return x, refusals[desk.FieldEmail]
	case form.Email == "" && t.Acknowledge:
		return x, web.Invalid("email", "An acknowledgement needs an email address.")
	case len(form.Name) > 200:
		return x, web.Invalid("name", "The limit is 200 bytes.")
	case len(t.Tags) > desk.MaxTags:
		return x, refusals[desk.FieldTag]
	}

	for _, tag := range t.Tags {
		tag = input.CleanLine(tag)
		if len(d.Tags) > 0 {
			if tag, err = requireOption("tags", d.CurrentTag(tag), d.Tags); err != nil {
				return x, err
			}
		}
		if len(tag) > 64 {
			return x, refusals[desk.FieldTag]
		}
		if tag != "" {
			x.Tags = append(x.Tags, tag)
		}
	}

	x.Fields, err = customFields(slices.Concat(d.Fields, d.Questions), t.Fields)
	for _, f := range x.Fields {
		err = cmp.Or(err, checkLength("fields."+f.Name, f.Value, maxAnswer))
	}

	digest := sha256.New()
	err = cmp.Or(
		err,
		checkLength("subject", x.Subject, maxSubject),
		checkLength("locale", x.Form.Locale, 35),
		checkLength("assignee", x.Assignee, 64),
		json.NewEncoder(digest).Encode(t),
	)
	x.Digest = fmt.Sprintf("%x", digest.Sum(nil))
	return x, err
}
