// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// original is the message that a correction or a retraction names.
type original struct {
	id   string     // of the first message, if it has been corrected before
	line *desk.Line // what it became; nil: it wasn't sent in this chat
	held bool       // its text is held back
	here bool       // it is known to have been typed in this chat
}

// firstIDs returns the id of the first message if one of these ids is that of a correction at this place, and else the ids themselves.
func (cc *commandContext) firstIDs(ids []string) (_ []string, corrected bool) {
	for _, id := range ids {
		if c := find(cc, func(r desk.Reader) (*desk.Correction, error) { return r.Correction(cc.in.Place.number(), id) }); c != nil {
			return []string{c.ID}, true
		}
	}
	return ids, false
}

// original finds the message that has one of these ids, or was corrected by one that has.
func (cc *commandContext) original(ids []string) (o original) {
	chat := cc.in.Place.Chat
	ids, o.here = cc.firstIDs(ids)
	named := func(id string) bool { return id != "" && slices.Contains(ids, id) }
	for _, l := range find(cc, func(r desk.Reader) ([]*desk.Line, error) { return r.Lines(chat, 0, 0) }) {
		if l.From == desk.FromStaff && named(l.ID) && (l.By == cc.me() || o.line == nil) {
			o.id, o.line = l.ID, l
		}
	}
	if t := cc.held(chat); t != nil && named(t.ID) && (!cc.mayChange(o.line) || o.line.At < t.At) {
		return original{id: t.ID, held: true, here: true}
	}
	for _, id := range ids {
		if o.line == nil && (o.here || cc.in.Wrote != nil && cc.in.Wrote(chat, id)) {
			return original{id: desk.CutBytes(id, 256), here: true}
		}
	}
	return o
}

// mayChange reports whether a line is one that the sender wrote to the patron.
func (cc *commandContext) mayChange(l *desk.Line) bool {
	return l != nil && l.By == cc.me() && l.Kind != desk.NoteLine
}

// replace records that the input takes the place of a message, and drops its text if that is held back.
func (cc *commandContext) replace(o original) (refused *desk.Error) {
	_, refused = cc.propose(&desk.ReplaceMessage{Chat: cc.in.Place.number(), ID: cc.lineID(), Of: o.id}, cc.keyFor("replace", ""))
	return refused
}

// Correct replaces the text of a line that the sender wrote to the patron with the body of in. sent lists the ids that the message
// may have, see Input.ID. Only what would be sent as a new line can replace one. If the first text wasn't sent, the correction is new
// input in its place, as for Handle. In a ticket it changes the sender's draft. The error is that of Handle.
func (c *Console) Correct(ctx context.Context, in Input, sent ...string) (Answer, error) {
	in.Body = cleaned(in.Body)
	cc := c.context(ctx, in)
	if in.Place.Ticket != 0 {
		return cc.finish(cc.correctDraft(sent))
	}
	if why := cc.enterLine(); why != "" {
		return cc.finish(cc.unchanged(desk.Conflict, fmt.Sprintf("Nothing was corrected: %s.", why), in.Body))
	}
	o := cc.original(sent)
	p := cc.disambiguate(cc.grammar.parse(in.Body, false, in.Reply))
	switch {
	case o.line == nil && o.here: // any other may have gone to the last patron on a fixed line
		_ = cc.replace(o) // a desk that is being upgraded refuses it; the new text counts even so
		cc.in.ID = o.id
		return cc.finish(cc.answer(p))
	case !cc.mayChange(o.line):
		return cc.finish(cc.unchanged(desk.NotFound, "Nothing was corrected: only what you have sent to the patron can be.", ""))
	}
	_ = cc.replace(o) // as above
	if why := cc.mayNotReplace(o.line, p); why != "" {
		return cc.finish(cc.notCorrected(o.line, why))
	}
	return cc.finish(cc.change(&desk.CorrectLine{Chat: o.line.Chat, Line: o.line.Line, Text: p.text}, "Not corrected"))
}

// notText says why a correction is no text for the patron, as the end of a sentence, or returns "".
func notText(p parsed) string {
	switch {
	case p.kind == isText:
		return ""
	case p.kind == isEmpty:
		return "your new text is empty."
	case p.why == whyNote:
		return quotedNote
	}
	return "your new text reads like a command, and would go to the patron."
}

// mayNotReplace says why a text doesn't take the place of a line, or returns "": it has to pass what a new line has to.
func (cc *commandContext) mayNotReplace(l *desk.Line, p parsed) string {
	if p.kind != isText || p.text == l.Text { // the same text may be a correction that came twice
		return notText(p)
	}
	if d, _ := cc.doubtAbout(p.text); d != nil {
		return d.reason
	}
	return ""
}

// notCorrected says why a line stays as it is, and how to go on.
func (cc *commandContext) notCorrected(l *desk.Line, why string) Answer {
	a := cc.unchanged(desk.Invalid, "Nothing was corrected: "+why, "")
	if removed(l) {
		return a
	}
	if to := find(cc, func(r desk.Reader) (map[uint64][]string, error) { return r.MailedTo(l.Chat) })[l.Line]; len(to) > 0 {
		a.Text += " " + goneByMail(to)
		return a
	}
	a.Text += fmt.Sprintf(" The patron still sees %s. If you mean the new text, please send it as a separate message.", quoted(l.Text, 60))
	if _, recent := cc.recentLines(l.Chat, 200); lastOf(recent, cc.me()).isOwn(l) {
		return a.next(cc.step("Remove the old one", "redact", l.Chat).with("last"))
	}
	return a.next(cc.ask("Remove a word of the old one", "redact", l.Chat, "WORD"))
}

// Retract takes back a line that the sender wrote to the patron or into a draft, or drops a text that is held back. The error is that of Handle.
func (c *Console) Retract(ctx context.Context, in Input, sent ...string) (Answer, error) {
	cc := c.context(ctx, in)
	if in.Place.Ticket != 0 {
		return cc.finish(cc.retractDraft(sent))
	}
	if why := cc.enterLine(); why != "" {
		return cc.finish(cc.unchanged(desk.Conflict, "Nothing was taken back: "+why+".", ""))
	}
	switch o := cc.original(sent); {
	case cc.mayChange(o.line):
		return cc.finish(cc.change(&desk.RedactLine{Chat: o.line.Chat, Line: o.line.Line, Retracted: true}, "Not taken back"))
	case o.held && cc.replace(o) == nil:
		return cc.finish(Answer{Chat: cc.in.Place.Chat})
	}
	return cc.finish(cc.unchanged(desk.NotFound, "Nothing was taken back: only what you have sent to the patron can be.", ""))
}

// change proposes a command that changes a line. not says what didn't happen if the desk refuses.
func (cc *commandContext) change(x desk.Command, not string) Answer {
	chat := cc.in.Place.Chat
	return cc.mindingMail(chat, func() Answer {
		cc.must(x, cc.in.Key, attempt{chat: chat, not: not})
		return Answer{Chat: chat}
	})
}

func (cc *commandContext) unchanged(code desk.Code, why, unsent string) Answer {
	a := cc.tell("%s", why)
	a.Unsent = unsent
	a.Refused = &desk.Error{Code: code, Field: "line"}
	return a
}
