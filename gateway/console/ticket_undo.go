// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// undoInTicket undoes the sender's last action in a ticket. undoMail handles their reply and draft.
func undoInTicket(cc *commandContext, inv invocation) Response {
	ticket, d := cc.draft(inv.ticket)
	if ticket == nil || inv.args != "" || len(inv.items) > 0 {
		return undoMail(cc, inv)
	}

	if a, handled := cc.undoLastInTicket(inv, ticket); handled {
		return a
	}
	if pending, justSent := cc.pendingReply(inv.ticket); pending == nil && !justSent {
		if a, proposed := cc.proposeDraftUndo(inv, d); proposed {
			return a
		}
	}
	return undoMail(cc, inv)
}

// undoLastInTicket answers an !undo in a ticket, unless it is about the sender's reply or draft.
func (cc *commandContext) undoLastInTicket(inv invocation, ticket *desk.Ticket) (a Response, handled bool) {
	last := cc.window().undo.last
	here := cc.in.Conversation.Ticket != 0
	named := last.ticket == inv.ticket || slices.Contains(last.change.Tickets(), inv.ticket)
	if here && last.at == 0 && cc.opts.TicketAddress != nil {
		if a, proposed := cc.proposeForwardUndo(inv.ticket); proposed {
			return a, true
		}
	}

	pending, _ := cc.pendingReply(inv.ticket)
	switch {
	case pending != nil && pending.At > last.at: // sent from another window, and about to leave
		return a, false
	case !here && (!named || cc.hasActedSince(last.cursor)):
		return a, false
	case last.undone:
		return cc.refuseUndoneTwice().withSteps(cc.reversingTicketSteps("", ticket)...), true
	case last.sent.isSet() && cc.bareUndo:
		return cc.removeSent(last.sent), true
	case last.canReverse() && (here || len(last.change.Tickets()) == 1):
		return last.reverse(cc), true
	case !slices.Contains(draftCommands, last.command):
		return cc.refusef(notUndone, "!undo can't reverse %s.", last.name()).withSteps(cc.reversingTicketSteps(last.command, ticket)...), true
	}
	return a, false
}

// rememberChange lets !undo reverse an edit of a ticket, along with the input's earlier edits of that kind.
func (cc *commandContext) rememberChange(result ticketops.Result) {
	if len(result.Change.Tickets()) > 0 && !result.Reply.Replayed {
		cc.reversal.change = result.Change.Including(cc.reversal.change)
	}
}

// undoTicketChange reverses an edit as the Undo button of the ticket's page does, and shows the result.
func (cc *commandContext) undoTicketChange(last lastAction) Response {
	inv := invocation{cmd: cc.grammar.byName["undo"], ticket: last.ticket}
	result, err := cc.ticketOps().Undo(cc.ctx, last.change)
	a := cc.outcomeOrFail(inv, desk.Result{}, err, notUndone)

	cc.waitApplied(cc.lastResult)
	var lines []string
	for _, number := range last.change.Tickets() {
		i := slices.IndexFunc(result.Refused, func(r ticketops.Refused) bool { return r.Ticket == number })
		switch ticket, _ := cc.ticket(number); {
		case i >= 0 && result.Refused[i].Reason.Code == desk.NewerMessage:
			lines = append(lines, fmt.Sprintf("Ticket %d has a newer message.", number))
		case i >= 0:
			lines = append(lines, fmt.Sprintf("Ticket %d has changed again, and stays as it is.", number))
		case ticket != nil:
			lines = append(lines, cc.restoredText(ticket, last.change.Action))
		}
	}

	if result.Done == 0 {
		return cc.refusef(notUndone, "%s", asClause(strings.Join(lines, "\n"))).withSteps(cc.reversingSteps(last)...)
	}
	return a.withText("%s is undone. %s", wording.Capitalize(last.name()), strings.Join(lines, "\n"))
}

// restoredText describes what an undo has restored in a ticket.
func (cc *commandContext) restoredText(ticket *desk.Ticket, action ticketops.Action) string {
	s := cc.snapshot()
	state := "assigned to " + s.publicName(ticket.Assignee)
	switch {
	case action == ticketops.Tagged || action == ticketops.Untagged:
		state = "untagged"
		if len(ticket.Tags) > 0 {
			state = "tagged " + stafftext.FormatTags(ticket.Tags)
		}
	case action != ticketops.Assigned:
		state = stafftext.StatusText(ticket.List())
	case ticket.Assignee == "":
		state = "unassigned in " + s.departmentName(ticket.Queue())
	case ticket.Assignee == cc.me():
		state = "yours"
	}

	text := fmt.Sprintf("Ticket %d is %s again.", ticket.Number, state)
	if action == ticketops.Closed && len(ticket.Tags) > 0 { // closing may have added them
		text += " It is still tagged " + stafftext.FormatTags(ticket.Tags) + "."
	}
	return text
}

