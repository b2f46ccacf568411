// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
)

// undoChat undoes the sender's last tag, release or close, or takes back an answer by mail that hasn't been sent yet.
func undoChat(cc *commandContext, inv invocation) Answer {
	answer := cc.do(inv, &desk.UndoChat{Chat: inv.chat}, "Nothing to undo")
	switch answer.Reply.Value {
	case "release":
		return answer.says("Chat %d is yours again.%s", inv.chat, cc.chatAddress(answer.Reply))
	case "answer":
		return answer.says("Your answer was not sent.").next(cc.step("Send it after all", "send", inv.chat))
	case "close":
		return answer.says("Chat %d is open again, and yours.%s", inv.chat, cc.chatAddress(answer.Reply))
	}
	return answer.says("The last tags were removed from chat %d.", inv.chat)
}
