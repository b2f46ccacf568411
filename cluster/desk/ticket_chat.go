// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"

	"refdesk/cluster/desk/internal/mask"
)

// entryMessages lists the chat messages that a ticket entry shows in place of its own text: either
// replies emailed to a patron who had left, or the patron's unanswered messages when the chat ended.
type entryMessages struct {
	Chat     uint64
	Ticket   uint64
	Entry    uint64
	Messages []uint64 // ascending
}

func entryMessagesKey(chat, ticket, entry uint64) key {
	return key("").num(chat).num(ticket).num(entry)
}
func (m *entryMessages) table() Table { return "mailed-lines" }
func (m *entryMessages) key() key     { return entryMessagesKey(m.Chat, m.Ticket, m.Entry) }

// messagesInTicket are all entryMessages of a chat.
type messagesInTicket []*entryMessages

func entryMessagesOf(src ReadTx, chat uint64) messagesInTicket {
	return scan[entryMessages](src, Range{Prefix: string(chatKey(chat))})
}

func (all messagesInTicket) has(l *ChatMessage) bool {
	return slices.ContainsFunc(all, func(m *entryMessages) bool { return slices.Contains(m.Messages, l.Number) })
}

// messagesOfEntry returns the chat messages that a ticket entry refers to: the opening question or its
// entryMessages. It returns nil for an entry with its own text.
func messagesOfEntry(src ReadTx, e *TicketEntry) []*ChatMessage {
	if e.Kind != EntryPublic || e.Ref == 0 || e.Text != "" {
		return nil
	}

	numbers := []uint64{1}
	if !e.IsQuestionOf(e.Ref) {
		m := load[entryMessages](src, entryMessagesKey(e.Ref, e.Ticket, e.N))
		if m == nil {
			return nil
		}
		numbers = m.Messages
	}

	var out []*ChatMessage
	for _, n := range numbers {
		if m := load[ChatMessage](src, chatMessageKey(e.Ref, n)); m != nil {
			out = append(out, m)
		}
	}
	return out
}

// IsQuestionOf reports whether an entry is a chat's opening question. Views that show the
// transcript omit that entry.
func (e *TicketEntry) IsQuestionOf(chat uint64) bool {
	return chat != 0 && e.Ref == chat && e.N == 1 && e.Kind == EntryPublic && e.From == FromPatron
}

// withText fills in the Text of entries that refer to chat messages.
func withText(src ReadTx, entries []*TicketEntry) []*TicketEntry {
	for _, e := range entries {
		if messages := messagesOfEntry(src, e); len(messages) > 0 {
			e.Text = textOf(messages)
		}
	}
	return entries
}

// TicketChatMessage is a chat message as the chat's ticket shows it.
type TicketChatMessage struct {
	Message *ChatMessage
	File    *File // for a FileMessage; nil if the file was deleted
}

// TicketChatMessages returns the newest limit messages (0 = all) of the chat that a ticket came from,
// including notes. It omits unsent replies and messages that later entries show. Access to the ticket
// is sufficient. If the chat is not stored as long as the ticket, there are no messages, and the first
// entry has the question.
func (r Reader) TicketChatMessages(ticket uint64, limit int) ([]TicketChatMessage, error) {
	t, err := r.UnmergedTicket(ticket)
	if err != nil || t.Chat == 0 || t.Masked() {
		return nil, err
	}

	chat := load[Chat](r.src, chatKey(t.Chat))
	if chat == nil || chat.NoStore || chat.Masked {
		return nil, nil
	}

	mailed := entryMessagesOf(r.src, chat.Number)
	newest := scan[ChatMessage](r.src, Range{Prefix: string(chatKey(chat.Number)), Limit: limit, Desc: true})

	var out []TicketChatMessage
	for _, m := range slices.Backward(newest) {
		undone := m.From == FromStaff && m.Text == redactedMask
		if !undone && !mailed.has(m) {
			out = append(out, TicketChatMessage{m, r.chatMessageFile(m)})
		}
	}
	return out, nil
}

