// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
)

// MayRepeatRedacted labels an entry with desk.TicketEntry.MayRepeat.
const MayRepeatRedacted = "May repeat redacted text"

// CharsetAssumed explains desk.TicketEntry.CharsetAssumed.
const CharsetAssumed = "Some characters may be wrong, because this email’s encoding was missing or incorrect."

// MailProblem explains a code from desk.TicketEntry.Problems, which lists why an email is
// incomplete.
func MailProblem(code string) string {
	kind, size, _ := strings.Cut(code, ": ")
	switch kind {
	case "too large":
		if size != "" {
			size = " (" + size + ")"
		}
		return "This email is too large for the desk" + size +
			". Only the beginning is shown; the full email is in the mailbox, in the folder “Refdesk/Too large”."
	case "not given out":
		return "The mail server couldn't retrieve this email. Please open the mailbox and look in the folder “Refdesk/Failed”."
	case desk.ProblemMedia:
		return "A picture or other attachment of this text could not be retrieved. Ask the patron to send it again."
	case "attachments":
		return "This email has more attachments than are listed here. The original has them all."
	case desk.ProblemPatronRepliedToForward:
		return "This email replies to a forward, but comes from the patron’s side. The forward’s recipients may have passed it on."
	case desk.ProblemRecipients:
		return fmt.Sprintf("Some recipients of this email won’t get your replies, because a ticket keeps only %d "+
			"Cc addresses. The original email lists them.", desk.MaxCc)
	case "original not kept":
		return "The original email could not be saved."
	case "text":
		return "The text is longer than what is shown here. The original has all of it."
	case "end":
		return "This email is cut off. Something may be missing."
	}

	return "Part of this email could not be read. The original has all of it."
}
