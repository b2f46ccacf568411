// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// originalMessage is the target of a correction (XEP-0308) or retraction (XEP-0424).
type originalMessage struct {
	id         string     // ID of the first version of the message
	line       *desk.Line // the chat line it became; nil if it wasn't posted in this chat
	held       bool       // its text is currently held
	holdReason string     // why it is held
	typedHere  bool       // it is known to have been typed in this chat
}

// originalIDs resolves a chain of corrections. If one of ids belongs to an earlier correction in
// this chat or ticket, it returns the ID of the original message. Otherwise it returns ids.
func (cc *commandContext) originalIDs(ids []string) (_ []string, corrected bool) {
	for _, id := range ids {
		c := find(cc, func(r desk.Reader) (*desk.Correction, error) { return r.Correction(cc.in.Place.number(), id) })
		if c != nil {
			return []string{c.ID}, true
		}
	}
	return ids, false
}

// findOriginal returns the message that ids refer to, directly or through an earlier correction.
func (cc *commandContext) findOriginal(ids []string) (o originalMessage) {
	chat := cc.in.Place.Chat
	ids, o.typedHere = cc.originalIDs(ids)
	matchesID := func(id string) bool { return id != "" && slices.Contains(ids, id) }
	for _, l := range cc.chatLines() {
		if l.From == desk.FromStaff && matchesID(l.ID) && (l.By == cc.me() || o.line == nil) {
			o.id = l.ID
			o.line = l
		}
	}

	t := cc.findHeld(chat, func(t *desk.HeldText) bool { return matchesID(t.ID) })
	if t != nil && (!cc.mayChange(o.line) || o.line.At < t.At) {
		return originalMessage{id: t.ID, held: true, holdReason: t.Why, typedHere: true}
	}

	for _, id := range ids {
		if o.line == nil && (o.typedHere || (cc.in.Wrote != nil && cc.in.Wrote(chat, id))) {
			return originalMessage{id: desk.CutBytes(id, 256), typedHere: true}
		}
	}
	return o
}

// mayChange reports whether a line is one that the sender wrote to the patron.
func (cc *commandContext) mayChange(l *desk.Line) bool {
	return l != nil && l.By == cc.me() && l.Kind != desk.NoteLine
}

// recordReplacement records that the input replaces o, and discards the text of o if it is held.
func (cc *commandContext) recordReplacement(o originalMessage) (refused *desk.Error) {
	_, refused = cc.propose(&desk.ReplaceMessage{
		Chat: cc.in.Place.number(),
		ID:   cc.lineID(),
		Of:   o.id,
	}, cc.deriveKey("replace", ""))
	return refused
}

// Correct replaces the text of a message that the sender wrote to the patron with in.Body. ids are
// the candidate IDs of that message (see Input.ID). The new text must pass the same checks as a new
// message. If the original was never sent, the correction is handled as new input. In a ticket,
// Correct edits the sender's draft. At the bot, only a claim or !reply can be corrected. Errors are
// as for Handle.
func (c *Console) Correct(ctx context.Context, in Input, ids ...string) (Answer, error) {
	in.Body = normalizeBody(in.Body)
	cc := c.newContext(ctx, in)
	if in.Place.Ticket != 0 {
		return cc.finishInput(cc.correctDraft(ids))
	}
	if why := cc.resolveSlot(); why != "" {
		return cc.finish(cc.rejectEdit(desk.Conflict, fmt.Sprintf("Nothing was corrected: %s.", why), in.Body))
	}

	if cc.atBot() && c.IsClaim(in.Body) {
		return cc.finishInput(cc.correctClaim())
	}

	o := cc.findOriginal(ids)
	p := cc.parseInput()
	if a, handled := cc.correctDraftCommand(p, o, ids); handled {
		return cc.finishInput(a)
	}

	switch {
	case o.line == nil && o.typedHere:
		// Only a message known to come from this chat is safe to retry: in a chat slot, any other may
		// have been meant for the previous patron. The desk refuses the record during an upgrade, but
		// the new text still applies.
		_ = cc.recordReplacement(o)
		cc.in.ID = o.id
		cc.rerun = !o.held
		if p.kind == kindText && replyReasons[o.holdReason] != "" { // a correction may omit <reply/>
			p.kind = kindHeld
			p.holdReason = o.holdReason
		}
		return cc.finishInput(cc.answer(p))
	case !cc.mayChange(o.line):
		return cc.finishInput(cc.rejectEdit(desk.NotFound,
			"Nothing was corrected: you can only edit messages that you sent to the patron.", ""))
	}

	_ = cc.recordReplacement(o) // as above
	if why := cc.checkCorrection(o.line, p); why != "" {
		return cc.finishInput(cc.rejectCorrection(o.line, why))
	}

	p.text = cc.withQuotation(p.text, o.id)

	x := &desk.CorrectLine{Chat: o.line.Chat, Line: o.line.Line, Text: p.text, Holding: cc.isHolding(o.line.Chat, p.text)}
	return cc.finishInput(cc.changeLine(x, "Not corrected"))
}

