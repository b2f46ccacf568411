// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// undoOffer is the step with which the bot's latest answer to an account can be undone.
type undoOffer struct {
	step   NextStep
	at     desk.Time
	action *undoableAction // nil if a bare !undo has to ask
}

// undoableAction is what the sender did at the bot.
type undoableAction struct {
	command string
	session string
	applied desk.Time
	cursor  desk.Cursor // after its events
}

// rememberUndo records how to undo an answer at the bot, or forgets the previous offer. After input in
// another window, the offer is only repeated.
func (cc *commandContext) rememberUndo(a Response) {
	if !cc.atBot() {
		if offer, ok := cc.undoOffers.Peek(cc.me()); ok && offer.action != nil {
			offer.action = nil
			cc.undoOffers.Add(cc.me(), offer)
		}
		return
	}

	cc.undoOffers.Remove(cc.me())
	steps := slices.DeleteFunc(slices.Clone(a.Next), func(step NextStep) bool {
		undoes := strings.HasPrefix(step.Command, "!undo ") && !strings.HasSuffix(step.Command, " draft")
		return !undoes && step.Command != "!record undo"
	})
	if len(steps) == 0 {
		steps = cc.impliedUndo(a)
	}
	if len(steps) == 0 {
		return
	}

	offer := undoOffer{step: steps[len(steps)-1], at: cc.now}
	if len(steps) == 1 && a.Reply.Seq != 0 && !IsRefusal(a.Text) && cc.store.WaitApplied(cc.ctx, a.Reply.Seq) == nil {
		offer.action = &undoableAction{a.Command, cc.in.Actor.Session, a.Reply.At, get(cc, desk.Reader.Cursor)}
	}
	cc.undoOffers.Add(cc.me(), offer)
}

// impliedUndo returns the step that a bare !undo means after an answer that offers none, if there is one.
func (cc *commandContext) impliedUndo(a Response) []NextStep {
	undoable := a.Chat != 0 && slices.Contains([]string{"close", "close!", "tag", "release"}, cc.commandName(a))
	explained := a.Ticket != 0 && cc.otherAction(a.Ticket) != "" // by refuseUndoOf
	if a.Reply.Seq == 0 || (!undoable && !explained) {
		return nil
	}
	return []NextStep{cc.step("Undo it", "undo", cmp.Or(a.Chat, a.Ticket))}
}

// commandName returns the name of the command that a answers, or "".
func (cc *commandContext) commandName(a Response) string {
	if cmd := cc.grammar.lookup(a.Command); cmd != nil {
		return cmd.name
	}
	return ""
}

// lastUndoOffer returns the offer that an !undo without a number may refer to.
func (cc *commandContext) lastUndoOffer(inv invocation) (offer undoOffer, ok bool) {
	offer, ok = cc.undoOffers.Get(cc.me())
	return offer, ok && inv.cmd.name == "undo" && !isUndoDraft(inv) && !cc.hasExpired(offer.at)
}

// offeredUndo returns the command that a bare !undo stands for. ok is false unless that undoes exactly what
// the sender has just done.
func (cc *commandContext) offeredUndo(inv invocation) (p parsedInput, ok bool) {
	offer, ok := cc.lastUndoOffer(inv)
	action := offer.action
	if !ok || inv.args != "" || action == nil || action.session != cc.in.Actor.Session || cc.hasActedSince(action.cursor) {
		return p, false
	}

	p = cc.grammar.parse(offer.step.Command, true, false)
	if p.cmd.name == "record" {
		last := get(cc, desk.Reader.LastRecordedQuestion)
		return p, last != nil && last.Recorded == action.applied
	}

	target, option := cutWord(p.args)
	number := parseReference(target)
	chat, _ := cc.chat(number)
	switch {
	case chat == nil && option == "" && cc.otherAction(number) != "": // it changes nothing, and says why
		return p, true
	case chat == nil: // "send" keeps it from touching a draft
		held, _ := cc.pendingReply(number)
		p.args = target + " send"
		return p, held != nil && (action.command == "send" || action.command == "lookup")
	case option == "send":
		return p, len(cc.heldEmails(number)) > 0
	}

	inTime := get(cc, func(r desk.Reader) bool { return r.UndoDeadline(chat) >= cc.now })
	return p, inTime && chat.Undo.By == cc.me() && chat.Undo.At == action.applied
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
	if sender == nil {
		return true
	}

	head := get(cc, desk.Reader.Cursor)
	isOwn := func(e desk.Event) bool { return e.Staff == cc.me() && slices.Contains(staffActions, e.Kind) }
	for _, topic := range append(mapSlice(sender.Departments, desk.TopicDepartment), desk.TopicAccount(cc.me())) {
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

// withLastUndo repeats the latest offer in the answer to an !undo that lacks its number.
func (cc *commandContext) withLastUndo(inv invocation, a Response) Response {
	offer, ok := cc.lastUndoOffer(inv)
	if !ok {
		return a
	}

	if len(a.Choices) == 0 {
		a.Text = refusal("Not undone", "the number is missing.")
	}
	return a.withSteps(offer.step)
}
