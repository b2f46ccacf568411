// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// correctDraft puts the input in place of the line of the sender's draft that has one of these ids. It has to pass what a new line has to.
func (cc *commandContext) correctDraft(ids []string) Answer {
	id, line := cc.draftLine(ids)
	if line == 0 {
		return cc.notInDraft()
	}
	_ = cc.replace(original{id: id}) // only so that it can be corrected again
	p := cc.disambiguate(cc.grammar.parse(cc.in.Body, false, cc.in.Reply))
	if quotesOnly(p) {
		p.kind = isText
	}
	why := notText(p)
	if size := overlong(p.text); size != "" {
		why = size + "."
	}
	if why != "" {
		return cc.unchanged(desk.Invalid, "Nothing was corrected: "+why+" Your draft still has the old text.", "").next(cc.seeDraft())
	}
	a := cc.changeDraft(id, p.text)
	cc.keepUpload(p.text)
	return a.says("Corrected in your draft (line %d), not sent yet.", line)
}

// retractDraft removes the line of the sender's draft that has one of these ids.
func (cc *commandContext) retractDraft(ids []string) Answer {
	id, line := cc.draftLine(ids)
	if line == 0 {
		return cc.notInDraft()
	}
	a := cc.changeDraft(id, "")
	return a.says("That line is gone, and your draft has %s.", wording.Count(int(a.Reply.Line), "line"))
}

// draftLine finds the line of the sender's draft that a correction or a retraction names. line counts from 1; 0 = there is none.
func (cc *commandContext) draftLine(ids []string) (id string, line int) {
	ids, _ = cc.firstIDs(ids)
	_, d := cc.draft(cc.in.Place.Ticket)
	i := slices.IndexFunc(ids, func(id string) bool { return d != nil && d.LineOf(id) >= 0 })
	if i < 0 {
		return "", 0
	}
	return ids[i], d.LineOf(ids[i]) + 1
}

func (cc *commandContext) changeDraft(id, text string) Answer {
	ticket := cc.in.Place.Ticket
	reply := cc.must(&desk.ChangeDraftLine{Ticket: ticket, ID: id, Text: text}, cc.in.Key, attempt{ticket: ticket, not: "Your draft still has the old text"})
	return Answer{Ticket: ticket, Reply: reply}
}

// notInDraft answers the change of a message that is no line of the draft: it has been sent, edited on a page, or never was one.
func (cc *commandContext) notInDraft() Answer {
	ticket := cc.in.Place.Ticket
	a := cc.unchanged(desk.NotFound, "Nothing was changed: that message isn't part of a draft.", "")
	held, _ := cc.ownMail(ticket)
	switch _, d := cc.draft(ticket); {
	case held != 0:
		a.Text += " Your e-mail is about to leave with the old text."
		return a.next(cc.step("Stop it", "undo", ticket))
	case d != nil && len(d.Lines) > 0:
		a.Text += " Your draft may still have the old text."
		return a.next(cc.seeDraft(), cc.step("Remove its last line", "undo", ticket))
	}
	a.Text += " What has gone by e-mail can't be recalled."
	return a
}

func (cc *commandContext) seeDraft() Step { return cc.step("See it", "reply", cc.in.Place.Ticket) }
