// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/wording"
)

// The markers of refused corrections and retractions.
const (
	notCorrected = "Not corrected"
	notRemoved   = "Not removed"
)

// originalMessage is the target of a correction (XEP-0308) or retraction (XEP-0424).
type originalMessage struct {
	id         string            // ID of the first version of the message
	line       *desk.ChatMessage // the chat message it became; nil if it wasn't posted in this chat
	held       bool              // its text is currently held
	holdReason string            // why it is held
	typedHere  bool              // it is known to have been typed in this chat
}

// originalIDs resolves a chain of corrections. If one of ids belongs to an earlier correction in
// this chat or ticket, it returns the ID of the original message. Otherwise it returns ids.
func (cc *commandContext) originalIDs(ids []string) (_ []string, corrected bool) {
	for _, id := range ids {
		c := find(cc, func(r desk.Reader) (*desk.Correction, error) { return r.Correction(cc.in.Conversation.number(), id) })
		if c != nil {
			return []string{c.ID}, true
		}
	}
	return ids, false
}

// findOriginal returns the message that ids refer to, directly or through an earlier correction.
func (cc *commandContext) findOriginal(ids []string) (o originalMessage) {
	chat := cc.in.Conversation.Chat
	ids, o.typedHere = cc.originalIDs(ids)
	matchesID := func(id string) bool { return id != "" && slices.Contains(ids, id) }
	for _, m := range cc.chatMessages() {
		if m.From == desk.FromStaff && matchesID(m.ID) && (m.By == cc.me() || o.line == nil) {
			o.id = m.ID
			o.line = m
		}
	}

	t := cc.findHeld(chat, func(t *desk.HeldText) bool { return matchesID(t.ID) })
	if t != nil && (!cc.isOwnMessage(o.line) || o.line.At < t.At) {
		return originalMessage{id: t.ID, held: true, holdReason: t.Why, typedHere: true}
	}

	for _, id := range ids {
		if o.line == nil && (o.typedHere || (cc.in.Wrote != nil && cc.in.Wrote(chat, id))) {
			return originalMessage{id: desk.CutBytes(id, 256), typedHere: true}
		}
	}
	return o
}

// isOwnMessage reports whether l is a message, note or file of the sender's.
func (cc *commandContext) isOwnMessage(m *desk.ChatMessage) bool { return m != nil && m.By == cc.me() }

// recordReplacement records that the input replaces o, and discards the text of o if it is held.
func (cc *commandContext) recordReplacement(o originalMessage) (refused *desk.Error) {
	_, refused = cc.propose(&desk.RecordCorrection{
		Chat: cc.in.Conversation.number(),
		ID:   cc.stanzaID(),
		Of:   o.id,
	}, cc.deriveKey("replace", ""))
	return refused
}

