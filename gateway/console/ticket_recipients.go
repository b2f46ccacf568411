// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// maxRemarkRunes limits an address together with a remark about it.
const maxRemarkRunes = 400

// replyRecipients describes the sender's next reply in a ticket.
func (cc *commandContext) replyRecipients(ticket *desk.Ticket) desk.ReplyRecipients {
	_, d := cc.draft(ticket.Number)
	return get(cc, func(r desk.Reader) desk.ReplyRecipients { return r.ReplyRecipients(ticket, d) })
}

// omitsEveryPatron reports whether the sender has addressed a draft only to other participants.
func (cc *commandContext) omitsEveryPatron(ticket *desk.Ticket, d *desk.Draft) bool {
	return d.Options.Chosen && len(d.To) > 0 && !slices.ContainsFunc(cc.recipientChoices(ticket), func(defaults []string) bool {
		return slices.ContainsFunc(d.To, func(address string) bool { return desk.SameAddress(address, defaults[0]) })
	})
}

// answersForwarder reports whether the sender's reply would go to the staff member who forwarded the
// question, and not to its author.
func (cc *commandContext) answersForwarder(ticket *desk.Ticket) bool {
	return slices.ContainsFunc(cc.replyRecipients(ticket).People, func(p desk.ReplyPerson) bool { return p.ForwardedBy != "" })
}

// sendStep returns the step that sends a ticket's draft. It adds the audience to label.
func (cc *commandContext) sendStep(label string, number uint64) NextStep {
	ticket, d := cc.draft(number)
	audience := "the patron"
	switch {
	case ticket == nil:
	case ticket.Parent != 0, d != nil && (cc.omitsEveryPatron(ticket, d) || cc.answersForwarder(ticket)):
		audience = stafftext.AddressList(cc.draftRecipients(ticket))
	}

	label += " to " + audience
	if d != nil && ticket.Parent == 0 {
		switch cc.draftStatus(ticket, d) {
		case desk.TicketClosed:
			label += " and close the ticket"
		case desk.TicketOpen:
			label += " and keep the ticket open"
		}
	}
	return cc.step(label, "send", number)
}

// sendAnywayStep is sendStep for an answer that has just held the draft.
func (cc *commandContext) sendAnywayStep(number uint64) NextStep {
	step := cc.sendStep("Send your draft", number)
	step.Label += " anyway"
	return step
}

// leftOutNotice returns a newline and a sentence that names the unticked participants whom a reply to
// the addresses in to leaves out. It returns "" if there are none.
func (c *Console) leftOutNotice(r desk.Reader, ticket *desk.Ticket, to []string) string {
	leftOut := r.ReplyRecipients(ticket, &desk.Draft{To: to, Options: desk.ReplyOptions{Chosen: true}}).LeftOut()
	if len(leftOut) == 0 {
		return ""
	}

	leftOut = mapSlice(leftOut, func(label string) string { return wording.Inline(label, maxRemarkRunes) })
	notice := "\nNo reply goes to " + wording.ListWithOr(leftOut) + " unless you tick them with !cc or on the ticket’s page"
	return notice + c.pageLink(ticketPath(ticket.Number))
}

// untickedNotice is leftOutNotice for the sender's draft.
func (cc *commandContext) untickedNotice(ticket *desk.Ticket) string {
	to := cc.draftRecipients(ticket)
	return get(cc, func(r desk.Reader) string { return cc.leftOutNotice(r, ticket, to) })
}

// withRecipientWarnings adds what the sender should know before sending their draft, and the steps
// that address it to someone who is waiting.
func (cc *commandContext) withRecipientWarnings(a Response, number uint64) Response {
	ticket, _ := cc.ticket(number)
	if ticket == nil {
		return a
	}

	who := cc.replyRecipients(ticket)
	for _, p := range who.People {
		if warning := p.Warning(); warning != "" {
			a.Text += "\n" + wording.Inline(warning, maxRemarkRunes)
		}
		if !p.Overlooked {
			continue
		}

		if p.ForwardedBy != "" { // only !email changes the patron
			a.Text += " Your draft goes to the staff member, not to the author."
			step := cc.step("Make the author the patron", "email", number).withArgs(p.Email)
			a.Next = slices.DeleteFunc(a.Next, func(s NextStep) bool { return s.Command == step.Command })
			a = a.withSteps(step)
			continue
		}

		a.Text += " Your draft does not go to them."
		step := cc.step("Add them", "cc", number).withArgs(p.Email)
		if p.Private {
			step = cc.step("Answer only them", "cc", number).withArgs(p.Email + " -" + strings.Join(who.To, " -"))
		}
		a = a.withSteps(step)
	}
	return a
}
