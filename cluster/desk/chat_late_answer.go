// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// A late answer is one that staff write after a chat's patron has left, and that is emailed: a message
// of the chat, or a reply in its ticket. The patron can reply to the email, so the chat need not join
// the missed list if its owner never wraps it up.

// hasLateAnswer reports whether one of a chat's unread messages is an answer written after the patron left.
func (s *state) hasLateAnswer(chat *Chat, unread []*ChatMessage) bool {
	return s.has(featureLateAnswers) && slices.ContainsFunc(unread, func(m *ChatMessage) bool {
		afterLeaving := m.At > chat.Detached || (chat.Left() && m.Seq > chat.LeftSeq)
		return m.answers() && afterLeaving && m.Seq > chat.Received
	})
}

// markLateAnswer sets LateAnswer on a reply that staff have written in a chat's ticket. The caller stores
// the entry.
func (s *state) markLateAnswer(t *Ticket, e *TicketEntry) {
	if !s.has(featureLateAnswers) || t.Chat == 0 || !s.isNewReply(e) || !containsAddress(e.answerRecipients(), t.Email) {
		return
	}
	chat := get[Chat](s, chatKey(t.Chat))
	e.LateAnswer = chat != nil && len(chat.Attached) == 0
}

// isNewReply reports whether e is a reply that a staff member has just written in a ticket.
func (s *state) isNewReply(e *TicketEntry) bool { return e.At == s.now && e.isOwnReply() }

// isOwnReply reports whether a staff member wrote e as a reply in a ticket. Copies and emailed chat
// messages do not count.
func (e *TicketEntry) isOwnReply() bool {
	return e.By != "" && e.Ref == 0 && e.CopyOf == (EntryRef{}) && len(e.answerRecipients()) > 0
}

// lateAnswer returns the late answer to the patron's last message. It returns nil if there is none, or
// if a holding reply has followed it.
func (s *state) lateAnswer(chat *Chat) *TicketEntry {
	own := ticketOf(s.tx, chat.Number)
	if !s.has(featureLateAnswers) || own == nil {
		return nil
	}

	var last *TicketEntry
	consider := func(e *TicketEntry) {
		lost := e.Mail == OutUndone || e.Mail == OutFailed || e.Mail == OutUnconfirmed
		if (e.LateAnswer || e.Holding) && !lost && e.Seq > chat.PatronSeq && (last == nil || e.Seq > last.Seq) {
			last = e
		}
	}

	for _, e := range newestEntries(s.tx, own) {
		if e.Ref == 0 {
			consider(e)
		}
	}

	withdrawn := func(n uint64) bool { return !loadOr(s.tx, &ChatMessage{Chat: chat.Number, Number: n}).isForPatron() }
	for _, m := range entryMessagesOf(s.tx, chat.Number) {
		if e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry)); e != nil && !slices.ContainsFunc(m.Messages, withdrawn) {
			consider(e)
		}
	}

	if last == nil || last.Holding {
		return nil
	}
	return last
}

// lateAnswerDelay returns how long a chat's late answer can still be taken back, or 0.
func (s *state) lateAnswerDelay(chat *Chat) time.Duration {
	var until Time
	if e := s.lateAnswer(chat); e != nil {
		until = e.HoldUntil
	}
	if timer := get[Timer](s, timerKey(TimerAnswer, chat.Number)); timer != nil && s.hasLateAnswer(chat, s.unreadMessages(chat)) {
		until = max(until, timer.At.Add(time.Second), s.now.Add(time.Second)) // after that timer has fired
	}

	if until <= s.now {
		return 0
	}
	return until.Sub(s.now)
}
