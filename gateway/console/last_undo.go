// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
)

// A bare !undo reverses the sender's last action in its window, or says why it cannot. The desk itself
// knows how to undo a chat's last tag, release or close, and an email that still waits. The window's record
// adds what only the console knows: whether that was the last action there, and how to undo the others.

const notUndone = "Not undone"

// undoRecord is the part of a windowRecord that !undo uses.
type undoRecord struct {
	last     lastAction
	previous previousInput
}

// lastAction is the latest input that changed something in a window. The zero value leaves !undo to the
// desk's own records.
type lastAction struct {
	command      string // "" for plain text
	chat, ticket uint64
	at           desk.Time
	cursor       desk.Cursor // after its events; only at the bot
	undone       bool
	reversal
}

// reversal is how to undo an action that the desk cannot undo by itself. Commands leave it in
// commandContext.reversal. If it is empty, the action cannot be undone that way.
type reversal struct {
	sent   sentMessage                       // a message or note to remove
	change ticketops.Change                  // a change to tickets
	run    func(cc *commandContext) Response // undoes anything else
	step   NextStep                          // the full command that does the same as run
}

// previousInput is what became of the latest input in a window.
type previousInput uint8

const (
	previousOther   previousInput = iota // it only showed something, or there is none
	previousActed                        // it is the last action
	previousRefused                      // it was refused
	previousHeld                         // its text was held
	previousOffered                      // its answer said what a bare !undo would do
)

// draftCommands write, send or unsend a reply. The empty name stands for plain text and files.
var draftCommands = []string{"", "reply", "c", "faq", "mail", "ticket", "send", "undo"}

// nextUndoRecord returns the record u after an input with the final answer a.
func (cc *commandContext) nextUndoRecord(u undoRecord, a Response) undoRecord {
	command := cc.commandName(a)
	offered := !cc.atBot() && (cc.offersUndo || hasStep(a, cc.step("", "undo", 0)))
	switch {
	case offered && cc.reversal.run == nil:
		return undoRecord{previous: previousOffered}
	case a.Held:
		u.previous = previousHeld
	case a.Outcome == OutcomeRefused:
		u.previous = previousRefused
	case cc.undidLast:
		u.last.reversal = reversal{sent: sentMessage{chat: u.last.sent.chat, note: u.last.sent.note}}
		u.last.cursor = cc.cursor
		u.last.undone = true
		u.previous = previousOther
	case !cc.changedSomething(a):
		u.previous = previousOther
	case command == "undo":
		return undoRecord{}
	default:
		u.last = lastAction{command: command, chat: a.Chat, ticket: a.Ticket, at: cmp.Or(a.Reply.At, cc.now), cursor: cc.cursor, reversal: cc.reversal}
		u.previous = previousActed
	}
	return u
}

// commandName returns the name of the command that a answers, or "".
func (cc *commandContext) commandName(a Response) string {
	if cmd := cc.grammar.lookup(a.Command); cmd != nil {
		return cmd.name
	}
	return ""
}

// hasStep reports whether a offers the command of step.
func hasStep(a Response, step NextStep) bool {
	return slices.ContainsFunc(a.Next, func(s NextStep) bool { return s.Command == step.Command && s.Bot == step.Bot })
}

// changedSomething reports whether the input that a answers is an action, and not just a look at something.
func (cc *commandContext) changedSomething(a Response) bool {
	cmd := cc.grammar.lookup(a.Command)
	switch {
	case a.Outcome != OutcomeAnswered, cmd != nil && cmd.readOnly:
		return false
	case a.Reply.Seq != 0:
		return true
	}
	return cc.proposed && a.Open == 0 && len(a.Choices) == 0 && !slices.Contains(draftCommands, cc.commandName(a))
}

// readCursor notes where the event log stands after an action at the bot; see hasActedSince.
func (cc *commandContext) readCursor() {
	if cc.atBot() && cc.proposed && cc.store.WaitApplied(cc.ctx, cc.lastResult.Seq) == nil {
		cc.cursor = get(cc, desk.Reader.Cursor)
	}
}

// undoAtBot answers an !undo without a number. handled is false if there is no action that it could mean.
func (cc *commandContext) undoAtBot(inv invocation) (a Response, handled bool) {
	u := cc.window().undo
	last := u.last
	if !cc.bareUndo || last.at == 0 || cc.hasExpired(last.at) || cc.checkAllowed(inv) != "" {
		return a, false
	}

	run, step := cc.reversalAtBot(last)
	switch {
	case last.undone:
		run = func(cc *commandContext) Response { return cc.refuseUndoneTwice() }
	case last.sent.isSet(): // it has its own conditions
	case run == nil:
		run = func(cc *commandContext) Response { return cc.refuseIrreversible(last) }
	case u.previous != previousActed:
		run = func(cc *commandContext) Response {
			return cc.refusef(notUndone, "you have typed something else here since %s.", last.name()).withSteps(step)
		}
	}

	mayMeanOther := !last.undone && u.previous == previousActed && step != NextStep{} && cc.hasActedSince(last.cursor)
	if mayMeanOther {
		a = cc.refusef(notUndone, "you have worked elsewhere since %s, so it is not clear what you mean.", last.name()).withSteps(step)
	} else {
		a = run(cc)
	}

	cc.typed.ran = true
	a.Command = inv.cmd.name
	return a, true
}

