// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"

	"refdesk/cluster/desk/internal/mask"
)

// entryLines lists the chat lines that a ticket entry shows in place of its own text: either
// replies emailed to a patron who had left, or the patron's unanswered lines when the chat ended.
type entryLines struct {
	Chat   uint64
	Ticket uint64
	Entry  uint64
	Lines  []uint64 // ascending
}

func entryLinesKey(chat, ticket, entry uint64) key { return key("").num(chat).num(ticket).num(entry) }
func (m *entryLines) table() Table                 { return "mailed-lines" }
func (m *entryLines) key() key                     { return entryLinesKey(m.Chat, m.Ticket, m.Entry) }

// linesInTicket are all entryLines of a chat.
type linesInTicket []*entryLines

func entryLinesOf(src ReadTx, chat uint64) linesInTicket {
	return scan[entryLines](src, Range{Prefix: string(chatKey(chat))})
}

func (all linesInTicket) has(l *Line) bool {
	return slices.ContainsFunc(all, func(m *entryLines) bool { return slices.Contains(m.Lines, l.Line) })
}

// linesOfEntry returns the chat lines that a ticket entry refers to: the opening question or its
// entryLines. It returns nil for an entry with its own text.
func linesOfEntry(src ReadTx, e *TicketEntry) []*Line {
	if e.Kind != EntryPublic || e.Ref == 0 || e.Text != "" {
		return nil
	}

	numbers := []uint64{1}
	if !e.IsQuestionOf(e.Ref) {
		m := load[entryLines](src, entryLinesKey(e.Ref, e.Ticket, e.N))
		if m == nil {
			return nil
		}
		numbers = m.Lines
	}

	var out []*Line
	for _, n := range numbers {
		if l := load[Line](src, lineKey(e.Ref, n)); l != nil {
			out = append(out, l)
		}
	}
	return out
}

// IsQuestionOf reports whether an entry is a chat's opening question. Views that show the
// transcript omit that entry.
func (e *TicketEntry) IsQuestionOf(chat uint64) bool {
	return chat != 0 && e.Ref == chat && e.N == 1 && e.Kind == EntryPublic && e.From == FromPatron
}

// withText fills in the Text of entries that refer to chat lines.
func withText(src ReadTx, entries []*TicketEntry) []*TicketEntry {
	for _, e := range entries {
		if lines := linesOfEntry(src, e); len(lines) > 0 {
			e.Text = textOf(lines)
		}
	}
	return entries
}

// ChatLine is a line of a chat as the chat's ticket shows it.
type ChatLine struct {
	Line *Line
	File *File // for a FileLine; nil if the file was deleted
}

// TicketChatLines returns the newest limit lines (0 = all) of the chat that a ticket came from,
// including notes. It omits unsent replies and lines that later entries show. Access to the ticket
// is sufficient. If the chat is not stored as long as the ticket, there are no lines, and the first
// entry has the question.
func (r Reader) TicketChatLines(ticket uint64, limit int) ([]ChatLine, error) {
	t, err := r.TicketItself(ticket)
	if err != nil || t.Chat == 0 || t.Masked() {
		return nil, err
	}

	chat := load[Chat](r.src, chatKey(t.Chat))
	if chat == nil || chat.NoStore || chat.Masked {
		return nil, nil
	}

	mailed := entryLinesOf(r.src, chat.Number)
	newest := scan[Line](r.src, Range{Prefix: string(chatKey(chat.Number)), Limit: limit, Desc: true})

	var out []ChatLine
	for _, l := range slices.Backward(newest) {
		undone := l.From == FromStaff && l.Text == redactedMask
		if !undone && !mailed.has(l) {
			out = append(out, ChatLine{l, r.lineFile(l)})
		}
	}
	return out, nil
}

// MailedLines returns the chat lines that a ticket entry refers to. There are none for the opening
// question or an entry with its own text.
func (r Reader) MailedLines(ticket, entry uint64) ([]ChatLine, error) {
	if _, err := r.TicketItself(ticket); err != nil {
		return nil, err
	}

	e, err := readOne[TicketEntry](r, entryKey(ticket, entry), FieldEntry)
	if err != nil || e.IsQuestionOf(e.Ref) {
		return nil, err
	}

	lines := linesOfEntry(r.src, e)
	out := make([]ChatLine, len(lines))
	for i, l := range lines {
		out[i] = ChatLine{l, r.lineFile(l)}
	}
	return out, nil
}

// lineFile returns the file of a line, or nil if there is none.
func (r Reader) lineFile(l *Line) *File {
	if l.Kind != FileLine {
		return nil
	}
	f := fileOf(r.src, l.Chat, l.Line)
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

// redactTicket applies a chat's redaction (a word, or a whole line) to its ticket. It covers the
// subject, which defaults to the question's first words, the copy of the question in tickets from
// earlier levels, and stored copies of sent emails.
func (s *state) redactTicket(chat *Chat, line *Line, word mask.Phrase) {
	inSubject := word
	inSubject.Shortened = true
	redact := func(in record, text string, word mask.Phrase) (string, bool) {
		switch {
		case line == nil:
			return s.redactText(in, text, word)
		case line.Line == 1 && text != "" && (text == line.Text || text == firstWords(line.Text)):
			return redactedMask, true
		case line.Line == 1 && line.hasExcerpt(text):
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

	s.redactForwards(own, line, word)
	s.redactQuotes(own, line, word)

	mailed := entryLinesOf(s.tx, chat.Number)
	tickets := []uint64{own.Number}
	for _, m := range mailed {
		if line == nil || slices.Contains(m.Lines, line.Line) {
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
		if line == nil && s.redactFields(t, t.Department, t.Fields, word) {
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

// removeFinishedMail removes the email that carried these lines, unless it is still being delivered.
func (s *state) removeFinishedMail(m *entryLines) {
	e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
	if e == nil {
		return
	}
	if out := s.mailOut(e.MailID); out != nil && out.isFinal() {
		s.removeMail(out)
		s.keepEnvelope(out, out.To)
	}
}
