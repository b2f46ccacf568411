// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// quotedNoteReason explains why text containing stafftext.NoteMarker is not sent to the patron.
const quotedNoteReason = "your text quotes a note that only staff see."

// quotedIntroNoteRE matches a quoted note in the format that Intro uses (see speaker).
var quotedIntroNoteRE = lazyregexp.New(`(?m)^\s*>[>\s]*Note \(.+\): `)

// quotesNote reports whether text quotes an internal note, even if quoting has rewrapped the
// marker.
func quotesNote(text string) bool {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return r == '>' || wording.IsInvisible(r) })
	return strings.Contains(strings.Join(words, " ")+" ", stafftext.NoteMarker) || quotedIntroNoteRE().MatchString(text)
}

// writeNote adds an internal note. A refused note is not held, because !send would show it to the
// patron.
func writeNote(cc *commandContext, inv invocation) Response {
	text := strings.TrimRightFunc(inv.args, wording.IsInvisible)
	if text == "" {
		return cc.refusef("Not saved", "the note is empty.%s", cc.plainTextWarning(inv)).
			withSteps(cc.formStep("Write it", "note", inv.number(), "TEXT"))
	}
	if tooLong := tooLongReason(text); tooLong != "" && inv.ticket == 0 {
		return cc.refusef("Not saved", "%s. Please split it.", tooLong)
	}

	response, warning := cc.saveNote(inv, text, cc.in.Resend, "Not saved")
	cc.rememberSent(response.Reply, true)
	if warning != "" {
		return response.withText("Note saved. %s", warning)
	}

	on := ""
	if inv.number() != cc.in.Conversation.number() {
		on = fmt.Sprintf(" in %s", inv.chatOrTicket())
	}

	response.Note = true
	response.Text = fmt.Sprintf("Note%s, %s%s", on, stafftext.NoteMarker, text)
	return response
}

// plainTextWarning returns a sentence, with a leading space, for a command that was typed without its
// text in a chat's window. People tend to send the missing text next.
func (cc *commandContext) plainTextWarning(inv invocation) string {
	if cc.in.Conversation.Chat == 0 || inv.fromForm {
		return ""
	}
	return " Text without a command is for the patron."
}

// saveNote adds a note to a chat or ticket, and notifies the colleagues whom it mentions.
func (cc *commandContext) saveNote(inv invocation, text, resend, failure string) (response Response, warning string) {
	if inv.ticket != 0 {
		saved, warning, err := cc.ticketOps().Note(cc.ctx, ticketops.Note{Ticket: inv.ticket, Text: text, Resend: resend})
		return cc.outcomeOrFail(inv, saved, err, failure), warning
	}

	response = cc.do(inv, &desk.PostChatMessage{Chat: inv.chat, ID: cc.stanzaID(), Kind: desk.NoteMessage, Text: text, Resend: resend}, failure)
	cc.keepUpload(text)
	if cc.err != nil {
		return response, ""
	}
	return response, cc.NotifyMentions(cc.ctx, cc.in.Actor, response.Reply, text)
}

// withWarning appends a warning about mentions, which may be empty, to the answer.
func (a Response) withWarning(warning string) Response {
	if warning != "" {
		a.Text += " " + warning
	}
	return a
}
