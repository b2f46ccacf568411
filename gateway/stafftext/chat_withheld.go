// SPDX-License-Identifier: Apache-2.0

package stafftext

import "refdesk/cluster/desk"

// What staff are told when a chat emails nothing by itself; see desk.Reader.WithholdsAutomaticMail.
const (
	RepliesWithheld = "Replies are not emailed, because the patron may be in danger."
	messageWithheld = "Your message in chat $chat was not emailed, because the patron may be in danger."
)

// HowToEmail returns a sentence that tells staff how they can still email a patron whose chat sends no
// automatic email.
func HowToEmail(r desk.Reader, chat *desk.Chat) string {
	if _, err := r.TicketOf(chat.Number); err == nil {
		return "If email is safe for them, reply in the ticket."
	}
	if r.TicketNumberOf(chat) != 0 {
		return "If email is safe for them, a colleague can reply in the ticket."
	}
	return "If email is safe for them, create a ticket and reply there."
}

// answerWithheldText renders an AnswerWithheld event for the message's author, or the chat's owner.
func answerWithheldText(v eventView) string {
	if v.chat == nil || (!v.byMe() && !v.ownChat()) {
		return ""
	}

	text := v.expand(messageWithheld) + " " + HowToEmail(v.r, v.chat)
	if v.chat.State == desk.Claimed && v.r.CanOpenTicket(nil) {
		return text + v.hint("\nDraft an email: !mail TEXT")
	}
	return text + v.hint(v.expand("\nContinue in a ticket: !ticket $chat"))
}

const UnseenNotEmailed = "Your earlier messages that the patron has not seen are not emailed there."
