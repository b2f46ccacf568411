// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// maxHeld is the largest text that the desk holds back, in bytes.
const maxHeld = 32 << 10

// A doubt is a reason not to show a text to the patron as it is.
type doubt struct {
	why    string // as desk.HoldText.Why; "" if the text isn't worth holding
	reason string // the end of a sentence
	anyway string // the label of the step that sends it all the same; "" if it can't be sent
}

// doubtAbout checks a text that the patron of this chat is about to see, as a new line or in place of one. It returns nil if nothing speaks
// against that. posted reports that the text came late, and is in the chat already.
func (cc *commandContext) doubtAbout(text string) (d *doubt, posted bool) {
	if size := overlong(text); size != "" {
		return &doubt{why: whyLong, reason: size + ". Please split it."}, false
	}
	if cc.twoFiles(text) {
		return &doubt{reason: "please send one file at a time."}, false
	}
	if cc.in.Delayed != 0 {
		switch why, posted := cc.tooLate(cc.in.Place.Chat, text); {
		case posted:
			return nil, true
		case why != "":
			return &doubt{whyLate, why + ".", "Send it anyway"}, false
		}
	}
	if question := cc.askOtherPatron(text); question != "" {
		return &doubt{whyName, question, "Send it here anyway"}, false
	}
	if lacks := cc.unfilled(cc.in.Place.Chat, text); len(lacks) > 0 {
		return &doubt{whyGap, fmt.Sprintf("please fill in %s first.", strings.Join(lacks, ", ")), "Send it as it is"}, false
	}
	return nil, false
}

// say posts a line to the patron. If it can't be sent it is held, so that nothing typed is lost.
func (cc *commandContext) say(text string) Answer {
	chat := cc.in.Place.Chat
	switch d, posted := cc.doubtAbout(text); {
	case posted:
		return Answer{Posted: true, Chat: chat}
	case d == nil:
		return cc.post(text)
	case d.why == "":
		return cc.tell("Not sent: %s", d.reason)
	case d.anyway == "":
		return cc.hold(text, d.why, "Not sent: "+d.reason).next(cc.uploadSteps(chat)...)
	default:
		return cc.notSent(cc.hold(text, d.why, "Not sent: "+d.reason), text, d.anyway)
	}
}

// post proposes a line. If the desk refuses it, it is held, without a key: the stanza's is used up.
func (cc *commandContext) post(text string) Answer {
	chat := cc.in.Place.Chat
	reply, refused := cc.propose(cc.line(chat, text), cc.in.Key)
	switch {
	case refused == nil:
		return Answer{Posted: true, Chat: reply.Chat, Reply: reply}
	case usedKey(refused):
		return cc.refused(refused, attempt{})
	}
	_, unheld := cc.propose(cc.holding(text, whyRefused), desk.Key{})
	a := cc.refused(refused, attempt{chat: chat, text: cc.shown(text)})
	a.Held = unheld == nil
	return a
}

func (cc *commandContext) holding(text, why string) *desk.HoldText {
	return &desk.HoldText{Chat: cc.in.Place.Chat, ID: cc.lineID(), Text: text, Why: why}
}

// lineID returns the stanza's own id, for the line that it becomes.
func (cc *commandContext) lineID() string { return desk.CutBytes(cc.in.ID, 256) }

// notSent adds to the answer about a held text what that text is, and how to send it as it is.
func (cc *commandContext) notSent(a Answer, text, label string) Answer {
	if a.Posted || a.Refused != nil {
		return a
	}
	a.Unsent = cc.shown(text)
	if !a.Held {
		return a
	}
	return a.next(Step{Label: label, Command: "!send"})
}

// hold holds a text back and says why.
func (cc *commandContext) hold(text, why, sentence string) Answer {
	a := Answer{Chat: cc.in.Place.Chat, Text: sentence}
	if len(text) > maxHeld {
		a.Text += " It is too long to keep here, so please keep a copy."
		return a
	}
	reply, refused := cc.propose(cc.holding(text, why), cc.in.Key)
	switch {
	case refused != nil && usedKey(refused):
		// It came before and was decided otherwise then. If it was posted, the same key gives that answer again; it
		// can't post anything now, as the key is taken.
		return cc.post(text)
	case refused != nil:
		return cc.refused(refused, attempt{chat: a.Chat, text: cc.shown(text)})
	}
	a.Held, a.Reply = true, reply
	return a
}

