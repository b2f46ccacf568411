// SPDX-License-Identifier: Apache-2.0

// Package ticketops implements the ticket operations that the staff pages, bulk actions, the XMPP
// bot and the staff API share.
//
// The desk validates and authorises every command. This package adds the rules around those
// commands: read auditing, mentions, address lists, list order, time zones, operations of several
// steps, and undo. It knows no transport. Callers parse the input and word the result; refusals are
// *desk.Error values or the errors declared here.
package ticketops

import (
	"context"
	"errors"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/readaudit"
)

// Service holds what all requests on a node share.
type Service struct {
	Store        desk.Store
	audit        *readaudit.Log
	isOwnAddress func(ctx context.Context, address string) bool
}

// New returns a Service. isOwnAddress reports whether email to an address comes back to the desk,
// which only the mail bridge knows. It may be nil.
func New(store desk.Store, audit *readaudit.Log, isOwnAddress func(context.Context, string) bool) *Service {
	return &Service{Store: store, audit: audit, isOwnAddress: isOwnAddress}
}

// Request is a form post, stanza or API call. Each transport has its own idempotency keys.
type Request interface {
	// Commit commits a command as the request's actor. An empty step uses the request's idempotency
	// key. Further commands have distinct steps, from which Commit derives their keys.
	Commit(ctx context.Context, step string, c desk.Command) (desk.Result, error)
}

// Ops runs ticket operations for one request of one actor.
type Ops struct {
	*Service
	Request
	Actor desk.Actor
}

// For returns the operations for a request.
func (s *Service) For(actor desk.Actor, r Request) Ops {
	return Ops{Service: s, Request: r, Actor: actor}
}

// Get returns a ticket, following merges, and records the read in the audit log unless the ticket is
// the actor's own. If details is not nil, it is called to read more from the same snapshot.
func (o Ops) Get(ctx context.Context, number uint64, details func(desk.Reader, *desk.Ticket) error) (*desk.Ticket, error) {
	t, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) (*desk.Ticket, error) {
		t, err := rd.Ticket(number)
		if err == nil && details != nil {
			err = details(rd, t)
		}
		return t, err
	})
	if err != nil {
		return nil, err
	}

	if t.Assignee != o.Actor.ID {
		_ = o.audit.Read(ctx, o.Actor, desk.AuditTicket, t.Number) // retried later; reads need no quorum
	}
	return t, nil
}

// find returns a ticket without auditing the read, or nil if the actor cannot read it.
func (o Ops) find(ctx context.Context, number uint64) (*desk.Ticket, error) {
	t, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) (*desk.Ticket, error) { return rd.Ticket(number) })
	return t, desk.IgnoreHidden(err)
}

// refusal returns err if the desk has refused a command for a reason specific to it. It returns nil
// for failures that would affect any command, such as a lost quorum.
func refusal(err error) *desk.Error {
	codes := []desk.ErrorCode{desk.Invalid, desk.NotFound, desk.NotAllowed, desk.Conflict, desk.Ended, desk.Busy, desk.NewerMessage}
	if e, ok := errors.AsType[*desk.Error](err); ok && slices.Contains(codes, e.Code) {
		return e
	}
	return nil
}

// readDepartment returns a department, or a placeholder with only the ID if it no longer exists.
func readDepartment(rd desk.Reader, id string) desk.Department {
	if d, err := rd.Department(id); err == nil {
		return *d
	}
	return desk.Department{ID: id}
}
