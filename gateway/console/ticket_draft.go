// SPDX-License-Identifier: Apache-2.0

package console

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

var draftFields = staticFields(Field{Var: varText, Label: "Text", Type: TextMulti})

// addToDraft adds what was typed in a ticket to the sender's draft.
func (cc *commandContext) addToDraft(ticket uint64, text string) Response {
	return cc.addToDraftWithStatus(ticket, text, "")
}

// addToDraftWithStatus is addToDraft for a saved reply with a desk.SavedReply.Status.
func (cc *commandContext) addToDraftWithStatus(ticket uint64, text string, status desk.TicketState) Response {
	if tooLong := tooLongReason(text); tooLong != "" {
		cc.countOmitted(ticket, 1)
		return cc.refusef(notAdded, "%s. Please split it.", tooLong)
	}

	inv := invocation{cmd: cc.grammar.byName["reply"], ticket: ticket}
	record, before := cc.draft(ticket)
	result, attached, err := cc.appendToDraft("", ticket, text, status)
	response, ok := cc.outcome(inv, result, err, notAdded)
	response.Command = ""
	if !ok {
		if response.Refused != nil && !isKeyConflict(response.Refused) {
			cc.countOmitted(ticket, 1)
		}
		return response
	}

	cc.omitUnknownWords(ticket, before)
	response.Ticket = result.Ticket
	if attached {
		return cc.attachedAnswer(response)
	}

	length := ""
	if before != nil {
		length = ", " + wording.Count(int(result.MessageNumber), "line")
	}

	response = cc.withNewRecipients(response.withText("Draft"), ticket, before, length)
	if result.MessageNumber == 1 {
		response.Text += stafftext.SignatureNotice(record)
	}

	response.Text += cc.placeholderNotice(ticket, text)
	if record != nil && (before == nil || !desk.SameAddresses(before.To, cc.draftRecipients(record))) {
		response.Text += cc.untickedNotice(record)
	}
	response = cc.withOffCampusDraft(response, ticket)
	return cc.withRecipientWarnings(response, ticket).withSteps(cc.sendStep("Send it", ticket))
}

// withNewRecipients ends a's sentence about a draft with its recipients and then suffix. It omits the
// recipients if they are the same as in before and include all patrons of a merged ticket.
func (cc *commandContext) withNewRecipients(a Response, number uint64, before *desk.Draft, suffix string) Response {
	ticket, d := cc.draft(number)
	if d == nil || (before != nil && desk.SameAddresses(before.To, d.To) && !cc.omitsMergedPatron(ticket)) {
		a.Text += suffix + "."
		return a
	}

	a.Text += " to " + cc.recipientsText(ticket, cc.draftRecipients(ticket)) + suffix + "."
	return cc.withAddressWarnings(a, ticket).withWarning(strings.TrimSpace(cc.proposalNotice(ticket)))
}

// withAddressWarnings adds a ticket's stafftext.AddressWarnings, and the steps for the addresses that they suggest.
func (cc *commandContext) withAddressWarnings(a Response, ticket *desk.Ticket) Response {
	text, suggested := stafftext.AddressWarnings(ticket)
	a.Text += text
	for _, address := range suggested {
		a = a.withSteps(cc.step(stafftext.UseAddressLabel, "email", ticket.Number).withArgs(address))
	}
	return a
}

// draftReply appends text to the sender's draft or, without text, shows the draft.
func draftReply(cc *commandContext, inv invocation) Response {
	if text := strings.TrimRightFunc(inv.args, wording.IsInvisible); text != "" {
		return cc.addToDraft(inv.ticket, text)
	}

	ticket, d := cc.draft(inv.ticket)
	switch {
	case ticket == nil:
		return cc.notFound(inv)
	case d == nil:
		return cc.answerf("There is no draft in ticket %d yet. Just start typing there.", ticket.Number)
	case len(d.Lines) == 0:
		return cc.attachedAnswer(inv.newAnswer(desk.Result{}))
	case cc.needsRecipients(ticket, d):
		return cc.askForRecipients(inv, ticket, d)
	}

	undo := cc.step(undoLabel(d), "undo", inv.ticket)
	if pending, _ := cc.pendingReply(inv.ticket); pending != nil {
		undo.Label = "Unsend your previous " + wording.MessageNoun(ticket)
	}

	response := cc.answerf("Your draft to %s:\n%s", cc.confirmRecipients(ticket, d), wording.Truncate(d.Text(), stafftext.MaxShownDraftRunes))
	response = cc.withOffCampusDraft(response, inv.ticket)
	return cc.withRecipientWarnings(response, inv.ticket).withSteps(cc.sendStep("Send it", inv.ticket), undo)
}

