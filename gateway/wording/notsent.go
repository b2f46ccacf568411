// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// CopiedToPatron marks an email for which desk.Reader.CopiedToPatron holds.
const CopiedToPatron = "The sender also sent this email to the patron, with anything that it quotes."

// NoteRecipients names the other recipients of an email that became a note. It returns "" if there are none,
// and for any other entry.
func NoteRecipients(e *desk.TicketEntry) string {
	others := slices.DeleteFunc(slices.Clone(e.Cc), func(a string) bool { return !desk.ValidEmail(a) })
	if e.Kind != desk.EntryNote || len(others) == 0 {
		return ""
	}
	return "The sender also sent this email to " + List(others) + "."
}

// NotSent explains why a staff reply received by email became a note instead of going to the
// patron. It returns "" for any other entry. who is the author's display name.
func NotSent(e *desk.TicketEntry, who string) string {
	const rest = ", so it wasn’t sent to the patron."
	why := map[desk.NotSentReason]string{
		desk.NotSentAuto:       "This came from " + who + ", but it is an automatic reply",
		desk.NotSentOff:        "This came from " + who + " by email, but replying by email is turned off",
		desk.NotSentToken:      "This came from " + who + ", but the notification it replies to has expired",
		desk.NotSentSender:     "This came from " + who + ", but it replies to an email sent to someone else",
		desk.NotSentUnverified: "This came from " + who + ", but the sender couldn’t be verified",
		desk.NotSentPermission: "This came from " + who + ", who no longer has permission to answer this ticket",
		desk.NotSentNewer:      "This came from " + who + " by email, but there was a newer message that they hadn’t seen",
		desk.NotSentRecipients: "This came from " + who + " by email, but the recipients had changed or were unclear",
		desk.NotSentForward:    "This replies to a notification about a forward",
		desk.NotSentMerged:     "This replies to another patron’s ticket that was merged into this one",
		desk.NotSentAddress:    "This came from " + who + " by email, but the patron has no email address",
		desk.NotSentSMS:        "This came from " + who + " by email, but texts can only be answered in the ticket",
		desk.NotSentDoubtful:   "This came from " + who + " by email, but the patron’s address couldn’t be verified",
		desk.NotSentEmpty:      "This came from " + who + " by email, but it has no text",
		desk.NotSentLong:       "This came from " + who + " by email, but it is too long",
		desk.NotSentFiles:      "This came from " + who + " by email, but its attachments exceed the size or number limit",
		desk.NotSentQuote: "This came from " + who +
			" by email, but the reply couldn’t be separated from the quoted text or a note",

		desk.NotSentMention:     "This came from " + who + " by email, but it mentions a colleague",
		desk.NotSentColleague:   "This came from " + who + " by email, but it was addressed to someone else",
		desk.NotSentCommand:     "This came from " + who + " by email, but it has a command that wasn’t run",
		desk.NotSentPlaceholder: "This came from " + who + " by email, but it has an unfilled placeholder",

		desk.NotSentAsForward: "This came from " + who + " by email, but it is a forward",
		desk.NotSentNoReply:   "This came from " + who + " by email, but it replies to a notice about a bounce or an email on hold",
		desk.NotSentFlood:     "This came from " + who + " by email, but they had sent too many emails in ten minutes",
	}[desk.NotSentReason(e.What)]
	if e.Kind != desk.EntryNote || why == "" {
		return ""
	}

	return why + rest
}

// RequesterKept describes a desk.RequesterKept entry.
func RequesterKept(chat uint64) string {
	return fmt.Sprintf("Another email address was given in chat %d. Answers do not go there, because it may belong to a different person. "+
		"Check it in the chat before you change the address.", chat)
}

// RequesterRemovedInChat describes a desk.RequesterRemovedInChat entry.
func RequesterRemovedInChat(chat uint64) string {
	return fmt.Sprintf("The email address was removed from chat %d. This ticket keeps its own, unless you remove it here too.", chat)
}

// MessageWithheld describes a chat for which desk.Reader.HasWithheldMessage holds.
const MessageWithheld = "A chat message that the patron has not seen was not emailed, because they may be in danger."

// MailCancelled describes desk.ResultMailCancelled.
const MailCancelled = "A reply to the old address was cancelled. Resend it on the ticket’s page if it is for this patron."
