// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strconv"
	"time"
)

// The usual value of TextYearsSetting, and the highest.
const (
	DefaultTextYears = 10
	MaxTextYears     = 100
)

// missLife is how long a search without results is stored after it last happened.
const missLife = 365 * 24 * time.Hour

// textsLife returns how long texts are kept after names and addresses were removed.
func (s *state) textsLife() time.Duration {
	years, err := strconv.Atoi(settingOf(s.tx, TextYearsSetting))
	if err != nil || years <= 0 || years > MaxTextYears {
		years = DefaultTextYears
	}
	return time.Duration(years) * 8766 * time.Hour
}

// forgetKeys removes the idempotency keys of a chat's patron, except those of later chats with the same token.
func (s *state) forgetKeys(chat *Chat) (n int) {
	if s.meta.Level < level3 || chat.Token == importedToken {
		return 0
	}
	for _, k := range find[keyRecord](s, Range{Prefix: string(key("").word(KeyPatron).word(chat.Token))}) {
		if k.Reply.Chat == chat.Number || k.Reply.Chat == 0 {
			remove(s, k)
			n++
		}
	}
	return n
}

// forgetThread removes what connects the mails of an entry with their ticket, which is too old to be continued.
func (s *state) forgetThread(e *TicketEntry) (n int) {
	e.References = nil
	if s.meta.Level < level3 || e.MessageID == "" {
		return 0
	}
	n = removeAll[mailID](s, Range{Prefix: string(key("").word(e.MessageID))})
	e.MessageID = ""
	return n
}

// forgetDrafts removes staff's unfinished answers in a ticket.
func (s *state) forgetDrafts(t *Ticket) {
	if s.meta.Level < level3 {
		return
	}
	removeAll[Draft](s, Range{Index: byChat, Prefix: string(ticketKey(t.Number))})
}

// expireTexts removes the texts of chats and tickets that ended years ago. It keeps what the figures count.
func (s *state) expireTexts() int {
	if s.meta.Level < level3 {
		return 0
	}
	lines, more := removeTexts(s, (*Chat).EndTime, func(l *Line) uint64 { return l.Seq }, func(chat *Chat) Event {
		chat.Lines, chat.Comment = 0, ""
		return Event{Chat: chat.Number, Department: chat.Department}
	})
	if more {
		return s.expireAtOnce()
	}
	entries, more := removeTexts(s, func(t *Ticket) Time { return t.Updated }, func(e *TicketEntry) uint64 { return e.Seq }, func(t *Ticket) Event {
		t.Entries, t.Subject = 0, "–"
		return Event{Ticket: t.Number, Department: t.Department}
	})
	if more {
		return s.expireAtOnce()
	}
	return lines + entries
}

// removeTexts removes the lines of the next chats, or the entries of the next tickets, that ended long enough ago; clear clears the chat or
// ticket itself, and returns which one it is. It returns how many records it changed, and whether there may be more.
func removeTexts[C, L any, PC pointer[C], PL pointer[L]](s *state, end func(PC) Time, seq func(PL) uint64, clear func(PC) Event) (n int, more bool) {
	before := s.now.Add(-s.textsLife())
	found := find[C, PC](s, Range{Index: byTexts, Limit: s.maskAtOnce()})
	for _, c := range found {
		if end(c) > before {
			return n, false
		}
		var seqs []uint64
		for _, l := range find[L, PL](s, Range{Prefix: string(c.key())}) {
			seqs = append(seqs, seq(l))
			remove(s, l)
		}
		gone := clear(c)
		put(s, c)
		s.emitGone(gone, seqs)
		n += len(seqs) + 1
	}
	return n, len(found) == s.maskAtOnce()
}

// emitGone tells the search index which lines to remove, with an event for each run of consecutive seqs.
func (s *state) emitGone(e Event, seqs []uint64) {
	e.Kind = ConversationGone
	for i := 0; i < len(seqs); {
		end := i + 1
		for end < len(seqs) && seqs[end] == seqs[end-1]+1 {
			end++
		}
		e.Ref, e.N = seqs[i], uint64(end-i)
		s.emit(e)
		i = end
	}
}

// sweep is the progress of removing old records from a table: those of chats and tickets that were masked before level 3 introduced
// retention periods for them.
type sweep struct {
	Of    Table
	After string
	Done  bool
}

func (w *sweep) table() Table { return "sweep" }
func (w *sweep) key() key     { return key("").word(string(w.Of)) }

// sweepOld removes the keys and mail threads of chats and tickets that were masked before level 3. It returns how many records it
// read.
func (s *state) sweepOld() int {
	if s.meta.Level < level3 {
		return 0
	}
	return sweepRecords(s, keyTable, func(k *keyRecord) bool {
		if k.Key.Kind != KeyPatron {
			return false
		}
		chat := get[Chat](s, chatKey(k.Reply.Chat))
		return k.Reply.Chat != 0 && (chat == nil || chat.Masked)
	}) + sweepRecords(s, mailIDTable, func(m *mailID) bool {
		t := get[Ticket](s, ticketKey(m.Ticket))
		return t == nil || t.Masked()
	})
}

func sweepRecords[T any, P pointer[T]](s *state, of Table, over func(P) bool) int {
	w := loadOr(s.tx, &sweep{Of: of})
	if w.Done {
		return 0
	}
	found := find[T, P](s, Range{After: w.After, Limit: pieceRecords})
	for _, r := range found {
		w.After = string(r.key())
		if over(r) {
			remove(s, r)
		}
	}
	if len(found) < pieceRecords {
		w.After, w.Done = "", true
	}
	put(s, w)
	return len(found)
}
