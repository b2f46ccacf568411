// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// correctDraft replaces the draft line that has one of ids with the input, which must pass the same
// checks as a new line.
func (cc *commandContext) correctDraft(ids []string) Response {
	if a, handled := cc.correctKeptOut(ids); handled {
		return a
	}

	ticket := cc.in.Conversation.Ticket
	p := cc.parseInput()
	if writesDraft(p) {
		p = draftText(p.args)
	}

	files := cc.draftFiles(ticket, ids)
	switch id, line := cc.draftLine(ticket, ids); {
	case line != 0:
		return cc.withRemainingFiles(cc.correctDraftLine(ticket, id, line, p), ticket, files)
	case len(files) > 0:
		return cc.withRemainingFiles(cc.rejectEdit(desk.Invalid, notCorrected, "an edit can't replace a file.", ""), ticket, files)
	case p.kind != kindCommand:
		return cc.notInDraft(ticket, notCorrected)
	case p.cmd.name == "cc":
		cc.recordRefusedCc(ticket)
	case p.cmd.name == "forward":
		const why = "an edit doesn't change a forward. If its recipient is wrong, close it in its own window."
		return cc.rejectEdit(desk.NotFound, notCorrected, why, "").
			withSteps(cc.formStep("Start a new one", "forward", ticket, "EMAIL TEXT"))
	}

	const why = "here, an edit neither runs a command nor undoes the original. Please send it as a new message."
	a := cc.rejectEdit(desk.NotFound, notCorrected, why, "")
	if held, _ := cc.pendingReply(ticket); held != nil {
		a = a.withSteps(cc.step("Unsend the email that is about to go", "undo", ticket))
	}
	if p.cmd.name == "cc" {
		return a
	}
	return cc.withRemainingNote(a, ticket)
}

// correctKeptOut handles the input as a new message if the original was kept out of a draft.
func (cc *commandContext) correctKeptOut(ids []string) (a Response, handled bool) {
	id := cc.withdrawKeptOut(ids)
	if id == "" {
		return a, false
	}

	_ = cc.recordReplacement(originalMessage{id: id}) // only needed for further corrections
	cc.in.ID = id
	return cc.answer(cc.parseInput()), true
}

// writesDraft reports whether p is a command that adds its argument to a draft.
func writesDraft(p parsedInput) bool {
	return p.kind == kindCommand && (p.cmd.name == "reply" || p.cmd.name == "mail")
}

// draftText classifies the argument of such a command.
func draftText(args string) parsedInput {
	text := strings.TrimRightFunc(args, wording.IsInvisible)
	if text == "" {
		return parsedInput{kind: kindEmpty}
	}
	return parsedInput{kind: kindText, text: text}
}

// IsDraftCommand reports whether body, sent to the bot, is a command that adds text to a draft. Correct
// accepts these.
func (c *Console) IsDraftCommand(body string) bool {
	return writesDraft(c.grammar.parse(normalizeBody(body), true, false))
}

// correctDraftCommand handles a corrected !reply or !mail in a chat or at the bot. Running it again would
// leave both texts in the draft.
func (cc *commandContext) correctDraftCommand(p parsedInput, o originalMessage, ids []string) (a Response, handled bool) {
	if !writesDraft(p) || o.held || o.line != nil {
		return a, false
	}

	inv := invocation{cmd: cc.grammar.byName["reply"], chat: p.chat, args: p.args}
	if cc.parseTarget(&inv) != "" || cc.resolveNumber(&inv) != "" || inv.ticket == 0 {
		return a, false
	}

	if id, line := cc.draftLine(inv.ticket, ids); line != 0 {
		return cc.correctDraftLine(inv.ticket, id, line, draftText(inv.args)), true
	}
	for _, d := range get(cc, func(r desk.Reader) []*desk.Draft { return r.Drafts(0) }) {
		if _, line := cc.draftLine(d.Ticket, ids); line != 0 {
			why := fmt.Sprintf("an edit can't move text. It is still in your draft in ticket %d.", d.Ticket)
			return cc.rejectEdit(desk.Conflict, notCorrected, why, "").withSteps(cc.step("See it", "reply", d.Ticket)), true
		}
	}

	sameChat := o.typedHere || cc.in.Slot == 0 // a slot may have had another patron
	if held, _ := cc.pendingReply(inv.ticket); cc.atBot() || (held != nil && sameChat) {
		return cc.notInDraft(inv.ticket, notCorrected), true
	}
	return a, false
}

// correctDraftLine replaces a line that draftLine has found with p.
func (cc *commandContext) correctDraftLine(ticket uint64, id string, line int, p parsedInput) Response {
	_ = cc.recordReplacement(originalMessage{id: id}) // only needed for further corrections
	if isQuoteOnly(p) {
		p.kind = kindText
	}

	why := notTextReason(p)
	if tooLong := tooLongReason(p.text); tooLong != "" {
		why = tooLong + "."
	}
	if cc.findAttachment(p.text) != nil {
		why = "please send the file as a separate message."
	}
	if why != "" {
		a := cc.rejectEdit(desk.Invalid, notCorrected, why+" Your draft still has the old text.", "")
		if why == p.colleagueReason {
			a = cc.withHowToReplace(a, ticket, line)
		}
		return a.withSteps(cc.step("See it", "reply", ticket))
	}

	a := cc.changeDraft(ticket, id, p.text)
	return a.withText("Corrected line %d of your draft.%s", line, cc.placeholderNotice(ticket, p.text))
}

