// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"maps"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/export"
)

// record is a chat or a ticket in a response. Its fields are copied one by one, so that a field
// added to the exports cannot reach a key without text:read.
type record struct {
	Number     uint64            `json:"number"`
	URL        string            `json:"url"`
	Department string            `json:"department"`
	State      string            `json:"state"`
	Opened     time.Time         `json:"opened"`
	Ended      time.Time         `json:"ended,omitzero"`
	Tags       []string          `json:"tags"`
	Fields     map[string]string `json:"fields"`

	Channel desk.Channel `json:"channel,omitzero"`
	Chat    uint64       `json:"chat,omitzero"`
	Spam    bool         `json:"spam,omitzero"`
	Claimed time.Time    `json:"claimed,omitzero"`
	Missed  bool         `json:"missed,omitzero"`
	Rating  uint64       `json:"rating,omitzero"`

	// These need text:read.
	Subject  string           `json:"subject,omitzero"`
	Name     string           `json:"name,omitzero"`
	Email    string           `json:"email,omitzero"`
	Phone    string           `json:"phone,omitzero"`
	Assignee string           `json:"assignee,omitzero"`
	Comment  string           `json:"comment,omitzero"`
	Page     string           `json:"page,omitzero"`
	Messages []export.Message `json:"messages,omitempty"`
}

// newRecord returns the part of x that the key's scopes allow.
func (c *call) newRecord(rd desk.Reader, x *export.Conversation) record {
	r := record{
		Number:     x.Number,
		URL:        c.staffURL(x.Kind, x.Number),
		Department: x.Department,
		State:      x.State,
		Opened:     x.Opened,
		Ended:      x.Ended,
		Tags:       x.Tags,
		Fields:     x.Fields,
		Chat:       x.Chat,
		Channel:    x.Channel,
		Spam:       x.Spam,
		Claimed:    x.Claimed,
		Missed:     x.Missed,
		Rating:     x.Rating,
	}

	if !c.key.Has(desk.ScopeReadText) {
		d, _ := rd.Department(x.Department) // without one, every value counts as free text
		maps.DeleteFunc(r.Fields, func(name, value string) bool {
			_, isOption := d.Choice(desk.FieldValue{Name: name, Value: value})
			return !isOption
		})
		return r
	}

	r.Subject = x.Subject
	r.Name = x.Name
	r.Email = x.Email
	r.Phone = x.Phone
	r.Assignee = x.Staff
	r.Comment = x.Comment
	r.Page = x.Page
	r.Messages = x.Messages
	return r
}

// staffURL returns the URL of the staff page of a "chat" or a "ticket".
func (s *service) staffURL(kind string, number uint64) string {
	return fmt.Sprintf("%s/%ss/%d", s.URL(), kind, number)
}

// auditText records that the key receives the text of records. Unlike on the staff pages, a
// failure fails the request, since a program can retry.
func (c *call) auditText(kind string, records ...record) error {
	if len(records) == 0 || !c.key.Has(desk.ScopeReadText) {
		return nil
	}

	use := &desk.UseAPIKey{Of: kind}
	for _, r := range records {
		use.Numbers = append(use.Numbers, r.Number)
	}
	_, err := c.commit(c.r.Context(), "", use)
	return err
}
