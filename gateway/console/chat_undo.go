// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// mayUndo reports whether a chat's last action is the account's own, or a dismissal.
func mayUndo(chat *desk.Chat, me string) bool {
	return me != "" && (chat.Undo.By == me || chat.Restorable())
}

// undoableIn returns what desk.UndoChat would reverse for the sender, which may be nothing. chat may be nil.
func (cc *commandContext) undoableIn(chat *desk.Chat) desk.ChatUndo {
	if chat != nil && mayUndo(chat, cc.me()) && get(cc, func(r desk.Reader) bool { return r.UndoDeadline(chat) >= cc.now }) {
		return chat.Undo
	}
	return desk.ChatUndo{}
}

// undoLastInChat answers a bare !undo in a chat's window, unless the sender's last action there is one that
// the desk undoes by itself. On the staff pages, where Undo buttons submit it, it always leaves it to the desk.
func (cc *commandContext) undoLastInChat(chat *desk.Chat, undo desk.ChatUndo) (a Response, handled bool) {
	u := cc.window().undo
	last := u.last
	if chat == nil || !cc.bareUndo || cc.onPages || cc.atBot() || u.previous == previousOffered {
		return a, false
	}

	withdraws := (undo.What == "" || undo.What == desk.ResultAnswer) && cc.messagesAwaitEmail(chat.Number)
	unsends := undo.What == "" && (len(cc.heldEmails(chat.Number)) > 0 || cc.pendingContact(chat.Number) != nil)
	removes := last.sent.isSet() && (last.sent.note || !withdraws) && (last.sent.answer != "" || cc.removalObstacle(last.sent) == "")
	isLast := last.at != 0 && last.at >= undo.At
	switch {
	case removes:
		return cc.removeSent(last.sent), true
	case last.canReverse():
		return last.reverse(cc), true
	case withdraws, unsends:
		return a, false
	case undo.What == desk.ResultClose && undo.At > last.at: // from another window
		return a, false
	case last.sent.isSet():
		a = cc.removeSent(last.sent) // which says why not
	case undo.What == "" && u.previous == previousHeld:
		a = cc.withRedactLast(cc.refusef(notUndone, heldNotSent), chat.Number)
	case last.undone && last.sent.chat != 0:
		a = cc.refusef(notUndone, "your last %s is already removed.", last.sent.noun())
		if cc.mayMeanLastMessage(chat.Number) {
			a = a.withSteps(cc.step("Remove an earlier one for good", "redact", chat.Number).withArgs("last"))
		}
	case last.undone:
		a = cc.refuseUndoneTwice()
	case isLast && last.command != "" && !slices.Contains(chatUndoCommands, last.command):
		a = cc.refuseIrreversible(last)
	case isLast && last.command == "", cc.wroteLast(chat, undo):
		a = cc.refusef(notUndone, "it only removes a message straight after you sent it, on the same device and connection.")
		a = cc.withRedactLast(a, chat.Number)
	default:
		return a, false
	}

	if undo.What != "" && undo.What != desk.ResultAnswer {
		a = a.withSteps(cc.step("Undo your earlier "+undo.What, "undo", chat.Number).withArgs(fmt.Sprint(chat.Number)))
	}
	return a, true
}

// wroteLast reports whether the sender has a message or note in a chat that is recent, and newer than undo.
func (cc *commandContext) wroteLast(chat *desk.Chat, undo desk.ChatUndo) bool {
	_, recent := cc.recentMessages(chat.Number, redactEntries)
	timeout := get(cc, func(r desk.Reader) time.Duration { return r.Timeout(desk.TimeoutUndo) })
	return slices.ContainsFunc(recent, func(m *desk.ChatMessage) bool {
		return m.By == cc.me() && m.From == desk.FromStaff && !m.Removed() && m.At > undo.At && cc.now.Sub(m.At) <= timeout
	})
}

// withRedactLast offers to remove the sender's last message, if they may have meant that.
func (cc *commandContext) withRedactLast(a Response, chat uint64) Response {
	if cc.mayMeanLastMessage(chat) {
		return a.withSteps(sentMessage{chat: chat}.redactStep(cc))
	}
	return a
}

// undoChat undoes the sender's last tag, release, close or dismissal, or cancels an email reply that
// is still waiting to be sent.
func undoChat(cc *commandContext, inv invocation) Response {
	if isUndoDraft(inv) {
		return cc.discardDraft(inv)
	}

	chat, _ := cc.chat(inv.chat)
	undo := cc.undoableIn(chat)
	if a, handled := cc.undoLastInChat(chat, undo); handled {
		return a
	}

	if undo.What == "" || isUndoSend(inv) {
		if e := cc.pendingContact(inv.chat); e != nil {
			return cc.unsend(invocation{cmd: inv.cmd, ticket: e.Ticket, args: "send"}, e, "email")
		}
	}

	held := cc.heldEmails(inv.chat)
	linesWait := cc.messagesAwaitEmail(inv.chat)
	switch {
	case linesWait && (undo.What == "" || undo.What == desk.ResultAnswer): // UndoChat withdraws them
	case linesWait && isUndoSend(inv) && len(held) == 0:
		return cc.refusef("Not cancelled", "first undo what you did in this chat since, then try again.").
			withSteps(cc.step("Undo that", "undo", inv.chat), cc.undoSendStep(inv.chat))
	case isUndoSend(inv), undo.What == "" && len(held) > 0:
		return cc.undoSendInChat(inv, held)
	}

	response, ok := cc.try(inv, &desk.UndoChat{Chat: inv.chat}, notUndone)
	if !ok {
		if !inv.fromForm {
			return cc.withRedactLast(response, inv.chat)
		}
		return response
	}

	untagged := ""
	if len(undo.Tags) > 0 {
		untagged = " It is no longer tagged " + stafftext.FormatTags(undo.Tags) + "."
	}

	switch response.Reply.Value {
	case desk.ResultRelease:
		return response.withText("Chat %d is yours again.%s", inv.chat, cc.chatAddressHint(response.Reply))
	case desk.ResultAnswer:
		return response.withText("Your answer was not sent.").withSteps(cc.step(sendAnyway, "send", inv.chat))
	case desk.ResultWrapUp:
		return response.withText("Chat %d is no longer marked as answered.%s", inv.chat, untagged)
	case desk.ResultDismiss:
		return response.withText("Chat %d is back under Missed chats.", inv.chat)
	case desk.ResultClose:
		return response.withText("Chat %d is open again and assigned to you.%s%s", inv.chat, untagged, cc.chatAddressHint(response.Reply))
	}

	if len(undo.Tags) > 0 {
		return response.withText("Chat %d is no longer tagged %s.", inv.chat, stafftext.FormatTags(undo.Tags))
	}
	return response.withText("The last tags were removed from chat %d.", inv.chat)
}

// mayMeanLastMessage reports whether the sender has written in a chat, and has not passed it on since.
func (cc *commandContext) mayMeanLastMessage(number uint64) bool {
	chat, recent := cc.recentMessages(number, redactEntries)
	own := findLastMessages(recent, cc.me()).own
	if own == nil {
		return false
	}

	offered := chat.Offer.By == cc.me() && !chat.Offer.Late && chat.Offer.At >= own.At
	answered := slices.ContainsFunc(recent, func(m *desk.ChatMessage) bool { return m.By == cc.me() && m.Kind != desk.NoteMessage })
	requeued := chat.State == desk.Waiting && answered
	takenOver := chat.Owner != cc.me() && chat.ClaimedAt > own.At
	return !offered && !requeued && !takenOver
}