// confirmRecipients formats the draft's current recipients, followed by what else was chosen for it in
// the browser, and records that the sender has seen them.
func (cc *commandContext) confirmRecipients(ticket *desk.Ticket, d *desk.Draft) string {
	to := cc.draftRecipients(ticket)
	if len(to) > 0 && (!desk.SameAddresses(d.To, to) || d.NeedsReview(cc.in.Actor.Session)) {
		_ = cc.ticketOps().ConfirmDraft(cc.ctx, d, to) // after a refusal, !send asks again
	}
	return cc.recipientsText(ticket, to) + cc.draftOptionsText(ticket, d)
}

// draftOptionsText returns a clause, with a leading comma, about a draft's files and options, or "".
func (cc *commandContext) draftOptionsText(ticket *desk.Ticket, d *desk.Draft) (text string) {
	extras := cc.draftFileLabels(ticket, d)
	if d.Options.Quote.Entry.Entry != 0 {
		extras = append(extras, "a quote of their message")
	}
	if ticket, _ := cc.ticket(d.Ticket); ticket != nil && cc.draftStatus(ticket, d) == desk.TicketClosed {
		extras = append(extras, "the status Closed")
	}

	if len(extras) > 0 {
		text += ", with " + wording.List(extras)
	}
	if d.Options.MissingFile {
		text += ", without a file that could not be attached"
	}
	return text
}

// draft reads a ticket and the sender's draft for it, if that has a reply. Either may be nil.
func (cc *commandContext) draft(number uint64) (ticket *desk.Ticket, d *desk.Draft) {
	ticket, _ = cc.ticket(number)
	if ticket != nil {
		d = find(cc, func(r desk.Reader) (*desk.Draft, error) { return r.Draft(number) })
	}
	if d != nil && len(d.Lines)+len(d.Options.Files) == 0 {
		return ticket, nil
	}
	return ticket, d
}

// sendDraft queues the sender's draft as an email, and confirms its recipients and first line.
func sendDraft(cc *commandContext, inv invocation) Response {
	options, ok := parseSendOptions(inv.args)
	if !ok {
		return cc.refusef(notSent, "please type %s with nothing after it.", cc.syntax("send", inv.ticket))
	}

	ticket, d := cc.draft(inv.ticket)
	if ticket == nil {
		return cc.notFound(inv)
	}
	if cc.justOmitted() && (d == nil || len(d.Lines) == 0) {
		return cc.refusef(notSent, "your draft has no text yet.").withSteps(cc.sendOrWriteStep(inv.ticket), cc.offerKeptOut())
	}
	if d != nil {
		if len(d.Lines) == 0 {
			return cc.refusef(notSent, "your draft has only files. Please add a message.")
		}
		if len(options.to) == 0 {
			options.to = cc.offeredRecipient(ticket, d)
		}
		if response, ok := cc.checkChosenRecipients(inv, ticket, d, options.to); !ok {
			return response
		}
		if response, ok := cc.checkSendOptions(inv, ticket, options); !ok {
			return response
		}
		if question, asked := cc.askBeforeSending(inv, ticket, d, options.to); asked {
			return question
		}
	}

	to := cc.draftRecipients(ticket)
	if len(options.to) > 0 {
		to = options.to
	}

	files := cc.attachmentsText(ticket, d) // now, since sending changes what a forward has left to carry
	result, err := cc.ticketOps().SendDraft(cc.ctx, inv.ticket, options.noQuote, options.to)
	if own, ok := errors.AsType[*ticketops.OwnAddressError](err); ok {
		a := cc.refusef(notSent, "%s is one of this desk's own addresses. Please remove it on the staff pages.", wording.Inline(own.Address, 254))
		return cc.withPage(a, 0, inv.ticket)
	}
	if errors.Is(err, ticketops.ErrDoubtfulPatron) {
		a := cc.refusef(notSent, "someone else may be posing as %s. Please check the email on the staff pages first.",
			wording.Inline(ticket.Email, 254)).withSteps(cc.step("Send your reply to the patron afterwards", "send", inv.ticket))
		return cc.withPage(a, 0, inv.ticket)
	}

	response, ok := cc.outcome(inv, result, err, notSent)
	switch e := response.Refused; {
	case ok:
	case e != nil && e.Code == desk.NewerMessage:
		return cc.showNewer(inv, response)
	case e != nil && e.Code == desk.Conflict && e.Field == desk.FieldRecipients && d != nil:
		response = response.withText("please check the recipients. Your draft to %s:\n%s",
			cc.confirmRecipients(ticket, d), wording.Truncate(d.Text(), stafftext.MaxShownDraftRunes)).asRefused(notSent)
		response.Next = nil

		send := cc.step("Send it to "+stafftext.AddressList(to), "send", inv.ticket)
		return cc.withRecipientWarnings(response, inv.ticket).withSteps(send)
	default:
		return response
	}

	what := "your " + wording.MessageNoun(ticket)
	if d != nil {
		what = firstLine(d.Text(), 60)
		if n := len(wording.SplitLines(d.Text())); n > 1 {
			what += " (" + wording.Count(n, "line") + ")"
		}
	}
	what += " to " + cc.recipientsText(ticket, to)
	if ticket.BySMS() {
		what += " by SMS"
	}

	delay := ""
	if hold := get(cc, func(r desk.Reader) time.Duration { return r.Timeout(desk.TimeoutMailHold) }); hold > 0 {
		delay = " in " + wording.Duration(hold)
		response = response.withSteps(cc.step("Unsend it", "undo", inv.ticket))
	}

	response.Text = "Sending " + what + delay + files + "."
	if cc.mailStalledFor(ticket.Number) && !ticket.BySMS() {
		response.Text = "Your email is " + wording.QueuedWithoutAccount + ": " + what + files + "."
	}
	return cc.withStatusAfterReply(response, inv.ticket)
}

