// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// This file finds a next step for a typed command that did nothing and offers none itself: the command
// that fits the conversation, or else its own usage, or else the menu.

// typedCommand is the command that the input names.
type typedCommand struct {
	invocation
	ran bool // its run function was called
}

// withAdvice adds a next step to the answer of a typed command that needs one.
func (cc *commandContext) withAdvice(a Response) Response {
	if cc.typed != nil && a.Refused != nil && a.Refused.Field == desk.FieldClaim && a.Unsent == "" {
		chat, _ := cc.chat(a.Chat)
		if steps := cc.followUpSteps(chat); steps != nil { // claiming is only one way to deal with a missed chat
			a.Next = cc.permittedSteps(steps)
		}
	}
	if cc.typed == nil || !cc.isDeadEnd(a) {
		return a
	}

	inv := cc.typed.invocation
	sender := find(cc, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(cc.me()) })
	if sender == nil || sender.Disabled {
		return a
	}
	if sender.Role < inv.cmd.minRole {
		return a.withSteps(typedOnly(cc.helpStep()))
	}

	a.Text += cc.withoutCommandText(inv)
	if steps := cc.permittedSteps(cc.fittingSteps(inv)); len(steps) > 0 {
		return a.withSteps(steps...)
	}

	badArguments := a.Refused == nil || a.Refused.Code == desk.Invalid
	switch {
	case !badArguments || inv.args == "" || cc.resolveNumber(&inv) != "":
		return a.withSteps(typedOnly(menuStep))
	case inv.cmd.args == "" || !cc.typed.ran:
		return a.withSteps(cc.usageHelpStep(inv.cmd.name))
	}
	return a.withSteps(typedOnly(cc.step("Use the command", inv.cmd.name, inv.number()).withArgs(inv.cmd.args)))
}

// isDeadEnd reports whether the typed command did nothing, and its answer offers nothing.
func (cc *commandContext) isDeadEnd(a Response) bool {
	cmd := cc.typed.cmd
	switch {
	case a.Text == "" || a.Outcome == OutcomeRepeated || a.Held || a.Preview != nil || len(a.Next)+len(a.Choices) > 0:
		return false
	case cc.in.Delayed != 0 && !cc.typed.ran: // the answer says to type it again
		return false
	case a.Refused != nil || !cc.typed.ran:
		return true
	}

	// Without arguments, many commands only show something.
	meantToChange := cc.typed.args != "" && !cmd.readOnly && !cmd.publishes
	return meantToChange && !cc.proposed
}

// withoutCommandText returns a sentence to append if what inv attempts needs no command, or else "".
func (cc *commandContext) withoutCommandText(inv invocation) string {
	chat, _ := cc.chat(inv.number())
	ticket, _ := cc.ticket(inv.number())
	_, text := cutReferences(inv.args)
	writes := (inv.cmd.name == "reply" || inv.cmd.sendsHeld) && text != "" && !cc.typed.ran

	switch {
	case ticket != nil && inv.cmd.name == "upload":
		return "\nSend the file in the ticket's window, or attach it on its page" + cc.pageLink(ticketPath(ticket.Number))
	case chat == nil || !writes || !isActiveParticipant(chat, cc.me()):
		return ""
	case cc.atBot():
		return cc.chatAddressHint(desk.Result{Chat: chat.Number})
	}
	return " A message for the patron needs no command."
}

// fittingSteps returns the commands that do what inv attempts, in the state that its target is in.
func (cc *commandContext) fittingSteps(inv invocation) []NextStep {
	word := wording.NormalizeWord(inv.args)
	switch name := inv.cmd.name; {
	case name == "status" && word != "":
		if steps := cc.ticketStatusSteps(word); steps != nil {
			return steps
		}
		return []NextStep{cc.step("Go offline", "off", 0), cc.step("Go online", "on", 0)}
	case name == "off" && word != "":
		return []NextStep{cc.step("Take a break", "off", 0).withArgs("30m"), cc.step("Go offline until you return", "off", 0)}
	case name == "ask" && inv.number() != 0:
		return []NextStep{cc.formStep("Leave a note", "note", inv.number(), "TEXT")}
	case name == "handover", name == "ask":
		return []NextStep{cc.step("See who is online", "rota", 0)}
	case name == stafftext.HistoryCommand && word != "" && parseReference(word) == 0:
		return []NextStep{cc.exampleStep("Find a patron's conversations", "find", "patron:NAME")}
	case (name == "accept" || name == "claim" || name == "join" || name == "reply") && inv.number() == 0:
		return cc.ringingSteps(cc.snapshot())
	}

	if chat, _ := cc.chat(inv.number()); chat != nil {
		return cc.fittingChatSteps(inv, chat)
	}
	if ticket, _ := cc.ticket(inv.number()); ticket != nil {
		return cc.fittingTicketSteps(inv, ticket)
	}
	return nil
}

