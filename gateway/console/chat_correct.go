// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	"refdesk/cluster/desk"
)

// The markers of refused corrections and retractions.
const (
	notCorrected = "Not corrected"
	notRemoved   = "Not removed"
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
	if t != nil && (!cc.isOwnLine(o.line) || o.line.At < t.At) {
		return originalMessage{id: t.ID, held: true, holdReason: t.Why, typedHere: true}
	}

	for _, id := range ids {
		if o.line == nil && (o.typedHere || (cc.in.Wrote != nil && cc.in.Wrote(chat, id))) {
			return originalMessage{id: desk.CutBytes(id, 256), typedHere: true}
		}
	}
	return o
}

// isOwnLine reports whether l is a message, note or file of the sender's.
func (cc *commandContext) isOwnLine(l *desk.Line) bool { return l != nil && l.By == cc.me() }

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
		return cc.finish(cc.rejectEdit(desk.Conflict, refusal(notCorrected, why+"."), in.Body))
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
		// have been meant for the previous patron. The new text applies even if the record fails.
		_ = cc.recordReplacement(o)
		cc.in.ID = o.id
		cc.rerun = !o.held
		if p.kind == kindText && replyReasons[o.holdReason] != "" { // a correction may omit <reply/>
			p.kind = kindHeld
			p.holdReason = o.holdReason
		}
		return cc.finishInput(cc.answer(p))
	case !cc.isOwnLine(o.line):
		return cc.finishInput(cc.rejectUnknownMessage(notCorrected))
	}

	_ = cc.recordReplacement(o) // as above
	if o.line.Kind != desk.TextLine {
		return cc.finishInput(cc.rejectNoteOrFileCorrection(o.line))
	}
	if why := cc.checkCorrection(o.line, p); why != "" {
		return cc.finishInput(cc.rejectCorrection(o.line, why))
	}

	p.text = cc.withQuotation(p.text, o.id)

	x := &desk.CorrectLine{Chat: o.line.Chat, Line: o.line.Line, Text: p.text, Holding: cc.isHolding(o.line.Chat, p.text)}
	return cc.finishInput(cc.changeLine(x, notCorrected))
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
	a := cc.rejectEdit(desk.Invalid, refusal(notCorrected, why), "")
	if isFullyRedacted(l) {
		return a
	}
	if warning := cc.emailedWarning(l); warning != "" {
		return a.withWarning(warning)
	}

	a.Text += fmt.Sprintf(" The patron still sees %s. To use the new text anyway, send it as a separate message.",
		quoted(l.Text, 60))
	return a.withSteps(cc.redactStep("Redact the original", l))
}

// rejectNoteOrFileCorrection says that l stays, and how to remove it.
func (cc *commandContext) rejectNoteOrFileCorrection(l *desk.Line) Answer {
	reject := func(why string) Answer { return cc.rejectEdit(desk.Invalid, refusal(notCorrected, why), "") }
	switch {
	case l.Removed():
		return reject("that message has already been removed.")
	case l.Kind == desk.NoteLine:
		return reject("a note can't be edited, so it stays as it was.").withSteps(cc.redactStep("Remove the note", l))
	}

	return reject("the patron still has the file " + quoted(l.Text, 60) + ", and did not get your new text.").
		withWarning(cc.emailedWarning(l)).
		withSteps(cc.redactStep("Remove the file", l))
}

// rejectUnknownMessage answers an edit of a message that is none of the sender's lines. It may be a
// command that has saved a note here or elsewhere.
func (cc *commandContext) rejectUnknownMessage(marker string) Answer {
	const why = "that is not one of your messages in this chat. Anything that it did or saved, such as a note, stays."
	a := cc.rejectEdit(desk.NotFound, refusal(marker, why), "")
	if cc.atBot() {
		return a.withSteps(cc.exampleStep("Remove a message or note", "redact", "NUMBER"))
	}
	return a.withSteps(cc.step("Remove a message or note", "redact", cc.in.Place.Chat))
}

