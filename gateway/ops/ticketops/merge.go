// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
)

// Errors about the target of a merge.
var (
	ErrNoTarget   = errors.New("the merge target does not exist or is not accessible")
	ErrSpamTarget = errors.New("the merge target is spam")
)

// Merge merges a ticket into another, which is the result's Ticket. It rejects a spam target, whose
// number was probably mistyped.
func (o Ops) Merge(ctx context.Context, number, into uint64) (Result, error) {
	target, err := o.find(ctx, into)
	switch {
	case err != nil:
		return Result{}, err
	case target == nil:
		return Result{}, ErrNoTarget
	case target.Spam:
		return Result{}, ErrSpamTarget
	}

	c := &desk.MergeTickets{Ticket: number, Into: into}
	source, err := o.find(ctx, number)
	if err != nil {
		return Result{}, err
	}
	if source != nil && source.Number != target.Number { // number may have been merged into it earlier
		number = source.Number
	}
	return o.commitEdit(ctx, "", Edit{action: Merged}, &desk.Ticket{Number: number}, c)
}

// Unmerge separates a ticket from the one that it was merged into.
func (o Ops) Unmerge(ctx context.Context, number uint64) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.UnmergeTicket{Ticket: number})
}