// attachmentsText returns a clause, with a leading comma, that counts the files that a draft's email will
// carry. It returns "" for SMS, or if d is nil.
func (cc *commandContext) attachmentsText(ticket *desk.Ticket, d *desk.Draft) string {
	if d == nil || ticket.BySMS() {
		return ""
	}

	n := len(d.Options.Files) + get(cc, func(r desk.Reader) int { return forwardedFiles(r, ticket.Number) })
	if n == 0 {
		return ", with no files"
	}
	return ", with " + wording.Count(n, "file")
}

// draftRecipients returns the addresses that will receive the sender's next reply in a ticket.
func (cc *commandContext) draftRecipients(ticket *desk.Ticket) []string {
	return get(cc, func(r desk.Reader) []string {
		if d, err := r.Draft(ticket.Number); err == nil {
			return r.DraftRecipients(ticket, d)
		}
		return r.DefaultReplyRecipients(ticket)
	})
}

// recipientsText is stafftext.FormatMergedRecipients for a reply in ticket.
func (cc *commandContext) recipientsText(ticket *desk.Ticket, to []string) string {
	if _, d := cc.draft(ticket.Number); len(to) == 0 && cc.needsRecipients(ticket, d) {
		return "no one until you choose"
	}
	return get(cc, func(r desk.Reader) string { return stafftext.FormatMergedRecipients(to, r.Correspondents(ticket)) })
}

// firstLine returns the first line of a text, in quotes.
func firstLine(text string, n int) string {
	for _, l := range wording.SplitLines(text) {
		l = wording.OneLine(l)
		if l != "" {
			return wording.Quoted(l, n)
		}
	}
	return `""`
}

// lateUndoWindow is how long after an email is sent !undo is still assumed to refer to it.
const lateUndoWindow = time.Minute

// pendingReply returns the sender's newest reply that can still be unsent, in a ticket or those merged
// into it, or nil. justSent reports whether a reply was sent within lateUndoWindow.
func (cc *commandContext) pendingReply(number uint64) (held *desk.TicketEntry, justSent bool) {
	ticket, _ := cc.ticket(number)
	if ticket == nil {
		return nil, false
	}

	for _, e := range cc.recentReplies(ticket) {
		switch {
		case cc.canUnsend(e) && (held == nil || e.Seq > held.Seq):
			held = e
		case e.HoldUntil <= cc.now && cc.now.Sub(e.HoldUntil) < lateUndoWindow:
			justSent = true
		}
	}

	return held, justSent
}

// recentReplies returns the sender's replies among a ticket's newest entries, except those that they unsent.
func (cc *commandContext) recentReplies(ticket *desk.Ticket) (replies []*desk.TicketEntry) {
	recent := get(cc, func(r desk.Reader) []*desk.TicketEntry {
		return r.Thread(ticket, desk.PageRequest{Limit: maxRecentEntries}).Rows
	})

	for _, e := range recent {
		if e.Purpose == desk.MailAnswer && e.By == cc.me() && e.Mail != desk.OutUndone {
			replies = append(replies, e)
		}
	}
	return replies
}