// emailedWarning returns a warning if l has been emailed, and otherwise "".
func (cc *commandContext) emailedWarning(l *desk.Line) string {
	mailedTo := find(cc, func(r desk.Reader) (map[uint64][]string, error) { return r.MailedTo(l.Chat) })
	if to := mailedTo[l.Line]; len(to) > 0 {
		return alreadyEmailedText(to)
	}
	return ""
}

// redactStep returns the step that removes l if it is the sender's last line, or else lists the lines.
func (cc *commandContext) redactStep(label string, l *desk.Line) Step {
	step := cc.step(label, "redact", l.Chat)
	if _, recent := cc.recentLines(l.Chat, 200); findLastLines(recent, cc.me()).isOwn(l) {
		return step.withArgs("last")
	}
	return step
}

// Retract removes the sender's message, file or note from a chat, removes a line from a draft, or
// discards a held text. Errors are as for Handle.
func (c *Console) Retract(ctx context.Context, in Input, ids ...string) (Answer, error) {
	cc := c.newContext(ctx, in)
	if in.Place.Ticket != 0 {
		return cc.finishInput(cc.retractDraft(ids))
	}
	if why := cc.resolveSlot(); why != "" {
		return cc.finish(cc.rejectEdit(desk.Conflict, refusal(notRemoved, why+"."), ""))
	}

	switch o := cc.findOriginal(ids); {
	case cc.isOwnLine(o.line):
		return cc.finishInput(cc.retractLine(o.line))
	case o.held && cc.recordReplacement(o) == nil:
		return cc.finishInput(Answer{Chat: cc.in.Place.Chat})
	}
	return cc.finishInput(cc.rejectUnknownMessage(notRemoved))
}

// sentNoteRE matches the notes of !ask and !wrong, whose text also went out as direct messages.
var sentNoteRE = regexp.MustCompile(`^(Asked colleagues|Sent .+ a correction): `)

// retractLine removes l, and the text that was sent with it if it is a file.
func (cc *commandContext) retractLine(l *desk.Line) Answer {
	caption := cc.captionOf(l)
	a := cc.changeLine(&desk.RedactLine{Chat: l.Chat, Line: l.Line, Retracted: true}, notRemoved)
	if caption != nil {
		x := &desk.RedactLine{Chat: l.Chat, Line: caption.Line, Retracted: true}
		a = cc.warnIfProposalDeleted(a, cc.proposeOrFail(x, cc.deriveKey("caption", ""), attempt{chat: l.Chat, failure: notRemoved}))
	}
	if l.Kind != desk.NoteLine {
		return a
	}

	removed := "The note is removed."
	if sentNoteRE.MatchString(l.Text) {
		removed = "The note is removed, but not your message to colleagues."
	}
	return a.withText("%s", removed).withWarning(a.Text)
}

// captionOf returns the line with the text of a file's message, or nil. desk.PostFile adds it just
// before the file, without an ID.
func (cc *commandContext) captionOf(file *desk.Line) *desk.Line {
	if file.Kind != desk.FileLine {
		return nil
	}

	l := find(cc, func(r desk.Reader) (*desk.Line, error) { return r.Line(file.Chat, file.Line-1) })
	if !cc.isOwnLine(l) || l.Kind != desk.TextLine || l.ID != "" || l.At != file.At {
		return nil
	}
	return l
}

// changeLine proposes a command that edits a chat line. failure is as for do.
func (cc *commandContext) changeLine(x desk.Command, failure string) Answer {
	chat := cc.in.Place.Chat
	return cc.warnIfEmailed(chat, func() Answer {
		result := cc.proposeOrFail(x, cc.in.Key, attempt{chat: chat, failure: failure})
		return cc.warnIfProposalDeleted(Answer{Chat: chat}, result)
	})
}

func (cc *commandContext) rejectEdit(code desk.ErrorCode, why, unsent string) Answer {
	a := cc.answerf("%s", why)
	a.Unsent = unsent
	a.Refused = &desk.Error{Code: code, Field: desk.FieldLine}
	return a
}
