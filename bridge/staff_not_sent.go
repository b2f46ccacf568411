// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// unknownAuthorReasons explain why an email that may not be from the owner of its reply address was not sent.
var unknownAuthorReasons = map[desk.NotSentReason]string{
	desk.NotSentOtherAddress: "it did not come from your account’s email address.",
	desk.NotSentUnverified:   "its sender couldn’t be verified.",
	desk.NotSentInternal: "its sender couldn’t be verified. To accept email from within your Microsoft 365 organisation, " +
		"an admin can turn on the setting " + desk.TrustInternalSetting + ".",
}

// hasUnknownAuthor reports whether a notice is about an email that its recipient may not have written.
func hasUnknownAuthor(n *desk.StaffNotice) bool { return unknownAuthorReasons[n.Why] != "" }

// refusedEmail returns the note that a StaffNotSent notice is about. After a merge it is in another ticket.
func refusedEmail(r desk.Reader, n *desk.StaffNotice) *desk.TicketEntry {
	tickets := []uint64{n.Ticket}
	if t, err := r.Ticket(n.Ticket); err == nil {
		tickets = append(tickets, t.Number)
	}

	for _, ticket := range tickets {
		if e, err := r.Entry(ticket, n.Entry); err == nil && e.Kind == desk.EntryNote && e.At == n.At {
			return e
		}
	}
	return &desk.TicketEntry{}
}

// unknownAuthorText names the sender of a refused email. It quotes nothing, because anyone may have written it.
func unknownAuthorText(r desk.Reader, n *desk.StaffNotice, about string) string {
	sender := refusedEmail(r, n).Email
	if !desk.ValidEmail(sender) {
		sender = "an unknown address"
	}

	return fmt.Sprintf("An email from %s, in reply to your notification about %s, was not sent to the patron: %s\n\n"+
		"It was saved in the ticket as a note, which only staff can see. If it is your answer, please send it from the ticket.",
		sender, about, unknownAuthorReasons[n.Why])
}

// misaddressedText explains NotSentColleague.
func misaddressedText(e *desk.TicketEntry) string {
	const advice = " If it is for the patron, send it again as a reply to this email, with anyone else in Cc."

	others := slices.DeleteFunc(slices.Clone(e.Cc), func(a string) bool { return !desk.ValidEmail(a) })
	if len(others) == 0 {
		return "neither the desk nor the patron was in To." + advice
	}
	return "it was addressed to " + strings.Join(others, ", ") + ", without the patron in To." + advice
}

// doubtText says why the recipients of an emailed reply are in doubt.
func doubtText(who desk.ReplyRecipients) string {
	if slices.ContainsFunc(who.People, func(p desk.ReplyPerson) bool { return p.ForwardedBy != "" }) {
		return "it would have gone to the staff member who forwarded the question."
	}
	return "someone else has written too."
}

// lastNotSentNotice is added to a notice that has AtLimit set.
const lastNotSentNotice = "You have reached the limit on notices like this one, so further answers may be held without a notice. " +
	"Please check in the ticket that they were sent."
