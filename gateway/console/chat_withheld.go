// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// withheldOnClose returns the sentences for a chat that was closed with a withheld message, with a leading
// space. It returns "" for any other.
func withheldOnClose(r desk.Reader, chat *desk.Chat) string {
	if !r.HasWithheldMessage(chat) {
		return ""
	}

	text := " Your last message was not emailed, because the patron may be in danger. "
	switch {
	case chat.List() == desk.Missed:
		text += "The chat is listed under Missed chats until it is dealt with. "
	case chat.FollowUp == desk.WaitInTicket:
		text += "The chat's ticket stays open until it is dealt with. "
	}
	return text + stafftext.HowToEmail(r, chat)
}

// noAcknowledgementNotice returns a sentence with a leading space if a chat's new ticket is not acknowledged.
func (cc *commandContext) noAcknowledgementNotice(number uint64) string {
	chat, _ := cc.chat(number)
	if chat == nil || !get(cc, func(r desk.Reader) bool { return r.WithholdsAutomaticMail(chat) }) {
		return ""
	}
	return " The patron may be in danger, so only replies in the ticket are emailed."
}
