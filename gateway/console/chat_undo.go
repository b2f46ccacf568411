// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
)

// mayUndo reports whether a chat's last action is the account's own, or a dismissal.
func mayUndo(chat *desk.Chat, me string) bool {
	return me != "" && (chat.Undo.By == me || chat.Restorable())
}

// undoChat undoes the sender's last tag, release, close or dismissal, or cancels an email reply that
// is still waiting to be sent.
func undoChat(cc *commandContext, inv invocation) Response {
	if isUndoDraft(inv) {
		return cc.discardDraft(inv)
	}

	var undo desk.ChatUndo // what the sender can undo, while it lasts
	chat, _ := cc.chat(inv.chat)
	if chat != nil && mayUndo(chat, cc.me()) && get(cc, func(r desk.Reader) bool { return r.UndoDeadline(chat) >= cc.now }) {
		undo = chat.Undo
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

	response, ok := cc.try(inv, &desk.UndoChat{Chat: inv.chat}, "Not undone")
	if !ok {
		if !inv.fromForm && cc.mayMeanLastMessage(inv.chat) {
			return response.withSteps(cc.step("Remove your last message or note for good", "redact", inv.chat).withArgs("last"))
		}
		return response
	}

	untagged := ""
	if len(undo.Tags) > 0 {
		untagged = " It is no longer tagged " + formatTags(undo.Tags) + "."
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