func (cc *commandContext) fittingChatSteps(inv invocation, chat *desk.Chat) (steps []NextStep) {
	name := inv.cmd.name
	offer := func(label, command string) {
		if cc.worksIn(command, chat) {
			steps = append(steps, cc.step(label, command, chat.Number))
		}
	}

	if inv.cmd.run == nil && cc.resolveNumber(&inv) == "" { // it was about the chat's ticket
		return nil
	}
	if inv.cmd.run == nil && cc.atBot() && cc.isFinished(chat.Number) { // "!snooze 3 days"
		return cc.ticketUsageSteps(inv.cmd)
	}

	first, _ := wording.CutWord(inv.args)
	passesOn := name == "assign" || (name == "forward" && !isEmailAddress(first))
	switch {
	case passesOn && cc.worksIn("transfer", chat):
		return []NextStep{cc.transferStep(chat.Number, inv.args)}
	case name == "transfer" && chatstate.IsOwner(chat, cc.me()):
		offer("See who is available", "transfer")
	case name == "close" && chat.State == desk.Closed:
		return []NextStep{cc.step("See your open chats", "mine", 0)}
	case name == "leave" && chatstate.IsOwner(chat, cc.me()):
		offer("Return it to the queue", "release")
		offer("End it", "close")
	case inv.cmd.run == nil && chat.State != desk.Waiting, name == "followup" && chatstate.IsOwner(chat, cc.me()):
		offer("Create a ticket", "ticket")
	case name != "undo" && !inv.cmd.appliesToChat(chat, cc.me()) && (isOffered(chat, cc.me()) || cc.isFreeToClaim(chat)):
		return cc.chatSteps(chat)
	}
	return steps
}

// transferStep transfers a chat to the recipient in args if they are available, or else lists who is.
func (cc *commandContext) transferStep(chat uint64, args string) NextStep {
	step := cc.step("Transfer the chat", "transfer", chat)
	s := cc.snapshot()
	m := matchRecipient(args, s.staff, s.deptViews)
	available := slices.ContainsFunc(s.transferOptions(chat), func(o Option) bool {
		return (m.staff != nil && o.Value == m.staff.Account) || (m.dept != nil && o.Value == "#"+m.dept.ID)
	})

	if available && canRepeat(args) {
		return step.withArgs(args)
	}
	return step
}

// canRepeat reports whether a step can include arguments as they were typed.
func canRepeat(args string) bool {
	return len(args) <= maxRetypedBytes && !strings.ContainsFunc(args, wording.IsLineBreak)
}

func (cc *commandContext) fittingTicketSteps(inv invocation, ticket *desk.Ticket) (steps []NextStep) {
	number := ticket.Number
	offer := func(label, command, placeholder string) {
		switch {
		case !cc.grammar.byName[command].appliesToTicket(ticket, cc.me()):
		case placeholder == "":
			steps = append(steps, cc.step(label, command, number))
		default:
			steps = append(steps, cc.formStep(label, command, number, placeholder))
		}
	}

	switch inv.cmd.name {
	case "watch":
		return []NextStep{cc.openTicketStep(number)}
	case "send":
		if _, d := cc.draft(number); d == nil {
			offer("Write a reply", "reply", "TEXT")
		} else {
			offer("See your draft", "reply", "")
		}
	case "mail":
		offer("Write a reply", "reply", "TEXT")
	case "accept", "join":
		offer("Claim it", "claim", "")
	case "leave", "decline":
		offer("Return it to its department", "release", "")
	case "wait", "followup":
		offer("Snooze it", "snooze", "DAY")
	case "dismiss", "close!":
		offer("Close it", "close", "")
	case "undo":
		offer("Reopen the ticket", "reopen", "")
	}
	return steps
}

// sendOrWriteStep sends the sender's draft in a ticket or, if it has no text, adds some.
func (cc *commandContext) sendOrWriteStep(ticket uint64) NextStep {
	if _, d := cc.draft(ticket); d == nil || len(d.Lines) == 0 {
		return cc.formStep("Write a reply first", "reply", ticket, "TEXT")
	}
	return cc.sendStep("Send your draft", ticket)
}

// ticketStatusSteps returns the step that gives the current ticket the status that word names, or nil.
func (cc *commandContext) ticketStatusSteps(word string) []NextStep {
	states := []desk.TicketState{desk.TicketOpen, desk.TicketPending, desk.TicketClosed}
	if ticket, _ := cc.ticket(cc.in.Conversation.Ticket); ticket == nil || ticket.Parent != 0 || !slices.Contains(states, desk.TicketState(word)) {
		return nil
	}
	return []NextStep{cc.step("Change the ticket's status", "set", 0).withArgs("status=" + word)}
}
