// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// RedactLine permanently removes a line, or a word wherever it occurs in the chat's lines, file
// names and free-text fields. Exactly one of Line and Word is set. A removed line takes its file
// with it. The same text is removed from the chat's ticket. A word that doesn't occur is NotFound
// (Field "word").
type RedactLine struct {
	Chat uint64
	Line uint64
	Word string

	// Retracted means that an XMPP client retracted the line and already hides it. The event then
	// names that client's session.
	Retracted bool `since:"5"`
}

func (x *RedactLine) apply(s *state) (Reply, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}

	switch {
	case s.env.Actor.Kind == PatronKind:
		return Reply{}, refuse(NotAllowed)
	case (x.Line == 0) == (x.Word == ""):
		return Reply{}, refuseField(Invalid, FieldLine)
	case x.Word != "" && !isPlainText(x.Word, 200):
		return Reply{}, refuseField(Invalid, FieldWord)
	}

	return x.redactIn(s, chat)
}

// redactIn runs a valid and authorized command.
func (x *RedactLine) redactIn(s *state, chat *Chat) (Reply, error) {
	reply := Reply{Chat: chat.Number}
	if x.Line != 0 {
		l := get[Line](s, lineKey(chat.Number, x.Line))
		if l == nil {
			return Reply{}, refuseField(NotFound, FieldLine)
		}
		s.redactTicket(chat, l, "")
		s.redactQuotations(chat, l)
		reply = reply.and(s.redactFAQProposals(chat, l, ""))
		reply = reply.and(s.redact(chat, l, redactedMask))
		s.redactFile(l, "")
		return reply, nil
	}

	s.redactTicket(chat, nil, x.Word)
	s.redactFAQProposals(chat, nil, x.Word)
	found := false
	for _, l := range find[Line](s, Range{Prefix: string(chatKey(chat.Number))}) {
		if text, ok := mask.RedactWord(l.Text, x.Word); ok {
			reply = reply.and(s.redact(chat, l, text))
			s.redactFile(l, text)
			found = true
		}
	}

	var name, comment bool
	chat.Name, name = mask.RedactWord(chat.Name, x.Word)
	chat.Comment, comment = mask.RedactWord(chat.Comment, x.Word)
	if redactNames(chat.OtherNames, x.Word) || name || comment {
		put(s, chat)
		reply = s.emitChat(chat, false, Event{Kind: ContactChanged})
		found = true
	}

	if s.redactFields(chat.Department, chat.Fields, x.Word) {
		put(s, chat)
		reply = s.emitChat(chat, false, Event{Kind: ChatFieldsChanged, Staff: s.staffActor()})
		found = true
	}

	if !found {
		return Reply{}, refuseField(NotFound, FieldWord)
	}
	return reply, nil
}

// Redacted reports whether a word was removed from the patron's name or comment. Lines have a field
// of their own for this.
func (c *Chat) Redacted() bool { return strings.Contains(c.Name+c.Comment, redactedMask) }

// redactFields removes a word from the free-text values in place, and reports whether it occurred.
func (s *state) redactFields(department string, values []Field, word string) (found bool) {
	if !s.has(featureCustomFields) {
		return false
	}

	d := get[Department](s, departmentKey(department))
	for i, v := range values {
		_, chosen := d.Choice(v)
		if text, ok := mask.RedactWord(v.Value, word); ok && !chosen {
			values[i].Value = text
			found = true
		}
	}
	return found
}

// redactFile renames the file of a line, or removes it if the name is empty.
func (s *state) redactFile(l *Line, name string) {
	if l.Kind != FileLine {
		return
	}

	f := fileOf(s.tx, l.Chat, l.Line)
	switch {
	case f == nil, f.Gone():
	case name == "":
		s.removeFile(f)
	default:
		f.Name = name
		put(s, f)
	}
}

// redact replaces the text of a line and emits LineRedacted, to the patron too unless the line is a
// note.
func (s *state) redact(chat *Chat, l *Line, text string) Reply {
	if l.Text == text {
		return Reply{}
	}

	l.Text = text
	l.Redacted = true
	put(s, l)
	e := Event{Kind: LineRedacted, Line: l.Line, Staff: s.env.Actor.ID, Ref: l.Seq}
	if x, ok := s.env.Command.(*RedactLine); ok && x.Retracted {
		e.Session = s.env.Actor.Session
	}
	return s.emitChat(chat, l.Kind != NoteLine, e)
}

// Removed reports whether the whole line was removed.
func (l *Line) Removed() bool { return l.Redacted && l.Text == redactedMask }
