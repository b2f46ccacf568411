// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// noteMarker stands before the text of a note wherever chat programs show one.
const noteMarker = "only staff see it: "

// quotedNote is why a text with the marker doesn't go to a patron.
const quotedNote = "your text quotes a note that only staff see."

// quotedPastNote is a quoted note of the lines that introduce a chat, see speaker.
var quotedPastNote = regexp.MustCompile(`(?m)^\s*>[>\s]*Note \(.+\): `)

// quotesNote reports whether a text has the marker of notes, also where a quotation has wrapped it.
func quotesNote(text string) bool {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return r == '>' || isInvisible(r) })
	return strings.Contains(strings.Join(words, " ")+" ", noteMarker) || quotedPastNote.MatchString(text)
}

// writeNote writes a note. If the desk refuses it, it isn't held: held texts are lines for the patron.
func writeNote(cc *commandContext, inv invocation) Answer {
	text := strings.TrimRightFunc(inv.rest, isInvisible)
	if text == "" {
		return cc.tell("What should the note say?").next(cc.ask("Write it", "note", inv.number(), "TEXT"))
	}
	if size := overlong(text); size != "" && inv.ticket == 0 {
		return cc.tell("No note was written: %s. Please split it.", size)
	}
	answer := cc.do(inv, cc.noteOn(inv, text, cc.in.Resend), "No note was written")
	if inv.chat != 0 {
		cc.keepUpload(text)
	}
	on := ""
	if inv.number() != cc.in.Place.number() {
		on = fmt.Sprintf(" in %s", inv.chatOrTicket())
	}
	answer.Note, answer.Text = true, fmt.Sprintf("Note%s, %s%s", on, noteMarker, text)
	return answer
}

// noteOn returns the desk's command for a note on a chat or a ticket.
func (cc *commandContext) noteOn(inv invocation, text, resend string) desk.Command {
	if inv.ticket != 0 {
		return &desk.NoteTicket{Ticket: inv.ticket, Text: text, Resend: resend}
	}
	return &desk.PostLine{Chat: inv.chat, ID: cc.lineID(), Kind: desk.NoteLine, Text: text, Resend: resend}
}

// askColleagues puts a question to the colleagues who are connected. In a chat the question becomes a note first, under the
// stanza's own key; the messages to the colleagues have keys made from it, so that a repeat sends none of them twice.
func askColleagues(cc *commandContext, inv invocation) Answer {
	question := wording.OneLine(inv.rest)
	if question == "" {
		return cc.tell("What would you like to ask?").next(cc.ask("Ask your colleagues", "ask", inv.number(), "QUESTION"))
	}
	text, to := cc.whomToAsk(inv, question)
	if size := overlong(text); size != "" {
		return cc.tell("Nobody was asked: %s.", size)
	}
	if len(to) == 0 {
		return cc.tell("Nobody was asked: none of your colleagues is online.")
	}
	answer := inv.done(desk.Reply{})
	if inv.number() != 0 {
		answer = cc.do(inv, cc.noteOn(inv, "Asked colleagues: "+question, ""), "Nobody was asked")
	}
	var asked []string
	for _, p := range to {
		key := cc.keyFor("ask", p.Account)
		if _, refused := cc.propose(&desk.SendMessage{To: p.Account, ID: questionID(inv.chat, key), Body: text}, key); refused == nil {
			asked = append(asked, wording.OneLine(p.PublicName))
		}
	}
	has := "has"
	if len(asked) > 1 {
		has = "have"
	}
	return answer.says("%s %s your question.", wording.List(asked), has)
}

// questionID returns the id of a question to a colleague. It says which chat the question is about.
func questionID(chat uint64, key desk.Key) string {
	if chat == 0 || key.ID == "" {
		return ""
	}
	return desk.QuestionID(chat, key.ID)
}

// whomToAsk returns the text of a question to colleagues, and who gets it: those connected who answer the chat's department or
// share one with the sender.
func (cc *commandContext) whomToAsk(inv invocation, question string) (text string, to []*desk.Staff) {
	s := cc.snapshot()
	text = question
	var crew []string
	if chat, d := cc.chat(inv.chat); chat != nil && d != nil {
		crew, text = d.AnsweringDepartments(), fmt.Sprintf("About %s: %s (Your answer becomes a note in that chat.)", heading(chat, d), question)
	}
	if ticket, d := cc.ticket(inv.ticket); ticket != nil && d != nil {
		crew, text = d.AnsweringDepartments(), fmt.Sprintf("About ticket %s: %s", s.ticketLine(ticket), question)
	}
	for _, p := range s.staff {
		if p.Account == cc.me() && crew == nil {
			crew = p.Departments
		}
	}
	for _, p := range s.staff {
		serves := slices.ContainsFunc(p.Departments, func(id string) bool { return slices.Contains(crew, id) })
		if p.Account != cc.me() && s.status[p.Account].Reach != desk.Unavailable && !s.status[p.Account].Busy && serves {
			to = append(to, p)
		}
	}
	return text, to
}
