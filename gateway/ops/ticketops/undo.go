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
// seen is the event seq at which the actor was offered the undo. A ticket whose patron has written
// since is not taken off the open list.
func (o Ops) Undo(ctx context.Context, c Change, seen uint64) (BulkResult, error) {
	var result BulkResult
	for _, item := range c.items {
		if err := result.add(item.number, o.undoTicket(ctx, c, item, seen)); err != nil {
			return result, err
		}
	}
	return result, nil
}

func (o Ops) undoTicket(ctx context.Context, c Change, item changedTicket, seen uint64) error {
	t, err := o.find(ctx, item.number)
	switch {
	case err != nil:
		return err
	case t == nil:
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldTicket}
	case c.Action == Tagged || c.Action == Untagged:
		return o.undoTag(ctx, c, item.number)
	case item.after == Fingerprint(t):
	case t.Number == item.number && c.encodeValues(valuesOf(t)) == c.encodeValues(item.before):
		return nil // already undone
	default:
		return &desk.Error{Code: desk.Conflict, Field: desk.FieldTicket}
	}

	for i, command := range c.reverse(item, t, seen) {
		_, err := o.Commit(ctx, fmt.Sprintf("%d-%d", item.number, i), command)
		if i > 0 && refusal(err) != nil {
			return nil // the change itself is undone, but the ticket must stay open
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (o Ops) undoTag(ctx context.Context, c Change, number uint64) error {
	opposite := Tag(nil, []string{c.tag})
	if c.Action == Untagged {
		opposite = Tag([]string{c.tag}, nil)
	}

	_, err := o.ApplyStep(ctx, fmt.Sprintf("%d-0", number), number, opposite)
	return err
}

// reverse returns the command that undoes the change to one ticket, followed by those that undo its
// side effects. t is the ticket as it is now.
func (c Change) reverse(item changedTicket, t *desk.Ticket, seen uint64) (commands []desk.Command) {
	n := item.number
	before := item.before
	assign := &desk.AssignTicket{Ticket: n, To: before.assignee, Department: before.department, Undo: true, KeptFor: before.keptFor}

	switch c.Action {
	case Merged:
		return []desk.Command{&desk.UnmergeTicket{Ticket: n}}
	case MarkedNotSpam:
		return []desk.Command{&desk.MarkSpam{Ticket: n, Seen: seen}}
	case MarkedSpam:
		commands = append(commands, &desk.MarkSpam{Ticket: n, Not: true})
	case Assigned:
		commands = append(commands, assign)
		if before.resting() && !before.spam { // a hand-over opened it
			commands = append(commands, &desk.SetTicketState{Ticket: n, State: before.status, Seen: seen, ResumeCheck: before.check})
		}
	case Closed, StatusChanged:
		status := &desk.SetTicketState{Ticket: n, State: before.status, ResumeCheck: before.check}
		if before.resting() { // no patron was waiting, and Seen ensures that none has written since
			status.NoAnswer = seen != 0
			status.Seen = seen
		}
		commands = append(commands, status)
		if before.keptFor != "" && t.KeptFor == "" && !before.resting() { // the ticket returned to its owner
			commands = append(commands, assign)
		}
	}

	switch {
	case before.spam:
		commands = append(commands, &desk.MarkSpam{Ticket: n, Seen: seen})
	case before.snooze != 0:
		commands = append(commands, &desk.SnoozeTicket{Ticket: n, Until: before.snooze, Seen: seen})
		if c.Action == Assigned && before.keptFor == "" && before.assignee != "" {
			commands = append(commands, assign) // a deputy may have got it while it was open
		}
	case c.Action == Snoozed:
		commands = append(commands, &desk.SnoozeTicket{Ticket: n})
	}

	if c.Action == Snoozed && before.unassigned { // snoozing assigned it to the actor
		commands = append(commands, &desk.AssignTicket{Ticket: n})
	}
	return commands
}
