// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/audience"
	"refdesk/gateway/wording"
)

// CheckEmailedReply returns the reason why text seems unfinished or not meant for the patron, or "". r must
// read as the author.
func CheckEmailedReply(r desk.Reader, author string, ticket uint64, text string) desk.NotSentReason {
	conversation := func() audience.Conversation { return audience.Read(r, author, ticket) }
	switch {
	case hasCommandLine(text):
		return desk.NotSentCommand
	case audience.ForColleagues(text, conversation) != "":
		return desk.NotSentMention
	case len(UnfilledPlaceholders(r, ticket, text)) > 0:
		return desk.NotSentPlaceholder
	}
	return ""
}

// placeholderNotice returns a space and a warning if text that joins a draft is unfinished, or "".
func (cc *commandContext) placeholderNotice(ticket uint64, text string) string {
	missing := cc.unfilledPlaceholders(ticket, text)
	if len(missing) == 0 {
		return ""
	}
	return " Please fill in " + wording.List(missing) + " before you send it."
}

// UntickedNotice returns a newline and a sentence that names the unticked participants whom a reply to
// the addresses in to leaves out. It returns "" if there are none.
func (c *Console) UntickedNotice(r desk.Reader, ticket *desk.Ticket, to []string) string {
	var unticked []string
	for _, p := range r.Correspondents(ticket) {
		same := func(address string) bool { return desk.SameAddress(address, p.Email) }
		own, err := r.TicketItself(p.Ticket)
		if err == nil && slices.ContainsFunc(own.Listed, same) && !slices.ContainsFunc(to, same) {
			unticked = append(unticked, inline(p.Email, 254))
		}
	}
	if len(unticked) == 0 {
		return ""
	}

	notice := "\nNo reply goes to " + wording.Either(unticked) + " unless you tick them on the ticket’s page"
	return notice + c.pageLink(ticketPath(ticket.Number))
}

// untickedNotice is UntickedNotice for the sender's draft.
func (cc *commandContext) untickedNotice(ticket *desk.Ticket) string {
	to := cc.draftRecipients(ticket)
	return get(cc, func(r desk.Reader) string { return cc.UntickedNotice(r, ticket, to) })
}
