// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"

	"refdesk/cluster/desk"
)

// MarkRead records that the actor has seen a ticket up to the event seq seen. It is idempotent, so
// it leaves the request's key to other commands.
func (o Ops) MarkRead(ctx context.Context, number, seen uint64) error {
	result, err := o.Store.Do(ctx, desk.Request{Actor: o.Actor, Command: &desk.MarkTicketRead{Ticket: number, Seen: seen}})
	if err == nil {
		_ = o.Store.WaitApplied(ctx, result.Seq) // for the unread counts; it is committed either way
	}
	return err
}

// SetTyping shows colleagues whether an actor is typing in a ticket.
func (s *Service) SetTyping(ctx context.Context, actor desk.Actor, number uint64, on bool) error {
	_, err := s.Store.Do(ctx, desk.Request{Actor: actor, Command: &desk.SetTicketTyping{Ticket: number, On: on}})
	return err
}

// DismissOverlooked clears the list of tickets that may have been closed without an answer.
func (o Ops) DismissOverlooked(ctx context.Context) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.DismissOverlooked{})
}
