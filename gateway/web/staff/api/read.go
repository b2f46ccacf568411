// SPDX-License-Identifier: Apache-2.0

package api

import (
	"encoding/base64"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/web"
)

// collection serves the chats or the tickets.
type collection[T any] struct {
	kind   string // desk.AuditChat or desk.AuditTicket
	scope  string
	one    func(desk.Reader, uint64) (T, error)
	newest func(desk.Reader, desk.OpenedFilter, string, int) (desk.Page[T], error)
	header func(desk.Reader, T) *export.Conversation
	full   export.Kind
}

var chats = collection[*desk.Chat]{
	kind:   desk.AuditChat,
	scope:  desk.ScopeReadChats,
	one:    desk.Reader.Chat,
	newest: desk.Reader.NewestChats,
	header: export.ChatHeader,
	full:   export.Chats,
}

var tickets = collection[*desk.Ticket]{
	kind:   desk.AuditTicket,
	scope:  desk.ScopeReadTickets,
	one:    readTicket,
	newest: desk.Reader.NewestTickets,
	header: export.TicketHeader,
	full:   export.Tickets,
}

// readTicket follows merges. A forward is not a ticket of its own.
func readTicket(rd desk.Reader, number uint64) (*desk.Ticket, error) {
	t, err := rd.Ticket(number)
	if err == nil && t.Parent != 0 {
		return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldTicket}
	}
	return t, err
}

// get handles GET /chats/{number} and /tickets/{number}.
func (k collection[T]) get(c *call) error {
	number, err := strconv.ParseUint(c.r.PathValue("number"), 10, 63)
	if err != nil {
		return web.Invalid("number", "The number must be a positive integer.")
	}

	var found record
	err = c.view(func(rd desk.Reader) error {
		row, err := k.one(rd, number)
		if err != nil {
			return err
		}

		x := k.header(rd, row)
		if c.key.Has(desk.ScopeReadText) {
			if x, err = k.full.Read(rd, x.Number); err != nil {
				return err
			}
		}
		found = c.newRecord(rd, x)
		return nil
	})
	if desk.IsNotFound(err) {
		return notFound("There is no such " + k.kind + ", or the API key may not read it.")
	}
	if err != nil {
		return err
	}

	if err := c.auditText(k.kind, found); err != nil {
		return err
	}
	return c.respond(http.StatusOK, found)
}

// page is the response to a list request.
type page struct {
	Items   []record `json:"items"`
	Next    string   `json:"next_cursor,omitempty"`
	Remarks []string `json:"remarks,omitempty"`
}

// list handles GET /chats and /tickets.
func (k collection[T]) list(c *call) error {
	q, err := c.parseQuery(k.scope)
	if err != nil {
		return err
	}

	read := k.browse
	if q.Text != "" {
		read = k.search
	}

	out := page{Items: []record{}}
	if err := read(c, q, &out); err != nil {
		return err
	}
	if err := c.auditText(k.kind, out.Items...); err != nil {
		return err
	}
	return c.respond(http.StatusOK, out)
}

// browse reads a page from the store.
func (k collection[T]) browse(c *call, q desk.OpenedSearch, out *page) error {
	cursor, err := base64.RawURLEncoding.DecodeString(q.Cursor)
	if err != nil {
		return web.Invalid("cursor", badCursor)
	}

	return c.view(func(rd desk.Reader) error {
		found, err := k.newest(rd, q.OpenedFilter, string(cursor), q.Limit)
		for _, row := range found.Rows {
			out.Items = append(out.Items, c.newRecord(rd, k.header(rd, row)))
		}
		out.Next = base64.RawURLEncoding.EncodeToString([]byte(found.After))
		return err
	})
}

// search reads a page from the search index. The index may lag, so each hit is checked against the
// store.
func (k collection[T]) search(c *call, q desk.OpenedSearch, out *page) error {
	if !c.key.Has(desk.ScopeReadText) {
		return forbidden("q", "Searching reveals text, so it needs the scope "+desk.ScopeReadText+".")
	}
	if c.Searcher == nil {
		return web.Unavailable(time.Minute, "This node has no search index.")
	}

	q.Tickets = k.kind == desk.AuditTicket
	found, err := c.Searcher.SearchOpened(c.r.Context(), c.key.Actor(), q)
	if err != nil {
		return err
	}
	if found.Partial {
		reasons := append([]string{"The search timed out, or the index is being built. Try again."}, found.Remarks...)
		return web.Unavailable(5*time.Second, strings.Join(reasons, " "))
	}

	out.Next = found.Next
	out.Remarks = found.Remarks
	return c.view(func(rd desk.Reader) error {
		for _, hit := range found.Hits {
			row, err := k.one(rd, hit.Number)
			if desk.IsNotFound(err) {
				continue
			}
			if err != nil {
				return err
			}

			x := k.header(rd, row)
			listed := slices.ContainsFunc(out.Items, func(r record) bool { return r.Number == x.Number }) // through a merge
			if !listed && q.Matches(x.Department, desk.TimeOf(x.Opened)) {
				out.Items = append(out.Items, c.newRecord(rd, x))
			}
		}
		return nil
	})
}
