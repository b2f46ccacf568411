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

// original finds the message that has one of these ids, or was corrected by one that has.
func (cc *commandContext) original(ids []string) (o original) {
	chat := cc.in.Place.Chat
	for _, id := range ids {
		if c := find(cc, func(r desk.Reader) (*desk.Correction, error) { return r.Correction(chat, id) }); c != nil {
			ids, o.here = []string{c.ID}, true
			break
		}
	}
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
			return original{id: cutBytes(id, 256), here: true}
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
	_, refused = cc.propose(&desk.ReplaceMessage{Chat: cc.in.Place.Chat, ID: cc.lineID(), Of: o.id}, cc.keyFor("replace", ""))
	return refused
}

// Correct replaces the text of a line that the sender wrote to the patron with the body of in. sent lists the ids that the message
// may have, see Input.ID. Only text can replace text: what reads like a command changes nothing. If the first text wasn't sent, the
// correction is new input in its place, as for Handle. The error is that of Handle.
func (c *Console) Correct(ctx context.Context, in Input, sent ...string) (Answer, error) {
	in.Body = cleaned(in.Body)
	cc := c.context(ctx, in)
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
	if p.kind != isText {
		return cc.finish(cc.unchanged(desk.Invalid, "Nothing was corrected: your new text reads like a command, and would go to the patron.", ""))
	}
	return cc.finish(cc.change(&desk.CorrectLine{Chat: o.line.Chat, Line: o.line.Line, Text: p.text}, "Not corrected"))
}

// Retract takes back a line that the sender wrote to the patron, or drops a text that is held back. The error is that of Handle.
func (c *Console) Retract(ctx context.Context, in Input, sent ...string) (Answer, error) {
	cc := c.context(ctx, in)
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
	if _, refused := cc.propose(x, cc.in.Key); refused != nil {
		return cc.refused(refused, attempt{chat: cc.in.Place.Chat, not: not})
	}
	return Answer{Chat: cc.in.Place.Chat}
}

func (cc *commandContext) unchanged(code desk.Code, why, unsent string) Answer {
	a := cc.tell("%s", why)
	a.Unsent = unsent
	a.Refused = &desk.Error{Code: code, Field: "line"}
	return a
}
