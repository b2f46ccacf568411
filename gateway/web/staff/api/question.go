// SPDX-License-Identifier: Apache-2.0

package api

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/internal/input"
)

// questionRequest is the body of POST /recorded-questions.
type questionRequest struct {
	Department   string            `json:"department"`
	Channel      string            `json:"channel"`
	Asked        string            `json:"asked"`
	Topic        string            `json:"topic"`
	Location     string            `json:"location"`
	Minutes      *int              `json:"minutes"`
	Consultation bool              `json:"consultation"`
	Fields       map[string]string `json:"fields"`
}

const maxMinutes = 24 * 60

func (q *questionRequest) command(d *desk.Department) (*desk.RecordQuestion, error) {
	channel := desk.Channel(strings.ToLower(strings.TrimSpace(q.Channel)))
	x := &desk.RecordQuestion{Department: d.ID, Channel: cmp.Or(channel, desk.ChannelDesk)}
	x.Consultation = q.Consultation
	if x.Channel.Label() == "" {
		return nil, refusals["channel"]
	}

	if q.Asked != "" {
		at, err := time.Parse(time.RFC3339, strings.ToUpper(strings.TrimSpace(q.Asked)))
		if err != nil {
			return nil, web.Invalid("asked", "Send an RFC 3339 time, such as 2026-03-01T14:30:00Z.")
		}
		x.At = max(desk.TimeOf(at), 1) // 0 would mean now
	}

	if q.Minutes != nil {
		if *q.Minutes < 0 || *q.Minutes > maxMinutes {
			return nil, web.Invalid("minutes", "Send a number from 0 to 1440.")
		}
		x.Spent = desk.TimeSpentOf(time.Duration(*q.Minutes) * time.Minute)
	}

	multipleChoice := slices.DeleteFunc(d.EditableFields(), func(f desk.CustomField) bool { return len(f.Choices) == 0 })
	var errs [3]error
	x.Tag, errs[0] = requireOption("topic", d.CurrentTag(input.CleanLine(q.Topic)), d.Topics())
	x.Location, errs[1] = requireOption("location", q.Location, d.Locations)
	x.Fields, errs[2] = customFields(multipleChoice, q.Fields)
	return x, cmp.Or(errs[:]...)
}

// recordQuestion handles POST /recorded-questions.
func (c *call) recordQuestion() error {
	id, err := c.idempotencyID()
	if err != nil {
		return err
	}

	var body questionRequest
	if err := c.readBody(&body); err != nil {
		return err
	}
	d, err := c.department(desk.ScopeCreateQuestions, body.Department)
	if err != nil {
		return err
	}
	x, err := body.command(d)
	if err != nil {
		return err
	}

	result, err := c.commit(c.r.Context(), id, x)
	if err != nil {
		return err
	}
	return c.respondCreated(result, map[string]string{"id": result.Value})
}
