// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// noteMarker precedes the text of every note shown in an XMPP client.
const noteMarker = "only staff see it: "

// quotedNoteReason explains why text containing noteMarker is not sent to the patron.
const quotedNoteReason = "your text quotes a note that only staff see."

// quotedIntroNoteRE matches a quoted note in the format that Intro uses (see speaker).
var quotedIntroNoteRE = regexp.MustCompile(`(?m)^\s*>[>\s]*Note \(.+\): `)

// quotesNote reports whether text quotes an internal note, even if quoting has rewrapped the
// marker.
func quotesNote(text string) bool {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return r == '>' || isInvisible(r) })
	return strings.Contains(strings.Join(words, " ")+" ", noteMarker) || quotedIntroNoteRE.MatchString(text)
}

// writeNote adds an internal note. A refused note is not held, because !send would show it to the
// patron.
func writeNote(cc *commandContext, inv invocation) Response {
	text := strings.TrimRightFunc(inv.args, isInvisible)
	if text == "" {
		return cc.refusef("Not saved", "the note is empty.%s", cc.plainTextWarning(inv)).
			withSteps(cc.formStep("Write it", "note", inv.number(), "TEXT"))
	}
	if tooLong := tooLongReason(text); tooLong != "" && inv.ticket == 0 {
		return cc.refusef("Not saved", "%s. Please split it.", tooLong)
	}

	response, warning := cc.saveNote(inv, text, cc.in.Resend, "Not saved")
	if warning != "" {
		return response.withText("Note saved. %s", warning)
	}

	on := ""
	if inv.number() != cc.in.Conversation.number() {
		on = fmt.Sprintf(" in %s", inv.chatOrTicket())
	}

	response.Note = true
	response.Text = fmt.Sprintf("Note%s, %s%s", on, noteMarker, text)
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

// askColleagues sends a question to online colleagues. In a chat or ticket it first saves the
// question as a note, under the stanza's idempotency key. The messages use derived keys, so that a
// retry duplicates none of them.
func askColleagues(cc *commandContext, inv invocation) Response {
	question := wording.OneLine(inv.args)
	if question == "" {
		return cc.refusef(notSent, "the question is missing.%s", cc.plainTextWarning(inv)).
			withSteps(cc.formStep("Ask your colleagues", "ask", inv.number(), "QUESTION"))
	}

	text, to := cc.composeQuestion(inv, question)
	if tooLong := tooLongReason(text); tooLong != "" {
		return cc.refusef(notSent, "%s.", tooLong)
	}
	if len(to) == 0 {
		return cc.refusef(notSent, "none of your colleagues is available.")
	}

	response := inv.newAnswer(desk.Result{})
	warning := ""
	if inv.number() != 0 {
		response, warning = cc.saveNote(inv, "Asked colleagues: "+question, "", notSent)
	}

	var asked []string
	for _, p := range to {
		key := cc.deriveKey("ask", p.Account)
		message := &desk.SendDirectMessage{To: p.Account, ID: questionID(inv.chat, key), Body: text}
		if _, refused := cc.propose(message, key); refused == nil {
			asked = append(asked, wording.OneLine(p.PublicName))
		}
	}

	has := "has"
	if len(asked) > 1 {
		has = "have"
	}
	return response.withText("%s %s your question.", wording.List(asked), has).withWarning(warning)
}

// questionID returns the message ID for a question to a colleague. It encodes the chat number.
func questionID(chat uint64, key desk.IdempotencyKey) string {
	if chat == 0 || key.ID == "" {
		return ""
	}
	return desk.QuestionID(chat, key.ID)
}

// composeQuestion returns the text and recipients of a question: the online colleagues who serve
// the target's department or, without a target, share a department with the sender.
func (cc *commandContext) composeQuestion(inv invocation, question string) (text string, to []*desk.Staff) {
	s := cc.snapshot()
	text = question
	var departments []string
	if chat, d := cc.chat(inv.chat); chat != nil && d != nil {
		departments = d.AnsweringDepartments()
		text = fmt.Sprintf("About %s: %s (Your next message to me becomes a note in that chat.)", chatHeading(chat, d), question)
	}
	if ticket, d := cc.ticket(inv.ticket); ticket != nil && d != nil {
		departments = d.AnsweringDepartments()
		text = fmt.Sprintf("About %s with %s, %s: %s", ticketOrForward(ticket), ticketPatronField(ticket), quoted(ticket.Subject, 60), question)
	}

	for _, p := range s.staff {
		if p.Account == cc.me() && departments == nil {
			departments = p.Departments
		}
	}

	for _, p := range s.staff {
		serves := slices.ContainsFunc(p.Departments, func(id string) bool { return slices.Contains(departments, id) })
		status := s.status[p.Account]
		available := status.Availability != desk.Unavailable && !status.Busy
		if p.Account != cc.me() && available && serves {
			to = append(to, p)
		}
	}
	return text, to
}