// withHowToReplace adds a sentence that says how to replace a draft's line without a correction. It names
// !undo only if that would remove this line.
func (cc *commandContext) withHowToReplace(a Response, ticket uint64, line int) Response {
	a.Text += " To use the new text anyway, "
	_, d := cc.draft(ticket)
	pending, _ := cc.pendingReply(ticket)
	undoRemovesIt := d != nil && line == len(d.Lines) && len(d.Options.Files) == 0 && pending == nil
	if undoRemovesIt {
		cc.offersUndo = true
		a.Text += "remove the old with " + cc.syntax("undo", ticket) + ", then send the new as a separate message."
		return a
	}

	a.Text += "edit the draft on the staff pages."
	return cc.withPage(a, 0, ticket)
}

// retractDraft removes the line and files that the message with one of these ids added to the draft.
func (cc *commandContext) retractDraft(ids []string) Response {
	if cc.withdrawKeptOut(ids) != "" {
		return cc.answerf("Discarded. It was not part of your draft.")
	}

	ticket := cc.in.Conversation.Ticket
	removed := cc.retractFiles(ids)
	id, line := cc.draftLine(ticket, ids)
	switch {
	case line == 0 && removed == "":
		return cc.notInDraft(ticket, "Not removed")
	case line == 0:
		return cc.answerf("%s", strings.TrimSpace(removed))
	}

	a := cc.changeDraft(ticket, id, "")
	return a.withText("%sLine removed. Your draft now has %s.", removed, wording.Count(int(a.Reply.MessageNumber), "line"))
}

// draftLine returns the ID and 1-based position of the draft line that ids refer to. line is 0 if
// there is none.
func (cc *commandContext) draftLine(ticket uint64, ids []string) (id string, line int) {
	ids, _ = cc.originalIDs(ids)
	_, d := cc.draft(ticket)
	i := slices.IndexFunc(ids, func(id string) bool { return d != nil && d.LineIndex(id) >= 0 })
	if i < 0 {
		return "", 0
	}
	return ids[i], d.LineIndex(ids[i]) + 1
}

func (cc *commandContext) changeDraft(ticket uint64, id, text string) Response {
	result, err := cc.ticketOps().ChangeDraftLine(cc.ctx, ticket, id, text)
	if refused := asRefusal(err); refused != nil {
		cc.err = refused
		cc.failed = attempt{ticket: ticket, failure: notChanged}
	}
	return Response{Ticket: ticket, Reply: result}
}

// notInDraft answers a correction or retraction of a message that isn't in the draft, because it
// was already sent, was edited in the web UI, or was never part of it. The desk keeps no message IDs
// for any of these, so the answer covers each case that is possible in the ticket.
func (cc *commandContext) notInDraft(number uint64, marker string) Response {
	a := cc.rejectEdit(desk.NotFound, marker, "that message isn't in your draft.", "")
	ticket, d := cc.draft(number)
	held, _ := cc.pendingReply(number)
	sent := ticket != nil && len(cc.recentReplies(ticket)) > 0

	switch {
	case held != nil:
		a.Text += fmt.Sprintf(" Your %s is about to be sent unchanged.", wording.MessageNoun(ticket))
		a = a.withSteps(cc.step("Unsend it", "undo", number))
	case d != nil && hasUnlinkedParts(d):
		a.Text = "the desk can't match that message to your draft. " +
			"If your draft has the old text or file, remove it, or edit it on the staff pages."
		a = cc.withPage(a, 0, number).withSteps(cc.step("See it", "reply", number))
	case sent:
		a.Text += " What has been sent can't be recalled."
		a = a.withSteps(cc.step("Remove a message or file from the ticket", "redact", number))
	}
	return cc.withRemainingNote(a, number)
}

// hasUnlinkedParts reports whether a draft has lines or files without the ID of an XMPP message.
func hasUnlinkedParts(d *desk.Draft) bool {
	return len(d.IDs) < len(d.Lines) || slices.Contains(d.IDs[:len(d.Lines)], "") || len(d.CurrentUploads()) < len(d.Options.Files)
}

// withRemainingNote says that a refused edit has not removed a note, if the sender has a recent one in the
// ticket.
func (cc *commandContext) withRemainingNote(a Response, number uint64) Response {
	if !cc.hasNoteSince(number, 0) {
		return a
	}

	a.Text += " If it was a note, it is still in the ticket."
	redact := cc.step("Remove a note", "redact", number)
	if hasStep(a, redact) {
		return a
	}
	return a.withSteps(redact)
}