// notTextReason returns a clause that explains why p is not plain text for the patron, or "" if it
// is.
func notTextReason(p parsedInput) string {
	switch {
	case p.kind == kindText:
		return ""
	case p.kind == kindEmpty:
		return "your new text is empty."
	case p.colleagueReason != "":
		return p.colleagueReason
	case p.holdReason == holdQuotedNote:
		return quotationReason(p.text)
	case replyReasons[p.holdReason] != "":
		return replyReasons[p.holdReason]
	}
	return "your new text looks like a command, but would go to the patron."
}

// checkCorrection applies the checks for new messages to a correction of l. It returns the reason
// for rejecting it, or "".
func (cc *commandContext) checkCorrection(l *desk.Line, p parsedInput) string {
	if p.kind != kindText || p.text == l.Text { // identical text may be a retransmitted correction
		return notTextReason(p)
	}
	if obj, _ := cc.checkOutgoing(p.text); obj != nil {
		return obj.message
	}
	return ""
}

// rejectCorrection explains why l is unchanged and what the sender can do instead.
func (cc *commandContext) rejectCorrection(l *desk.Line, why string) Answer {
	a := cc.rejectEdit(desk.Invalid, "Nothing was corrected: "+why, "")
	if isFullyRedacted(l) {
		return a
	}
	mailedTo := find(cc, func(r desk.Reader) (map[uint64][]string, error) { return r.MailedTo(l.Chat) })
	if to := mailedTo[l.Line]; len(to) > 0 {
		a.Text += " " + alreadyEmailedText(to)
		return a
	}

	a.Text += fmt.Sprintf(" The patron still sees %s. To use the new text anyway, send it as a separate message.",
		quoted(l.Text, 60))
	if _, recent := cc.recentLines(l.Chat, 200); findLastLines(recent, cc.me()).isOwn(l) {
		return a.withSteps(cc.step("Redact the original", "redact", l.Chat).withArgs("last"))
	}
	return a.withSteps(cc.formStep("Redact a word in the original", "redact", l.Chat, "WORD"))
}

// Retract unsends a message to the patron, removes a line from a draft, or discards a held text.
// Errors are as for Handle.
func (c *Console) Retract(ctx context.Context, in Input, ids ...string) (Answer, error) {
	cc := c.newContext(ctx, in)
	if in.Place.Ticket != 0 {
		return cc.finishInput(cc.retractDraft(ids))
	}
	if why := cc.resolveSlot(); why != "" {
		return cc.finish(cc.rejectEdit(desk.Conflict, "Couldn't unsend: "+why+".", ""))
	}

	switch o := cc.findOriginal(ids); {
	case cc.mayChange(o.line):
		x := &desk.RedactLine{Chat: o.line.Chat, Line: o.line.Line, Retracted: true}
		return cc.finishInput(cc.changeLine(x, "Couldn't unsend"))
	case o.held && cc.recordReplacement(o) == nil:
		return cc.finishInput(Answer{Chat: cc.in.Place.Chat})
	}

	return cc.finishInput(cc.rejectEdit(desk.NotFound,
		"Couldn't unsend: this only works for messages that you sent to the patron.", ""))
}

// changeLine proposes a command that edits a chat line. failure is as for do.
func (cc *commandContext) changeLine(x desk.Command, failure string) Answer {
	chat := cc.in.Place.Chat
	return cc.warnIfEmailed(chat, func() Answer {
		reply := cc.proposeOrFail(x, cc.in.Key, attempt{chat: chat, failure: failure})
		return cc.warnIfProposalDeleted(Answer{Chat: chat}, reply)
	})
}

func (cc *commandContext) rejectEdit(code desk.Code, why, unsent string) Answer {
	a := cc.answerf("%s", why)
	a.Unsent = unsent
	a.Refused = &desk.Error{Code: code, Field: desk.FieldLine}
	return a
}
