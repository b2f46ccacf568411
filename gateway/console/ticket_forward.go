// SPDX-License-Identifier: Apache-2.0

package console

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

const (
	varInclude = "include"
	varSubject = "subject"
)

// cutAddresses splits off the email addresses at the start of args, after an optional "to".
func cutAddresses(args string) (addresses []string, text string) {
	if first, rest := wording.CutWord(args); wording.NormalizeWord(first) == "to" {
		args = rest
	}
	return ticketops.CutAddresses(args)
}

func forwardFields(s *formView) []Field {
	fields := []Field{
		{Var: varAddress, Label: "To (email addresses)", Type: TextSingle, Required: true},
		{Var: varText, Label: "Message", Type: TextMulti},
	}
	if s.ticket == nil {
		return fields
	}

	subject := Field{Var: varSubject, Label: "Subject", Type: TextSingle, Values: []string{ticketops.ForwardSubject(s.r, s.ticket)}}
	fields = slices.Insert(fields, 1, subject)

	include := Field{Var: varInclude, Label: "Include", Type: ListMulti}
	for _, option := range ticketops.ForwardOptions(s.r, s.ticket, desk.EntryRef{}) {
		include.Options = append(include.Options, Option{Label: forwardOptionLabel(option), Value: option.ID})
		if option.Selected {
			include.Values = append(include.Values, option.ID)
		}
	}

	if len(include.Options) == 0 {
		return fields
	}
	return append(fields, include)
}

func readForwardForm(inv *invocation, v formValues) string {
	addresses := ticketops.SplitAddresses(v.line(varAddress))
	inv.args = strings.Join(addresses, ",") + "\n" + v.text(varText)
	inv.subject = v.line(varSubject)
	inv.items = append(inv.items, v.chosen(varInclude)...)
	return ""
}

// forwardTicket starts a forward as a draft, and opens its conversation, which shows what it includes.
func forwardTicket(cc *commandContext, inv invocation) Response {
	ticket, _ := cc.ticket(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}

	to, text := cutAddresses(inv.args)
	if len(to) == 0 {
		return cc.refusef("Not forwarded", "please start with an email address.").withSteps(
			cc.formStep("Forward it by email", "forward", inv.ticket, "EMAIL TEXT"),
			cc.formStep("Assign it to a colleague or department", "assign", inv.ticket, "NAME"))
	}

	text, files := cc.cutUploads(text)
	x := ticketops.Forward{
		Ticket:  ticket.Number,
		To:      to,
		Subject: inv.subject,
		Include: inv.items,
		Text:    strings.TrimSpace(text),
		AsDraft: true,
		Resend:  cc.in.Resend,
	}
	options := get(cc, func(r desk.Reader) []ticketops.ForwardOption {
		return ticketops.ForwardOptions(r, ticket, desk.EntryRef{})
	})
	if !inv.fromForm {
		x.Include = ticketops.SelectedItems(options)
	}

	result, err := cc.ticketOps().Forward(cc.ctx, x)
	if own, ok := errors.AsType[*ticketops.OwnAddressError](err); ok {
		return cc.refusef("Not forwarded", "%s is one of this desk's own addresses.", wording.Inline(own.Address, 254)).
			withSteps(cc.formStep("Transfer the ticket instead", "assign", inv.ticket, "DEPARTMENT"))
	}

	response, ok := cc.outcome(inv, result, err, "Not forwarded")
	if !ok {
		return response
	}

	response.Open = result.Ticket
	here := "here"
	if cc.atBot() {
		here = fmt.Sprint("in ticket ", ticket.Number)
	}

	response.Text = fmt.Sprintf("Forward %d to %s drafted. What you type %s is still for the patron.", result.Ticket, stafftext.FormatRecipients(to), here)
	if len(files) > 0 {
		if _, err := cc.ticketOps().AttachToDraft(cc.ctx, "files", result.Ticket, "", "", files); asRefusal(err) != nil {
			response.Text += " Your files were not attached. " + wording.RefusalSentence(asRefusal(err))
		}
	}

	opensWindow := cc.opts.TicketAddress != nil
	if !opensWindow {
		response.Text += includedItemsText(options, x.Include)
	}
	response.Text += tooLargeText(options)

	switch {
	case !opensWindow && x.Text == "":
		return response.withSteps(cc.sendOrWriteStep(result.Ticket))
	case !opensWindow:
		return response.withSteps(cc.sendStep("Send it", result.Ticket))
	case x.Text == "":
		return response.withLink("Write and send it", wording.JIDLink(cc.opts.TicketAddress(result.Ticket)))
	}
	return response.withLink("Read and send it", wording.JIDLink(cc.opts.TicketAddress(result.Ticket)))
}

func forwardOptionLabel(option ticketops.ForwardOption) string {
	label := wording.Inline(option.Label, 80)
	if option.Kind == desk.ItemMessage {
		label += ": " + firstLine(wording.OneLine(option.Text), 40)
	}
	return label
}