// reversalAtBot returns what undoes an action at the bot, and the full command for that. run is nil if nothing does.
func (cc *commandContext) reversalAtBot(last lastAction) (run func(*commandContext) Response, step NextStep) {
	undo := func(number uint64, args string) (func(*commandContext) Response, NextStep) {
		inv := cc.invocationOf("undo", number, args)
		return func(cc *commandContext) Response { return cc.run(inv) }, cc.step("Undo it", "undo", number).withArgs(args)
	}

	chat, _ := cc.chat(last.chat)
	pending, _ := cc.pendingReply(last.ticket)
	inChat := cc.undoableIn(chat)
	recorded := slices.Contains(chatUndoCommands, last.command) || inChat.What == desk.ResultWrapUp
	switch {
	case last.sent.isSet():
		return func(cc *commandContext) Response { return cc.removeSent(last.sent) }, last.sent.redactStep(cc)
	case last.run != nil:
		return last.reverse, last.step
	case len(last.change.Tickets()) == 1:
		return last.reverse, cc.step("Undo it", "undo", last.change.Tickets()[0])
	case len(last.change.Tickets()) > 1:
		return last.reverse, cc.exampleStep("Reassign them", "assign", "NUMBERS NAME")
	case recorded && inChat.By == cc.me() && inChat.At == last.at:
		return undo(last.chat, "")
	case pending != nil && last.command == "send":
		return undo(last.ticket, "send")
	case last.command == "lookup" && cc.pendingContact(last.chat) != nil:
		return undo(last.chat, "send")
	case slices.Contains([]string{"email", "ticket"}, last.command) && len(cc.heldEmails(last.chat)) > 0:
		return undo(last.chat, "send")
	}
	return nil, step
}

// canReverse reports whether reverse can undo the action.
func (last lastAction) canReverse() bool { return last.run != nil || len(last.change.Tickets()) > 0 }

// reverse undoes an action other than sending.
func (last lastAction) reverse(cc *commandContext) (a Response) {
	switch {
	case cc.hasExpired(last.at):
		return cc.refusef(notUndone, "%s was too long ago.", last.name()).withSteps(cc.reversingSteps(last)...)
	case last.run != nil:
		a = last.run(cc)
	default:
		a = cc.undoTicketChange(last)
	}

	cc.undidLast = true
	return a
}

// name returns a phrase for the action, such as "your !assign".
func (last lastAction) name() string {
	if last.command == "" {
		return "your last message"
	}
	return "your !" + strings.TrimSuffix(last.command, "!")
}

func (cc *commandContext) refuseUndoneTwice() Response {
	return cc.refusef(notUndone, "your last action here is already undone.")
}

// chatUndoCommands are those that desk.UndoChat reverses, for a while.
var chatUndoCommands = []string{"close", "close!", "tag", "release", "dismiss"}

// refuseIrreversible says that !undo cannot reverse an action, and what can.
func (cc *commandContext) refuseIrreversible(last lastAction) Response {
	why := fmt.Sprintf("!undo can't reverse %s.", last.name())
	switch chat, _ := cc.chat(last.chat); {
	case chat != nil && chat.Offer.To != "" && chat.Offer.By == cc.me() && last.command == "transfer":
		why = "a transfer offer can't be withdrawn. The chat stays yours until " + cc.publicName(chat.Offer.To) + " accepts."
	case chat != nil && slices.Contains(chatUndoCommands, last.command), last.ticket != 0 && last.command == "send":
		why = fmt.Sprintf("it is too late to undo %s.", last.name())
	}
	return cc.refusef(notUndone, "%s", why).withSteps(cc.reversingSteps(last)...)
}

// reversingSteps returns the commands that come closest to undoing an action.
func (cc *commandContext) reversingSteps(last lastAction) []NextStep {
	if ticket, _ := cc.ticket(last.ticket); ticket != nil {
		return cc.reversingTicketSteps(last.command, ticket)
	}

	switch last.command {
	case "claim", "claim!", "accept":
		return []NextStep{cc.step("Put it back in the queue", "release", last.chat)}
	case "close", "close!":
		return []NextStep{cc.step("Reopen the chat", "reopen", last.chat)}
	case "tag":
		return []NextStep{cc.step("Remove a tag", "untag", last.chat)}
	case "email", "name":
		return []NextStep{cc.formStep("Correct it", last.command, last.chat, strings.ToUpper(last.command))}
	}
	if last.step != (NextStep{}) {
		return []NextStep{last.step}
	}
	return nil
}

// staffActions are the events that Event.Staff causes by working in a chat or ticket.
var staffActions = []desk.EventKind{
	desk.ChatMessagePosted, desk.ChatClaimed, desk.ChatReleased, desk.ChatTransferred, desk.TransferOffered, desk.ChatClosed,
	desk.ChatDismissed, desk.ChatReopened, desk.ChatTagged, desk.ChatUntagged, desk.ContactChanged,
	desk.TicketOpened, desk.TicketChanged, desk.TicketAssigned, desk.EntryAdded, desk.DraftChanged,
}

// hasActedSince reports whether the sender may have done something after cursor, which includes the staff
// pages and other nodes.
func (cc *commandContext) hasActedSince(cursor desk.Cursor) bool {
	sender := cc.sender()
	if sender == nil || cursor.Seq == 0 {
		return true
	}

	topics := []desk.Topic{desk.TopicAccount(cc.me())}
	if sender.Role >= desk.RoleOperator { // a trainee may not follow a department
		topics = append(topics, mapSlice(sender.Departments, desk.TopicDepartment)...)
	}

	head := get(cc, desk.Reader.Cursor)
	isOwn := func(e desk.Event) bool { return e.Staff == cc.me() && slices.Contains(staffActions, e.Kind) }
	for _, topic := range topics {
		for batch, err := range cc.store.Subscribe(cc.ctx, cc.in.Actor, topic, cursor) {
			if err != nil || slices.ContainsFunc(batch.Events, isOwn) {
				return true
			}
			if batch.Cursor.Seq >= head.Seq {
				break
			}
		}
	}
	return false
}