// Correct replaces the text of a message that the sender wrote to the patron with in.Body. ids are
// the candidate IDs of that message (see Input.ID). The new text must pass the same checks as a new
// message. If the original was never sent, the correction is handled as new input. In a ticket,
// Correct edits the sender's draft. At the bot, only a claim or !reply can be corrected. Errors are
// as for Handle.
func (c *Console) Correct(ctx context.Context, in Input, ids ...string) (Response, error) {
	in.Body = normalizeBody(in.Body)
	cc := c.newContext(ctx, in)
	if in.Conversation.Ticket != 0 {
		return cc.finishInput(cc.correctDraft(ids))
	}
	if why := cc.resolveSlot(); why != "" {
		return cc.finish(cc.rejectEdit(desk.Conflict, notCorrected, why+".", in.Body))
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
	case !cc.isOwnMessage(o.line):
		return cc.finishInput(cc.rejectUnknownMessage(notCorrected))
	}

	_ = cc.recordReplacement(o) // as above
	if o.line.Kind != desk.TextMessage {
		return cc.finishInput(cc.rejectNoteOrFileCorrection(o.line))
	}
	if why := cc.checkCorrection(o.line, p); why != "" {
		return cc.finishInput(cc.rejectCorrection(o.line, why))
	}

	p.text = cc.withQuotation(p.text, o.id)

	x := &desk.CorrectChatMessage{Chat: o.line.Chat, MessageNumber: o.line.Number, Text: p.text, Holding: cc.isHolding(o.line.Chat, p.text)}
	return cc.finishInput(cc.changeMessage(x, notCorrected))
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
func (cc *commandContext) checkCorrection(m *desk.ChatMessage, p parsedInput) string {
	if p.kind != kindText || p.text == m.Text { // identical text may be a retransmitted correction
		return notTextReason(p)
	}
	if obj, _ := cc.checkOutgoing(p.text); obj != nil {
		return obj.message
	}
	return ""
}

// rejectCorrection explains why l is unchanged and what the sender can do instead.
func (cc *commandContext) rejectCorrection(m *desk.ChatMessage, why string) Response {
	a := cc.rejectEdit(desk.Invalid, notCorrected, why, "")
	if isFullyRedacted(m) {
		return a
	}
	if warning := cc.emailedWarning(m); warning != "" {
		return a.withWarning(warning)
	}

	a.Text += fmt.Sprintf(" The patron still sees %s. To use the new text anyway, send it as a separate message.",
		wording.Quoted(m.Text, 60))
	return a.withSteps(cc.redactStep("Redact the original", m))
}

// rejectNoteOrFileCorrection says that l stays, and how to remove it.
func (cc *commandContext) rejectNoteOrFileCorrection(m *desk.ChatMessage) Response {
	reject := func(why string) Response { return cc.rejectEdit(desk.Invalid, notCorrected, why, "") }
	switch {
	case m.Removed():
		return reject("that message has already been removed.")
	case m.Kind == desk.NoteMessage:
		return reject("a note can't be edited, so it stays as it was.").withSteps(cc.redactStep("Remove the note", m))
	}

	return reject("the patron still has the file " + wording.Quoted(m.Text, 60) + ", and did not get your new text.").
		withWarning(cc.emailedWarning(m)).
		withSteps(cc.redactStep("Remove the file", m))
}

// rejectUnknownMessage answers an edit that matches none of the sender's chat messages. It may be a
// command that has saved a note here or elsewhere.
func (cc *commandContext) rejectUnknownMessage(marker string) Response {
	const why = "that is not one of your messages in this chat. Anything that it did or saved, such as a note, stays."
	a := cc.rejectEdit(desk.NotFound, marker, why, "")
	if cc.atBot() {
		return a.withSteps(cc.exampleStep("Remove a message or note", "redact", "NUMBER"))
	}
	return a.withSteps(cc.step("Remove a message or note", "redact", cc.in.Conversation.Chat))
}

// emailedWarning returns a warning if l has been emailed, and otherwise "".
func (cc *commandContext) emailedWarning(m *desk.ChatMessage) string {
	mailedTo := find(cc, func(r desk.Reader) (map[uint64][]string, error) { return r.EmailedRecipients(m.Chat) })
	if to := mailedTo[m.Number]; len(to) > 0 {
		return alreadyEmailedText(to)
	}
	return ""
}

// redactStep returns the step that removes l if it is the sender's last message, or else lists the
// messages.
func (cc *commandContext) redactStep(label string, m *desk.ChatMessage) NextStep {
	step := cc.step(label, "redact", m.Chat)
	if _, recent := cc.recentMessages(m.Chat, 200); findLastMessages(recent, cc.me()).isOwn(m) {
		return step.withArgs("last")
	}
	return step
}

// Retract removes the sender's message, file or note from a chat, removes a line from a draft, or
// discards a held text. Errors are as for Handle.
func (c *Console) Retract(ctx context.Context, in Input, ids ...string) (Response, error) {
	cc := c.newContext(ctx, in)
	if in.Conversation.Ticket != 0 {
		return cc.finishInput(cc.retractDraft(ids))
	}
	if why := cc.resolveSlot(); why != "" {
		return cc.finish(cc.rejectEdit(desk.Conflict, notRemoved, why+".", ""))
	}

	switch o := cc.findOriginal(ids); {
	case cc.isOwnMessage(o.line):
		return cc.finishInput(cc.retractMessage(o.line))
	case o.held && cc.recordReplacement(o) == nil:
		return cc.finishInput(Response{Chat: cc.in.Conversation.Chat})
	}
	return cc.finishInput(cc.rejectUnknownMessage(notRemoved))
}

// sentNoteRE matches the notes of !ask and !wrong, whose text also went out as direct messages.
var sentNoteRE = lazyregexp.New(`^(Asked colleagues|Sent .+ a correction): `)

// removeMessage removes m, and the text that was sent with it if it is a file. It adds any warning to a.
// retracted is as in desk.RedactChatMessage, and failure as for do.
func (cc *commandContext) removeMessage(a Response, m *desk.ChatMessage, retracted bool, failure string) Response {
	remove := func(number uint64, key desk.IdempotencyKey) {
		x := &desk.RedactChatMessage{Chat: m.Chat, MessageNumber: number, Retracted: retracted}
		a = cc.warnIfProposalDeleted(a, cc.proposeOrFail(x, key, attempt{chat: m.Chat, failure: failure}))
	}

	caption := cc.captionOf(m)
	remove(m.Number, cc.in.Key)
	if caption != nil {
		remove(caption.Number, cc.deriveKey("caption", ""))
	}
	return a
}

// retractMessage removes m, which the sender's client already hides.
func (cc *commandContext) retractMessage(m *desk.ChatMessage) Response {
	a := cc.warnIfEmailed(m.Chat, func() Response { return cc.removeMessage(Response{Chat: m.Chat}, m, true, notRemoved) })
	if m.Kind != desk.NoteMessage {
		return a
	}

	removed := "The note is removed."
	if sentNoteRE().MatchString(m.Text) {
		removed = "The note is removed, but not your message to colleagues."
	}
	return a.withText("%s", removed).withWarning(a.Text)
}

// captionOf returns the chat message with the text that accompanied a file, or nil. desk.PostFile adds
// it just before the file, without an ID.
func (cc *commandContext) captionOf(file *desk.ChatMessage) *desk.ChatMessage {
	if file.Kind != desk.FileMessage {
		return nil
	}

	m := find(cc, func(r desk.Reader) (*desk.ChatMessage, error) { return r.ChatMessage(file.Chat, file.Number-1) })
	if !cc.isOwnMessage(m) || m.Kind != desk.TextMessage || m.ID != "" || m.At != file.At {
		return nil
	}
	return m
}

// changeMessage proposes a command that edits a chat message. failure is as for do.
func (cc *commandContext) changeMessage(x desk.Command, failure string) Response {
	chat := cc.in.Conversation.Chat
	return cc.warnIfEmailed(chat, func() Response {
		result := cc.proposeOrFail(x, cc.in.Key, attempt{chat: chat, failure: failure})
		return cc.warnIfProposalDeleted(Response{Chat: chat}, result)
	})
}

func (cc *commandContext) rejectEdit(code desk.ErrorCode, marker, why, unsent string) Response {
	a := cc.refusef(marker, "%s", why)
	a.Unsent = unsent
	a.Refused = &desk.Error{Code: code, Field: desk.FieldChatMessage}
	return a
}