// includedItemsText lists what a new forward includes, and counts the answers and files left out.
func includedItemsText(options []ticketops.ForwardOption, ids []string) string {
	var included []string
	omitted := 0
	for _, option := range options {
		switch {
		case slices.Contains(ids, option.ID):
			included = append(included, forwardOptionLabel(option))
		case option.Kind != desk.ItemPatron && !option.InChat && !option.TooLarge():
			omitted++
		}
	}

	text := "\nIt includes nothing from the ticket."
	if len(included) > 0 {
		text = "\nIt includes: " + strings.Join(included, "; ") + "."
	}
	if omitted > 0 {
		text += " The Forward form offers " + wording.Count(omitted, "more item") + "."
	}
	return text
}

// tooLargeText returns a new line that names the files that no forward can include, or "" if there are none.
func tooLargeText(options []ticketops.ForwardOption) string {
	var names []string
	for _, option := range options {
		if option.TooLarge() {
			names = append(names, wording.Inline(option.File.Name, 120))
		}
	}

	if len(names) == 0 {
		return ""
	}
	return "\nToo large to forward: " + wording.List(names) + "."
}

// ticketOrForward returns "ticket 57" or "forward 58".
func ticketOrForward(ticket *desk.Ticket) string {
	if ticket.Parent != 0 {
		return fmt.Sprint("forward ", ticket.Number)
	}
	return fmt.Sprint("ticket ", ticket.Number)
}

// sendOptions are the words that !send accepts in a ticket.
type sendOptions struct {
	noQuote  bool
	toPatron bool     // confirms the recipient; see desk.Reader.ThirdPartyMessage
	to       []string // see desk.SendDraft.To
}

func parseSendOptions(args string) (options sendOptions, ok bool) {
	for word := range strings.FieldsSeq(args) {
		switch wording.NormalizeWord(word) {
		case "noquote":
			options.noQuote = true
		case "patron":
			options.toPatron = true
		default:
			if !desk.ValidEmail(word) {
				return options, false
			}
			options.to = append(options.to, word)
		}
	}
	return options, true
}

// hasSendOptions reports whether number is a ticket, and args are options of !send there.
func (cc *commandContext) hasSendOptions(number uint64, args string) bool {
	ticket, _ := cc.ticket(number)
	_, ok := parseSendOptions(args)
	return ticket != nil && ok
}

// checkSendOptions returns the reason why a draft cannot be sent with these options, if there is one.
func (cc *commandContext) checkSendOptions(inv invocation, ticket *desk.Ticket, options sendOptions) (response Response, ok bool) {
	who := cc.replyRecipients(ticket)
	side := who.ThirdPartyMessage
	switch {
	case options.toPatron && ticket.Parent != 0:
		return cc.refusef(notSent, "this is a forward. To write to the patron, use ticket %d.", ticket.Parent), false
	case side != nil && !options.toPatron && len(options.to) == 0 && !desk.SameAddresses(who.To, []string{side.Email}):
		confirm := cc.step("Send it to the patron", "send", inv.ticket).withArgs(strings.TrimSpace("patron " + inv.args))
		a := cc.refusef(notSent, "the latest message is from %s, but your draft goes to %s. To answer that message, use the staff pages.",
			wording.Inline(side.Email, 254), cc.recipientsText(ticket, cc.draftRecipients(ticket))).withSteps(confirm)
		return cc.withPage(a, 0, inv.ticket), false
	}
	return Response{}, true
}

// refuseForwardContact explains how to correct a forward's recipient. The desk's own refusal refers to the
// patron's ticket, where the same command would redirect the patron's replies.
func (cc *commandContext) refuseForwardContact(forward *desk.Ticket, address string) Response {
	a := cc.refusef(notChanged, "%d is a forward, and this command is for the patron's details. "+
		"If its recipient is wrong, send nothing here.", forward.Number)
	a.Refused = &desk.Error{Code: desk.Conflict, Field: desk.FieldForward}
	if pending, _ := cc.pendingReply(forward.Number); pending != nil {
		a = a.withSteps(cc.step("Unsend your email first", "undo", forward.Number))
	}
	if !isEmailAddress(address) {
		address = "EMAIL"
	}

	return a.withSteps(cc.formStep("Start a new one", "forward", forward.Parent, address+" TEXT"))
}

// refuseClosingForward explains how to abandon a forward. The desk's own refusal would send the user to
// close the patron's ticket.
func (cc *commandContext) refuseClosingForward(forward *desk.Ticket, d *desk.Draft) Response {
	a := cc.refusef("Not closed", "this is a forward, which ends with the patron's ticket %d. You can leave it as it is.", forward.Parent)
	a.Refused = &desk.Error{Code: desk.Conflict, Field: desk.FieldForward}

	switch pending, _ := cc.pendingReply(forward.Number); {
	case pending != nil:
		a.Text += " Your email is about to be sent."
		return a.withSteps(cc.step("Unsend it", "undo", forward.Number))
	case d != nil:
		a.Text += unsentDraftNotice
		return a.withSteps(cc.discardStep("Discard it", forward.Number))
	}
	return a
}
