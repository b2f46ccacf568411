// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// In a ticket, a bare !undo reverses only sending and additions to the draft. After any other action it
// would reverse something earlier than the sender means, so it offers the explicit commands instead.

// draftCommands write, send or unsend a reply. The empty name stands for plain text and files.
var draftCommands = []string{"", "reply", "c", "faq", "mail", "ticket", "send", "undo"}

// rememberTicketAction records whether the sender's latest action in a ticket is one that !undo cannot
// reverse. Refusals and commands that only show something leave that as it is.
func (cc *commandContext) rememberTicketAction(a Response) {
	ticket := cmp.Or(cc.in.Conversation.Ticket, a.Ticket)
	if ticket == 0 {
		return
	}

	key := draftKey{cc.me(), ticket}
	undo := cc.syntax("undo", ticket)
	cmd := cc.grammar.lookup(a.Command)
	onlyOpened := a.Open != 0 && a.Reply.Seq == 0
	switch {
	case slices.ContainsFunc(a.Next, func(s NextStep) bool { return s.Command == undo }): // its label says what it does
		cc.otherActions.Remove(key)
	case a.Refused != nil || IsRefusal(a.Text) || onlyOpened:
	case a.Note:
		cc.otherActions.Add(key, "note")
	case slices.Contains(draftCommands, a.Command):
		if a.Reply.Seq != 0 {
			cc.otherActions.Remove(key)
		}
	case cmd != nil && !cmd.readOnly && len(a.Choices) == 0 && (a.Chat == 0 || cc.in.Conversation.Ticket != 0):
		cc.otherActions.Add(key, cmd.name)
	}
}

// otherAction returns the name of the sender's latest command in a ticket if !undo cannot reverse it, or "".
func (cc *commandContext) otherAction(ticket uint64) string {
	command, _ := cc.otherActions.Get(draftKey{cc.me(), ticket})
	return command
}

// refuseUndoOf answers a bare !undo after the named command.
func (cc *commandContext) refuseUndoOf(command string, ticket *desk.Ticket) Response {
	a := cc.refusef("Not undone", "in a ticket, !undo can't reverse !%s.", strings.TrimSuffix(command, "!")).
		withSteps(cc.reversingSteps(command, ticket)...)
	if held, _ := cc.pendingReply(ticket.Number); held != nil {
		a = a.withSteps(cc.step("Unsend your "+wording.MessageNoun(ticket), "undo", ticket.Number).withArgs("send"))
	}
	if _, d := cc.draft(ticket.Number); d != nil {
		a = a.withSteps(cc.step("See your draft", "reply", ticket.Number))
	}
	if len(a.Next) == 0 {
		a = a.withSteps(typedOnly(menuStep))
	}
	return a
}

// reversingSteps returns the steps that reverse the named command in a ticket, if there are any.
func (cc *commandContext) reversingSteps(command string, ticket *desk.Ticket) []NextStep {
	number := ticket.Number
	switch command {
	case "close", "snooze":
		if ticket.Parent == 0 {
			return []NextStep{cc.step("Reopen the ticket", "reopen", number)}
		}
	case "assign", "claim", "release", "transfer":
		return []NextStep{cc.formStep("Reassign it", "assign", number, "NAME")}
	case "note":
		return []NextStep{cc.step("Remove a note", "redact", number)}
	case "tag":
		return []NextStep{cc.step("Remove a tag", "untag", number)}
	case "forward":
		for _, forward := range slices.Backward(ticket.Forwards) {
			if _, d := cc.draft(forward); d != nil {
				return []NextStep{cc.discardStep("Discard the forward", forward)}
			}
		}
	}
	return nil
}
