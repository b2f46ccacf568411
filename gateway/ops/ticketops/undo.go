// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
)

// Undo reverses a change. It refuses each ticket whose assignee, department, status or snooze has
// changed again since. Tags are independent of those values, and are always restored.
//
// A ticket whose patron has written since is not taken off the open list.
func (o Ops) Undo(ctx context.Context, c Change) (BulkResult, error) {
	var result BulkResult
	for _, item := range c.items {
		if err := result.add(item.number, o.undoTicket(ctx, c, item)); err != nil {
			return result, err
		}
	}
	return result, nil
}

func (o Ops) undoTicket(ctx context.Context, c Change, item changedTicket) error {
	t, err := o.find(ctx, item.number)
	switch {
	case err != nil:
		return err
	case t == nil:
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldTicket}
	case c.Action == Tagged || c.Action == Untagged:
		return o.undoTag(ctx, c, item.number)
	case c.Action == Merged:
		return o.undoMerge(ctx, item, t)
	}

	_, err = o.Commit(ctx, fmt.Sprintf("%d-0", item.number), &desk.UndoTicketChange{Ticket: item.number, Seq: item.seq})
	return err
}

// undoMerge unmerges a ticket. t is the ticket that its number now leads to.
func (o Ops) undoMerge(ctx context.Context, item changedTicket, t *desk.Ticket) error {
	switch {
	case t.Number == item.number:
		return nil // already undone
	case item.after != Fingerprint(t):
		return &desk.Error{Code: desk.Conflict, Field: desk.FieldTicket}
	}

	_, err := o.Commit(ctx, fmt.Sprintf("%d-0", item.number), &desk.UnmergeTicket{Ticket: item.number})
	return err
}

func (o Ops) undoTag(ctx context.Context, c Change, number uint64) error {
	opposite := Tag(nil, []string{c.tag})
	if c.Action == Untagged {
		opposite = Tag([]string{c.tag}, nil)
	}

	_, err := o.ApplyStep(ctx, fmt.Sprintf("%d-0", number), number, opposite)
	return err
}