// MailedMessages returns the chat messages that a ticket entry refers to. There are none for the opening
// question or an entry with its own text.
func (r Reader) MailedMessages(ticket, entry uint64) ([]TicketChatMessage, error) {
	if _, err := r.UnmergedTicket(ticket); err != nil {
		return nil, err
	}

	e, err := readOne[TicketEntry](r, entryKey(ticket, entry), FieldEntry)
	if err != nil || e.IsQuestionOf(e.Ref) {
		return nil, err
	}

	messages := messagesOfEntry(r.src, e)
	out := make([]TicketChatMessage, len(messages))
	for i, m := range messages {
		out[i] = TicketChatMessage{m, r.chatMessageFile(m)}
	}
	return out, nil
}

// chatMessageFile returns the file of a chat message, or nil if there is none.
func (r Reader) chatMessageFile(m *ChatMessage) *File {
	if m.Kind != FileMessage {
		return nil
	}
	f := fileOf(r.src, m.Chat, m.Number)
	if f == nil || f.Gone() {
		return nil
	}
	return f
}

// keepsChat reports whether a chat is kept beyond its retention period, because it is urgent or its
// ticket is still retained.
func (s *state) keepsChat(chat *Chat, d *Department) bool {
	if s.urgent(chat.Number) != nil {
		return true
	}
	t := ticketOf(s.tx, chat.Number)
	return t != nil && s.withinRetention(t, d)
}

// redactTicket applies a chat's redaction (a word, or a whole message) to its ticket. It covers the
// subject, which defaults to the question's first words, the copy of the question in tickets from
// earlier levels, and stored copies of sent emails.
func (s *state) redactTicket(chat *Chat, message *ChatMessage, word mask.Phrase) {
	inSubject := word
	inSubject.Shortened = true
	redact := func(in record, text string, word mask.Phrase) (string, bool) {
		switch {
		case message == nil:
			return s.redactText(in, text, word)
		case message.Number == 1 && text != "" && (text == message.Text || text == firstWords(message.Text)):
			return redactedMask, true
		case message.Number == 1 && message.hasExcerpt(text):
			return redactedMask, true
		}
		return text, false
	}

	if p := get[PendingTicket](s, chat.key()); p != nil {
		p.Subject, _ = redact(p, p.Subject, inSubject)
		put(s, p)
	}

	own := ticketOf(s.tx, chat.Number)
	if own == nil {
		return
	}

	s.redactForwards(own, message, word)
	s.redactQuotes(own, message, word)

	mailed := entryMessagesOf(s.tx, chat.Number)
	tickets := []uint64{own.Number}
	for _, m := range mailed {
		if message == nil || slices.Contains(m.Messages, message.Number) {
			s.removeFinishedMail(m)
		}
		tickets = append(tickets, m.Ticket)
	}

	slices.Sort(tickets)
	for _, n := range slices.Compact(tickets) {
		t := get[Ticket](s, ticketKey(n))
		if t == nil || s.redactionSkips(n) {
			continue
		}
		if subject, ok := redact(t, t.Subject, inSubject); ok {
			t.Subject = subject
			put(s, t)
		}
		if message == nil && s.redactFields(t, t.Department, t.Fields, word) {
			s.redactCarriedFields(t, word)
			put(s, t)
		}

		for _, e := range find[TicketEntry](s, Range{Prefix: string(ticketKey(n))}) {
			if e.Ref != chat.Number || e.Kind != EntryPublic {
				continue
			}
			if text, ok := redact(e, e.Text, word); ok {
				e.Text = text
				put(s, e)
			}
		}

		s.redactMail(t)
		s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueRedacted})
	}
}

// removeFinishedMail removes the email that carried these messages, unless it is still being delivered.
func (s *state) removeFinishedMail(m *entryMessages) {
	e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
	if e == nil {
		return
	}
	if out := s.mailOut(e.MailID); out != nil && out.isFinal() {
		s.removeMail(out)
		s.keepEnvelope(out, out.To)
	}
}
