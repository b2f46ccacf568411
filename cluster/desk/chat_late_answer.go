// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// A late answer is a reply that staff write in a chat's ticket after the patron has left. They choose the
// ticket's status with it, so the chat need not join the missed list if its owner never wraps it up. A
// chat message never counts, even if it is emailed: it may only say "Are you still there?".

// markLateAnswer sets LateAnswer on a reply that staff have written in a chat's ticket. The caller stores
// the entry.
func (s *state) markLateAnswer(t *Ticket, e *TicketEntry) {
	if t.Chat == 0 || !s.isNewReply(e) || !containsAddress(e.answerRecipients(), t.Email) {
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
// if a holding reply or a chat message has followed it.
func (s *state) lateAnswer(chat *Chat) *TicketEntry {
	own := ticketOf(s.tx, chat.Number)
	if own == nil {
		return nil
	}

	var last *TicketEntry
	for _, e := range newestEntries(s.tx, own) {
		lost := e.Mail == OutUndone || e.Mail == OutFailed || e.Mail == OutUnconfirmed
		if (e.LateAnswer || e.Holding) && !lost {
			last = e
			break
		}
	}
	if last == nil || last.Holding || last.Seq <= chat.PatronSeq {
		return nil
	}

	for m := range messagesBack(s.tx, chat.Number) {
		if m.Seq < last.Seq {
			break
		}
		if m.isForPatron() {
			return nil
		}
	}
	return last
}

// lateAnswerDelay returns how long a chat's late answer can still be taken back, or 0.
func (s *state) lateAnswerDelay(chat *Chat) time.Duration {
	e := s.lateAnswer(chat)
	if e == nil || e.HoldUntil <= s.now {
		return 0
	}
	return e.HoldUntil.Sub(s.now)
}
