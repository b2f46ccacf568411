// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
)

// legacyUndo reverses a change that the desk has not recorded, because its feature level was below 18. It
// restores the assignee, department, status and snooze from the token. t is the ticket as it is now.
func (o Ops) legacyUndo(ctx context.Context, c Change, item changedTicket, t *desk.Ticket, seen uint64) error {
	switch {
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

// reverse returns the command that undoes the change to one ticket, followed by those that undo its
// side effects. t is the ticket as it is now.
func (c Change) reverse(item changedTicket, t *desk.Ticket, seen uint64) (commands []desk.Command) {
	n := item.number
	before := item.before
	assign := &desk.AssignTicket{Ticket: n, To: before.assignee, Department: before.department, Undo: true, KeptFor: before.keptFor}

	switch c.Action {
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
