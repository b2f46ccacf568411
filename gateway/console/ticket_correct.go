// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// correctDraft replaces the draft line that has one of ids with the input, which must pass the same
// checks as a new line.
func (cc *commandContext) correctDraft(ids []string) Answer {
	if id := cc.withdrawKeptOut(ids); id != "" { // it counts as a new message
		_ = cc.recordReplacement(originalMessage{id: id}) // only needed for further corrections
		cc.in.ID = id
		return cc.answer(cc.parseInput())
	}

	id, line := cc.draftLine(ids)
	if line == 0 {
		if p := cc.parseInput(); p.kind == kindCommand && p.cmd.name == "forward" {
			return cc.rejectEdit(desk.NotFound, "Nothing was changed: editing the command doesn't change a forward. "+
				"If its recipient is wrong, send nothing there, and type !forward again as a new message.", "")
		}
		return cc.notInDraft()
	}

	_ = cc.recordReplacement(originalMessage{id: id}) // only needed for further corrections
	p := cc.parseInput()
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
		return cc.rejectEdit(desk.Invalid, "Nothing was corrected: "+why+" Your draft still has the old text.", "").
			withSteps(cc.showDraftStep())
	}

	a := cc.changeDraft(id, p.text)
	return a.withText("Corrected in your draft (line %d), not sent yet.", line)
}

// retractDraft removes the line and files that the message with one of these ids added to the draft.
func (cc *commandContext) retractDraft(ids []string) Answer {
	if cc.withdrawKeptOut(ids) != "" {
		return cc.answerf("Discarded. It was not part of your draft.")
	}

	removed := cc.retractFiles(ids)
	id, line := cc.draftLine(ids)
	switch {
	case line == 0 && removed == "":
		return cc.notInDraft()
	case line == 0:
		return cc.answerf("%s", strings.TrimSpace(removed))
	}

	a := cc.changeDraft(id, "")
	return a.withText("%sLine removed. Your draft now has %s.", removed, wording.Count(int(a.Reply.Line), "line"))
}

// draftLine returns the ID and 1-based position of the draft line that ids refer to. line is 0 if
// there is none.
func (cc *commandContext) draftLine(ids []string) (id string, line int) {
	ids, _ = cc.originalIDs(ids)
	_, d := cc.draft(cc.in.Place.Ticket)
	i := slices.IndexFunc(ids, func(id string) bool { return d != nil && d.LineOf(id) >= 0 })
	if i < 0 {
		return "", 0
	}
	return ids[i], d.LineOf(ids[i]) + 1
}

func (cc *commandContext) changeDraft(id, text string) Answer {
	ticket := cc.in.Place.Ticket
	reply, err := cc.ticketOps().ChangeDraftLine(cc.ctx, ticket, id, text)
	if refused := asRefusal(err); refused != nil {
		cc.err = refused
		cc.failed = attempt{ticket: ticket, failure: "Your draft still has the old text"}
	}
	return Answer{Ticket: ticket, Reply: reply}
}

// notInDraft answers a correction or retraction of a message that isn't in the draft, because it
// was already sent, was edited in the web UI, or was never part of it.
func (cc *commandContext) notInDraft() Answer {
	ticket := cc.in.Place.Ticket
	a := cc.rejectEdit(desk.NotFound, "Nothing was changed: that message isn't part of a draft.", "")
	held, _ := cc.pendingReply(ticket)
	switch _, d := cc.draft(ticket); {
	case held != 0:
		a.Text += " Your email is about to be sent with the old text."
		return a.withSteps(cc.step("Unsend it", "undo", ticket))
	case d != nil && len(d.Lines) > 0:
		a.Text += " Your draft may still have the old text."
		return a.withSteps(cc.showDraftStep(), cc.step("Remove its last line", "undo", ticket))
	}

	a.Text += " An email that has been sent can't be recalled."
	return a
}

func (cc *commandContext) showDraftStep() Step { return cc.step("See it", "reply", cc.in.Place.Ticket) }
