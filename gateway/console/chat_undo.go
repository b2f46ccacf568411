// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
)

// undoChat undoes the sender's last tag, release, close or dismissal, or cancels an email reply that
// is still waiting to be sent.
func undoChat(cc *commandContext, inv invocation) Answer {
	var undo desk.Undo // the sender's, while it lasts
	chat, _ := cc.chat(inv.chat)
	if chat != nil && chat.Undo.By == cc.me() && get(cc, func(r desk.Reader) bool { return r.UndoDeadline(chat) >= cc.now }) {
		undo = chat.Undo
	}

	held := cc.heldEmails(inv.chat)
	onlyEmails := undo.What == "" && len(held) > 0
	if onlyEmails || (isUndoSend(inv) && (len(held) > 0 || undo.What != desk.ResultAnswer)) {
		return cc.undoSendInChat(inv, held)
	}

	answer := cc.do(inv, &desk.UndoChat{Chat: inv.chat}, "Nothing to undo")
	switch answer.Reply.Value {
	case desk.ResultRelease:
		return answer.withText("Chat %d is yours again.%s", inv.chat, cc.chatAddressHint(answer.Reply))
	case desk.ResultAnswer:
		return answer.withText("Your answer was not sent.").withSteps(cc.step("Send it anyway", "send", inv.chat))
	case desk.ResultWrapUp:
		return answer.withText("Chat %d is no longer marked as answered.", inv.chat)
	case desk.ResultDismiss:
		return answer.withText("Chat %d is back under Missed chats.", inv.chat)
	case desk.ResultClose:
		return answer.withText("Chat %d is open again and assigned to you.%s", inv.chat, cc.chatAddressHint(answer.Reply))
	}

	return answer.withText("The last tags were removed from chat %d.", inv.chat)
}