// tooLate says why a text that came late is no longer safe to apply to a chat, or returns "" if it is safe. posted reports that
// the line is in the chat already.
func (cc *commandContext) tooLate(number uint64, text string) (why string, posted bool) {
	kind, same := desk.TextLine, text
	if a := cc.attached(text); a != nil {
		kind, same = desk.FileLine, a.name
	}
	chat, recent := cc.recentLines(number, 200)
	if chat == nil || cc.err != nil {
		return "", false
	}
	var last *desk.Line
	for _, l := range recent {
		if l.Seq == chat.PatronSeq {
			last = l
		}
		posted = posted || cc.in.ID != "" && l.ID == cc.in.ID && l.By == cc.me() && l.Text == same && l.Kind == kind
	}
	switch {
	case cc.now.Sub(cc.in.Delayed) > liveFor:
		why = "you wrote it " + wording.Ago(cc.now, cc.in.Delayed) + ", and it arrived only now"
	case chat.ClaimedAt > cc.in.Delayed:
		why = "the chat changed hands after you wrote it"
	case last != nil && last.At > cc.in.Delayed:
		why = fmt.Sprintf("%s wrote after you did: «%s»", patron(chat), wording.Cut(wording.OneLine(last.Text), 200))
	}
	return why, posted
}

// overlong says how long a text is that is too long for one line, or returns "".
func overlong(text string) string {
	n := utf8.RuneCountInString(text)
	if n <= desk.MaxText {
		return ""
	}
	return fmt.Sprintf("it has %s characters, and only %s fit", wording.Number(n), wording.Number(desk.MaxText))
}

// uploadSteps offers to send as a file what is too long for a line.
func (cc *commandContext) uploadSteps(chat uint64) []Step {
	if cc.opts.Files == nil {
		return nil
	}
	return []Step{cc.step("Send it as a file", "upload", chat)}
}

func heldFields(s *formView) []Field {
	if s.held == nil {
		return nil
	}
	return []Field{{Var: varText, Label: "The text that was held back", Type: Fixed, Values: []string{s.held.Text}}}
}

// sendHeld sends the held text as the line that it would have been.
func sendHeld(cc *commandContext, inv invocation) Answer {
	held, text := cc.held(inv.chat), ""
	if held != nil {
		text = cc.shown(held.Text)
	}
	if size := overlong(text); size != "" {
		return cc.tell("Not sent: %s. Please split it.", size).next(cc.uploadSteps(inv.chat)...)
	}
	x, sent := cc.sending(inv.chat, held)
	if sent {
		return cc.tell("That has been sent already.")
	}
	answer, ok := cc.try(inv, x, "")
	switch {
	case ok:
		answer.Text = "Sent."
	case answer.Refused != nil && answer.Refused.Code != desk.NotFound && text != "":
		return cc.refused(answer.Refused, attempt{chat: inv.chat, command: inv.row.name, text: text})
	}
	return answer
}

// sending returns the command that sends the held text. The desk drops a held text that it sends itself, but not one with an
// attachment; sent reports that such a one is in the chat already.
func (cc *commandContext) sending(chat uint64, held *desk.HeldText) (x desk.Command, sent bool) {
	x = &desk.SendHeld{Chat: chat}
	if held == nil {
		return x, false
	}
	a := cc.attached(held.Text)
	if a == nil {
		return x, false
	}
	cc.view(func(r desk.Reader) error {
		if cc.now.Sub(held.At) > r.Clock(desk.ClockHeld) {
			return nil // the desk refuses it
		}
		post := cc.line(chat, held.Text).(*desk.PostFile)
		post.ID = held.ID
		x = post
		lines, err := r.Lines(chat, 0, 0)
		for _, l := range lines {
			sent = sent || l.Kind == desk.FileLine && l.By == cc.me() && l.ID == held.ID && l.Text == a.name && l.At >= held.At
		}
		return desk.IgnoreHidden(err)
	})
	return x, sent
}