// proposeDraftUndo answers an !undo that would shorten a draft, but may be meant for something else: a refused
// input, or a note that the window has no record of. proposed is false if there is no such doubt.
func (cc *commandContext) proposeDraftUndo(inv invocation, d *desk.Draft) (a Response, proposed bool) {
	if !cc.bareUndo || d == nil || (len(d.Lines) == 0 && lastAddedFile(d) == "") {
		return a, false
	}

	switch u := cc.window().undo; {
	case u.previous == previousRefused:
		a = cc.refusef(notUndone, "what you typed last changed nothing, so your draft is as it was.")
	case u.previous != previousOffered && cc.hasNoteSince(inv.ticket, d.At):
		a = cc.refusef(notUndone, "your last note is newer than your draft, and !undo can no longer remove it.").withSteps(cc.step("Remove a note", "redact", inv.ticket))
	default:
		return a, false
	}

	label := ""
	if file := lastAddedFile(d); file != "" {
		label = "Remove " + cc.describeUpload(file) + " from your draft"
	} else {
		label = "Remove " + firstLine(d.Lines[len(d.Lines)-1], 60) + " from your draft"
	}

	version := d.Version
	files := slices.Clone(d.Options.Files)
	return a.withSteps(cc.proposeStep(cc.step(label, "undo", inv.ticket), proposal{
		label:  label,
		inv:    inv,
		run:    (*commandContext).undoDraft,
		marker: notUndone,
		changed: func(cc *commandContext) string {
			if _, d := cc.draft(inv.ticket); d == nil || d.Version != version || !slices.Equal(d.Options.Files, files) {
				return "your draft has changed."
			}
			return ""
		},
	})), true
}

// hasNoteSince reports whether the sender has added a note to a ticket after a time.
func (cc *commandContext) hasNoteSince(number uint64, at desk.Time) bool {
	return cc.hasOwnEntry(number, func(e *desk.TicketEntry) bool { return e.Kind == desk.EntryNote && e.At > at })
}

// hasOwnEntry reports whether one of the sender's recent entries in a ticket satisfies match.
func (cc *commandContext) hasOwnEntry(number uint64, match func(*desk.TicketEntry) bool) bool {
	ticket, _ := cc.ticket(number)
	return ticket != nil && get(cc, func(r desk.Reader) bool {
		return slices.ContainsFunc(r.Thread(ticket, desk.PageRequest{Limit: redactEntries}).Rows, func(e *desk.TicketEntry) bool {
			return e.By == cc.me() && match(e)
		})
	})
}

// reversingTicketSteps returns the step that reverses the named command in a ticket, if there is one, and
// then those for the sender's reply and draft.
func (cc *commandContext) reversingTicketSteps(command string, ticket *desk.Ticket) (steps []NextStep) {
	number := ticket.Number
	switch command {
	case "close", "snooze":
		if ticket.Parent == 0 {
			steps = append(steps, cc.step("Reopen the ticket", "reopen", number))
		}
	case "assign", "claim", "release", "transfer":
		steps = append(steps, cc.formStep("Reassign it", "assign", number, "NAME"))
	case "note":
		steps = append(steps, cc.step("Remove a note", "redact", number))
	case "tag":
		steps = append(steps, cc.step("Remove a tag", "untag", number))
	case "forward":
		for _, forward := range slices.Backward(ticket.Forwards) {
			if _, d := cc.draft(forward); d != nil {
				steps = append(steps, cc.discardStep("Discard the forward", forward))
				break
			}
		}
	}

	if held, _ := cc.pendingReply(number); held != nil {
		steps = append(steps, cc.step("Unsend your "+wording.MessageNoun(ticket), "undo", number).withArgs("send"))
	}
	if _, d := cc.draft(number); d != nil {
		steps = append(steps, cc.step("See your draft", "reply", number))
	}
	if len(steps) == 0 {
		steps = append(steps, typedOnly(menuStep))
	}
	return steps
}
