// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/mention"
)

// MaxBulk is the largest number of tickets in one bulk action. Callers limit their selection to it.
const MaxBulk = 100

// Result is the result of a change to one ticket.
type Result struct {
	Reply  desk.Result
	Ticket *desk.Ticket // after the change; nil if the actor can no longer read it
	Change Change

	Warning string // names the mentioned colleagues who were not notified
	Notice  string // says that the change has ended a snooze, if that was not its purpose
}

// BulkResult is the result of a change to several tickets.
type BulkResult struct {
	Done    int
	Refused []Refused
	Change  Change // omits tickets that the actor can no longer read

	SnoozesEnded int // as a side effect
}

// Refused is a ticket that a bulk action could not change.
type Refused struct {
	Ticket uint64
	Reason *desk.Error
}

// add counts the outcome for one ticket. It returns err unless that is a refusal.
func (b *BulkResult) add(number uint64, err error) error {
	if reason := refusal(err); reason != nil {
		b.Refused = append(b.Refused, Refused{number, reason})
		return nil
	}
	if err == nil {
		b.Done++
	}
	return err
}

// Apply makes an edit to a ticket, following merges.
func (o Ops) Apply(ctx context.Context, number uint64, e Edit) (Result, error) {
	return o.ApplyStep(ctx, "", number, e)
}

// ApplyStep is like Apply, for one of several steps of a request.
func (o Ops) ApplyStep(ctx context.Context, step string, number uint64, e Edit) (Result, error) {
	// Commit even if the ticket is hidden: the retry of a transfer must get the stored reply.
	before := &desk.Ticket{Number: number}
	changes := false
	c, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) (desk.Command, error) {
		t, err := rd.Ticket(number)
		if err == nil {
			before = t
		}
		var c desk.Command
		c, changes = e.plan(rd, before)
		return c, desk.IgnoreHidden(err)
	})
	if err != nil {
		return Result{}, err
	}

	if e.tag != "" && !changes { // its opposite would change the ticket
		e.action = ""
	}
	return o.commitEdit(ctx, step, e, before, c)
}

// ApplyAll makes an edit to each ticket, and continues after a refusal. It ignores tickets that the
// actor cannot read, that were merged into another, or that the edit would not change.
func (o Ops) ApplyAll(ctx context.Context, numbers []uint64, e Edit) (BulkResult, error) {
	all := BulkResult{Change: Change{Action: e.action, tag: e.tag}}
	for _, number := range slices.Compact(slices.Sorted(slices.Values(numbers))) {
		var before *desk.Ticket
		var c desk.Command
		changes := false
		err := o.Store.View(ctx, o.Actor, func(rd desk.Reader) (err error) {
			before, err = rd.Ticket(number)
			if err == nil && before.Number == number {
				c, changes = e.plan(rd, before)
			}
			return desk.IgnoreHidden(err)
		})
		if err != nil {
			return all, err
		}
		if !changes {
			continue
		}

		one, err := o.commitEdit(ctx, strconv.FormatUint(number, 10), e, before, c)
		if err := all.add(number, err); err != nil {
			return all, err
		}
		all.Change.items = append(all.Change.items, one.Change.items...)
		if one.Notice != "" {
			all.SnoozesEnded++
		}
	}

	return all, nil
}

// commitEdit commits the command for one ticket, and records what is needed to undo it.
func (o Ops) commitEdit(ctx context.Context, step string, e Edit, before *desk.Ticket, c desk.Command) (Result, error) {
	res, err := o.Commit(ctx, step, c)
	if err != nil {
		return Result{}, err
	}

	after, err := o.find(ctx, before.Number)
	result := Result{Reply: res, Ticket: after, Warning: mention.Notify(ctx, o.Store, o.Actor, res, e.note)}
	if e.action != Unsnoozed {
		result.Notice = o.SnoozeNotice(ctx, res)
	}

	if after != nil && res.Seq != 0 && e.canUndo(c) {
		item := changedTicket{number: before.Number, seq: res.Seq}
		if !e.action.isRecorded() {
			item = changedTicket{number: before.Number, after: Fingerprint(after)}
		}
		result.Change = Change{Action: e.action, tag: e.tag, items: []changedTicket{item}}
	}
	return result, err
}
