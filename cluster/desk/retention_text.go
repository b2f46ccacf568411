// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strconv"
	"time"
)

// The default and maximum values of TextYearsSetting.
const (
	DefaultTextYears = 10
	maxTextYears     = 100
)

// faqMissTTL is how long a search without results is stored after it last happened.
const faqMissTTL = 365 * 24 * time.Hour

// textRetention returns how long after its end a masked conversation keeps its text.
func (s *state) textRetention() time.Duration { return TextRetention(textYears(s.tx)) }

// TextRetention returns the period that a value of TextYearsSetting stands for.
func TextRetention(years int) time.Duration { return time.Duration(years) * 8766 * time.Hour }

func textYears(src ReadTx) int {
	years, err := strconv.Atoi(settingOf(src, TextYearsSetting))
	if err != nil || years <= 0 || years > maxTextYears {
		return DefaultTextYears
	}
	return years
}

// TextRetentionYears returns the effective value of TextYearsSetting. It is public information.
func (r Reader) TextRetentionYears() int { return textYears(r.src) }

// forgetKeys removes the idempotency keys of a chat's patron, except those of later chats with the
// same token.
func (s *state) forgetKeys(chat *Chat) (n int) {
	if chat.Token == importedToken {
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

// forgetThread removes the email threading data of an entry whose ticket is too old to be
// continued.
func (s *state) forgetThread(e *TicketEntry) (n int) {
	e.References = nil
	if e.MessageID == "" {
		return 0
	}

	for _, m := range find[mailID](s, Range{Prefix: string(key("").word(e.MessageID))}) {
		// Another library may have received the same email, and still be answering it.
		if m.Ticket == e.Ticket {
			remove(s, m)
			n++
		}
	}

	e.MessageID = ""
	return n
}

// forgetMailIDs removes the threading records of a ticket, which hold their senders' addresses. No entry
// has the Message-ID of a repeated question or of an email to a staff reply address.
func (s *state) forgetMailIDs(t *Ticket) {
	removeAll[mailID](s, Range{Index: byChat, Prefix: string(t.key())})
}

// forgetDrafts removes all drafts in a ticket, and what was kept to undo its replies.
func (s *state) forgetDrafts(t *Ticket) {
	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(t.key())}) {
		s.removeDraft(d)
	}
	removeAll[sendUndo](s, Range{Prefix: string(t.key())})
}

// expireTexts removes the text of chats and tickets that ended years ago. It keeps the fields
// needed for statistics.
func (s *state) expireTexts() int {
	messages, more := removeTexts(s, (*Chat).EndTime, func(m *ChatMessage) uint64 { return m.Seq }, func(chat *Chat) Event {
		chat.MessageCount = 0
		chat.Comment = ""
		return Event{Chat: chat.Number, Department: chat.Department}
	})
	if more {
		return batchRecords
	}

	updatedAt := func(t *Ticket) Time { return t.Updated }
	entries, more := removeTexts(s, updatedAt, entrySeq, clearTicketText)
	if more {
		return batchRecords
	}

	return messages + entries
}

// removeTexts removes the messages or entries of the next batch of chats or tickets whose text has
// expired. clear resets the chat or ticket itself, and returns an event that identifies it.
// removeTexts returns the number of records changed, and whether there may be more.
func removeTexts[C, L any, PC recordPointer[C], PL recordPointer[L]](
	s *state, end func(PC) Time, seq func(PL) uint64, clear func(PC) Event,
) (n int, more bool) {
	before := s.now.Add(-s.textRetention())
	found := find[C, PC](s, Range{Index: byTexts, Limit: batchChats})
	for _, c := range found {
		if end(c) > before {
			return n, false
		}

		n += removeText(s, c, seq, clear)
	}

	return n, len(found) == batchChats
}

// removeText is removeTexts for one chat or ticket.
func removeText[C, L any, PC recordPointer[C], PL recordPointer[L]](s *state, c PC, seq func(PL) uint64, clear func(PC) Event) int {
	var seqs []uint64
	for _, l := range find[L, PL](s, Range{Prefix: string(c.key())}) {
		seqs = append(seqs, seq(l))
		remove(s, l)
	}

	gone := clear(c)
	put(s, c)
	s.emitGone(gone, seqs)
	return len(seqs) + 1
}

func entrySeq(e *TicketEntry) uint64 { return e.Seq }

// expiredSubject is the subject of a ticket whose text was removed.
const expiredSubject = "–"

func clearTicketText(t *Ticket) Event {
	t.Entries = 0
	t.Subject = expiredSubject
	return Event{Ticket: t.Number, Department: t.Department}
}

// emitGone tells the search index which messages to remove, with an event for each run of consecutive
// seqs.
func (s *state) emitGone(e Event, seqs []uint64) {
	e.Kind = ConversationGone
	for i := 0; i < len(seqs); {
		end := i + 1
		for end < len(seqs) && seqs[end] == seqs[end-1]+1 {
			end++
		}

		e.Ref = seqs[i]
		e.N = uint64(end - i)
		s.emit(e)
		i = end
	}
}

// sweep is the cursor of a one-time cleanup of a table. The cleanup removes records left behind by
// chats and tickets that were masked before level 3.
type sweep struct {
	Of    Table
	After string
	Done  bool
}

func (w *sweep) table() Table { return "sweep" }
func (w *sweep) key() key     { return key("").word(string(w.Of)) }

func sweepRecords[T any, P recordPointer[T]](s *state, of Table, expired func(P) bool) int {
	w := loadOr(s.tx, &sweep{Of: of})
	if w.Done {
		return 0
	}

	found := find[T, P](s, Range{After: w.After, Limit: batchRecords})
	for _, r := range found {
		w.After = string(r.key())
		if expired(r) {
			remove(s, r)
		}
	}

	if len(found) < batchRecords {
		w.After = ""
		w.Done = true
	}

	put(s, w)
	return len(found)
}

// deleteLoneSubject deletes the subject of a masked ticket that has no entries. Such a ticket is not
// in the index that expireTexts reads, so its subject would otherwise stay for ever.
func (s *state) deleteLoneSubject(t *Ticket) {
	alone := t.Entries == 0 && t.Subject != expiredSubject
	if alone && t.Masked() && !t.Erased() {
		gone := clearTicketText(t)
		gone.Kind = ConversationGone
		put(s, t)
		s.emit(gone)
	}
}
