// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// RedactChatMessage permanently removes a message, or a word wherever it occurs in the chat's
// messages, file names and free-text fields. Exactly one of MessageNumber and Word is set. A removed
// message takes its file with it, and so does a word that is the file's whole name. The same text is
// removed from the chat's ticket. A word that doesn't occur is NotFound (Field "word").
type RedactChatMessage struct {
	Chat          uint64
	MessageNumber uint64
	Word          string

	// Retracted means that an XMPP client retracted the message and already hides it. The event then
	// names that client's session.
	Retracted bool `since:"5"`

	WholeWords bool `since:"9"` // keep Word where it is a part of a longer word
}

func (x *RedactChatMessage) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}

	switch {
	case s.env.Actor.Kind == PatronKind:
		return Result{}, refuse(NotAllowed)
	case (x.MessageNumber == 0) == (x.Word == ""):
		return Result{}, refuseField(Invalid, FieldChatMessage)
	case x.Word != "" && !isPlainText(x.Word, 200):
		return Result{}, refuseField(Invalid, FieldWord)
	}

	s.markImportRedacted(chat.Number)
	s.auditRedaction(AuditChat, chat.Number)

	body := loadOr(s.tx, &ChatMessage{Chat: chat.Number, Number: x.MessageNumber}).Body()
	result, err := x.redactIn(s, chat)
	if t := ticketOf(s.tx, chat.Number); err == nil && t != nil && x.MessageNumber != 0 {
		s.flagRepeats(t.Number, body)
	}
	return result, err
}

// redactIn runs a valid and authorized command.
func (x *RedactChatMessage) redactIn(s *state, chat *Chat) (Result, error) {
	result := Result{Chat: chat.Number}
	if x.MessageNumber != 0 {
		m := get[ChatMessage](s, chatMessageKey(chat.Number, x.MessageNumber))
		if m == nil {
			return Result{}, refuseField(NotFound, FieldChatMessage)
		}
		s.redactTicket(chat, m, mask.Phrase{})
		s.redactQuotations(chat, m)
		result = result.and(s.redactFAQProposals(chat, m, mask.Phrase{}))
		result = result.and(s.redact(chat, m, redactedMask))
		s.redactFile(m, "")
		return result, nil
	}

	word := mask.Phrase{Text: x.Word, WholeWords: x.WholeWords}
	s.redactTicket(chat, nil, word)
	s.redactFAQProposals(chat, nil, word)

	found := s.redactRemarks(chat, word)
	if found {
		result.Seq = s.emit(Event{Kind: ContentRemoved}).Seq
	}

	for _, m := range find[ChatMessage](s, Range{Prefix: string(chatKey(chat.Number))}) {
		if text, ok := s.redactText(m, m.Text, word); ok {
			result = result.and(s.redact(chat, m, text))
			s.redactFile(m, text)
			found = true
		}
	}

	var name, comment bool
	chat.Name, name = s.redactText(chat, chat.Name, word)
	chat.Comment, comment = s.redactText(chat, chat.Comment, word)
	if s.redactNames(chat, chat.OtherNames, word) || name || comment {
		put(s, chat)
		result = s.emitChat(chat, false, Event{Kind: ContactChanged})
		found = true
	}

	if s.redactFields(chat, chat.Department, chat.Fields, word) {
		put(s, chat)
		result = s.emitChat(chat, false, Event{Kind: ChatFieldsChanged, Staff: s.staffActor()})
		found = true
	}

	if !found {
		return Result{}, refuseField(NotFound, FieldWord)
	}
	return result, nil
}

// Redacted reports whether a word was removed from the patron's name or comment. Messages have a field
// of their own for this.
func (c *Chat) Redacted() bool { return strings.Contains(c.Name+c.Comment, redactedMask) }

// redactFields removes a word from the free-text values in place, and reports whether it occurred.
func (s *state) redactFields(in record, department string, values []FieldValue, word mask.Phrase) (found bool) {
	d := get[Department](s, departmentKey(department))
	for i, v := range values {
		if _, chosen := d.Choice(v); chosen {
			continue
		}
		if text, ok := s.redactText(in, v.Value, word); ok {
			values[i].Value = text
			found = true
		}
	}
	return found
}

// redactFile renames the file of a message, or removes it if nothing is left of the name.
func (s *state) redactFile(m *ChatMessage, name string) {
	if m.Kind != FileMessage {
		return
	}

	f := fileOf(s.tx, m.Chat, m.Number)
	switch {
	case f == nil, f.Gone():
	case name == "":
		s.removeFile(f)
	case name == redactedMask:
		if t := ticketOf(s.tx, m.Chat); t != nil {
			s.removeCopiedFiles(t.Number, FileSource{Hash: f.Hash})
		}
		s.removeFile(f)
	default:
		f.Name = name
		put(s, f)
	}
}

// redact replaces the text of a message and emits ChatMessageRedacted, to the patron too unless the
// message is a note.
func (s *state) redact(chat *Chat, m *ChatMessage, text string) Result {
	if m.Text == text {
		return Result{}
	}

	m.Text = text
	m.Redacted = true
	s.markImportRedacted(chat.Number)
	put(s, m)
	e := Event{Kind: ChatMessageRedacted, MessageNumber: m.Number, Staff: s.env.Actor.ID, Ref: m.Seq}
	if x, ok := s.env.Command.(*RedactChatMessage); ok && x.Retracted {
		e.Session = s.env.Actor.Session
	}
	return s.emitChat(chat, m.Kind != NoteMessage, e)
}

// Removed reports whether the whole message was removed.
func (m *ChatMessage) Removed() bool { return m.Redacted && m.Text == redactedMask }

// IsRemovableMessage reports whether a message is a text or a file that has not been removed.
func (r Reader) IsRemovableMessage(m *ChatMessage) bool {
	hasText := !m.Removed() && m.Text != erasedMask
	return m.From != FromSystem && (hasText || r.chatMessageFile(m) != nil)
}