// undoMail unsends the sender's pending reply, or else removes the last line of the draft.
func undoMail(cc *commandContext, inv invocation) Response {
	held, justSent := cc.pendingReply(inv.ticket) // the email may have been sent while the user was typing
	ticket, d := cc.draft(inv.ticket)
	noun := wording.MessageNoun(ticket)
	switch {
	case len(inv.items) > 0: // picked from a list
		return cc.undoDraft(inv)
	case isUndoDraft(inv):
		return cc.discardDraft(inv)
	case held != nil:
	case !justSent && isUndoSend(inv):
		return cc.refuseWithoutEmail()
	case !justSent:
		return cc.undoDraft(inv)
	case d == nil:
		return cc.refusef(notUndone, "your %s has already been sent.", noun)
	default:
		return cc.withList(cc.removalList(inv, d), cc.refusef(notUndone, "your %s has already been sent. You can still change your new draft:", noun))
	}

	return cc.unsend(inv, held, noun)
}

// unsend cancels a pending reply, which the answer calls noun.
func (cc *commandContext) unsend(inv invocation, held *desk.TicketEntry, noun string) Response {
	result, err := cc.ticketOps().Unsend(cc.ctx, held.Ticket, held.N)
	response := cc.outcomeOrFail(inv, result, err, notUndone)
	if result.Value == desk.UndoneForward {
		response = response.withText("Your forward was cancelled. It is a draft again on the staff page of ticket %d.", result.Ticket)
		return cc.withPage(response, 0, result.Ticket)
	}
	if result.Value == desk.UndoneContact || result.Value == desk.UndoneRedirect {
		response = response.withText("Your email was cancelled.%s", wording.UndoneDetail(result))
		if result.Chat != 0 {
			response.Text += cc.editedFollowUp(result, held)
			response = response.withSteps(cc.step("Look up the patron", "lookup", result.Chat))
		}
		return response
	}
	return response.withText("Your %s was cancelled. It is back in your draft.%s", noun, wording.UndoneDetail(result)).
		withSteps(cc.step("See it", "reply", inv.ticket))
}

// undoDraft removes the draft's last line or file. The answer echoes it so that nothing is lost, since that
// line may be a whole unsent email.
func (cc *commandContext) undoDraft(inv invocation) Response {
	_, d := cc.draft(inv.ticket)
	if response, handled := cc.undoFile(inv, d); handled {
		return response
	}

	result, err := cc.ticketOps().RemoveDraftLine(cc.ctx, inv.ticket)
	response := cc.outcomeOrFail(inv, result, err, notUndone)
	response.Text = fmt.Sprintf("Last line removed. Your draft now has %s.",
		wording.Count(int(response.Reply.MessageNumber), "line"))
	if d != nil && len(d.Lines) > 0 {
		response.Text += ` It was: "` + d.Lines[len(d.Lines)-1] + `"`
	}
	return response
}

// continueByMail creates a ticket from a chat and starts a draft with the typed or held text.
func continueByMail(cc *commandContext, inv invocation) Response {
	text := strings.TrimRightFunc(inv.args, wording.IsInvisible)
	if text == "" {
		if held := cc.heldText(inv.chat); held != nil {
			text = held.Text
		}
	}

	response := createTicket(cc, invocation{cmd: inv.cmd, chat: inv.chat})
	ticket := response.Reply.Ticket
	switch {
	case text == "" || cc.err != nil:
		return response
	case response.Reply.Value == desk.ResultPending:
		response.Unsent = wording.Truncate(text, 500)
		return response
	case response.Refused != nil || ticket == 0:
		return response
	}

	cc.waitApplied(response.Reply)
	_, before := cc.draft(ticket)
	_, _, err := cc.appendToDraft("draft", ticket, text, "")
	if refused := asRefusal(err); refused != nil {
		return cc.explainRefusal(refused, attempt{ticket: ticket, command: inv.cmd.name, failure: notAdded})
	}

	response.Text += " Your text is a draft"
	response = cc.withNewRecipients(response, ticket, before, "")
	response = cc.withOffCampusDraft(response, ticket)
	response.Text += cc.placeholderNotice(ticket, text)
	return cc.withRecipientWarnings(response, ticket).withSteps(cc.sendStep("Send it", ticket))
}

// unsentDraftsText returns a space and a sentence that names the tickets with the sender's drafts, or "".
func (cc *commandContext) unsentDraftsText() string {
	var places []string
	for _, d := range get(cc, func(r desk.Reader) []*desk.Draft { return r.Drafts(0) }) {
		if ticket, _ := cc.ticket(d.Ticket); ticket != nil {
			places = append(places, ticketOrForward(ticket))
		}
	}

	switch len(places) {
	case 0:
		return ""
	case 1:
		return " You have an unsent draft in " + places[0] + "."
	}
	return " You have unsent drafts in " + wording.List(places) + "."
}

// withDraftLeft warns the sender about their draft, if any, in a ticket that they have given away.
func (a Response) withDraftLeft(d *desk.Draft) Response {
	if d == nil {
		return a
	}
	return a.withWarning("Your unsent draft does not go with the ticket.")
}
