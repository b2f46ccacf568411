// SPDX-License-Identifier: Apache-2.0

package wording

import "strings"

// MailProblem explains a code from desk.TicketEntry.Problems, which lists why an email is
// incomplete.
func MailProblem(code string) string {
	kind, size, _ := strings.Cut(code, ": ")
	switch kind {
	case "too large":
		if size != "" {
			size = " (" + size + ")"
		}
		return "This e-mail is too large for the desk" + size +
			". Only its beginning is here; the whole e-mail is in the mailbox, in the folder “Refdesk/Too large”."
	case "not given out":
		return "The mail server can't hand over this e-mail. Please open the mailbox and look in the folder “Refdesk/Failed”."
	case "attachments":
		return "This e-mail has more attachments than are listed here. The original has them all."
	case "original not kept":
		return "The original e-mail could not be kept."
	case "text":
		return "The text is longer than what is shown here. The original has all of it."
	case "end":
		return "This e-mail is cut off. Something may be missing."
	}

	return "Part of this e-mail could not be read. The original has all of it."
}
