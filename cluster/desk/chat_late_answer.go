// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// A late answer is a reply that staff write in a chat's ticket after the patron has left. They choose the
// ticket's status with it, so the chat need not join the missed list if its owner never wraps it up. A
// chat message never counts, even if it is emailed: it may only say "Are you still there?". A late
// answer also takes a chat off that list, until it is withdrawn or fails.

// markLateAnswer sets LateAnswer on a reply that staff have written in a chat's ticket. The caller stores
// the entry.
func (s *state) markLateAnswer(t *Ticket, e *TicketEntry) {
	if t.Chat == 0 || !s.isNewReply(e) || !containsAddress(e.answerRecipients(), t.Email) {
		return
	}
	chat := get[Chat](s, chatKey(t.Chat))
	if chat == nil {
		return
	}

	e.LateAnswer = chat.List() == Missed || len(chat.Attached) == 0
	s.markAnswerChanged(e)
}

// answeredWait is the wait on the missed list that a late answer has settled.
type answeredWait struct {
	Seq  uint64 // of the answer
	Wait settledWait
}

// markAnswerChanged is called when a reply is written, withdrawn, lost or resent. It marks the chat of
// its ticket for reviewLateAnswers.
func (s *state) markAnswerChanged(e *TicketEntry) {
	if !e.isOwnReply() {
		return
	}
	if t := s.loadTicket(e.Ticket); t != nil && t.Chat != 0 && !slices.Contains(s.answeredChats, t.Chat) {
		s.answeredChats = append(s.answeredChats, t.Chat)
	}
}

// reviewLateAnswers takes the marked chats off the missed list, or puts them back. It runs after the
// command, so that it sees the final state of their replies.
func (s *state) reviewLateAnswers() {
	for _, number := range s.answeredChats {
		chat := get[Chat](s, chatKey(number))
		switch {
		case chat == nil || chat.Masked || chat.State != Closed:
		case chat.List() == Missed:
			s.settleByAnswer(chat)
		case chat.BeforeAnswer.Seq != 0 && !s.hasAnswerSince(chat, chat.BeforeAnswer.Seq):
			s.resumeAfterLostAnswer(chat)
		default:
			s.listWithheld(chat)
		}
	}
}

// settleByAnswer takes a closed chat off the missed list if it has a late answer.
func (s *state) settleByAnswer(chat *Chat) {
	if e := s.lateAnswer(chat); e != nil {
		chat.BeforeAnswer = answeredWait{Seq: e.Seq, Wait: s.settleUndoably(chat, false, nil)}
		s.saveWrapUp(chat, e.By)
	}
}

// resumeAfterLostAnswer reverses settleByAnswer, unless the chat has been dealt with since.
func (s *state) resumeAfterLostAnswer(chat *Chat) {
	wait := chat.BeforeAnswer.Wait
	chat.BeforeAnswer = answeredWait{}
	if chat.Settled == wait.SettledAfter && chat.FollowUp == "" {
		s.resumeChatWait(chat, wait)
	}
	s.saveWrapUp(chat, s.staffActor())
}

// hasAnswerSince reports whether a chat's ticket has a late answer from seq on that is not lost.
func (s *state) hasAnswerSince(chat *Chat, seq uint64) bool {
	own := ticketOf(s.tx, chat.Number)
	if own == nil {
		return false
	}

	for e := range each[TicketEntry](s.tx, Range{Prefix: string(own.key()), Limit: summaryPageSize, Desc: true}) {
		if e.Seq >= seq && e.LateAnswer && !e.Holding && !e.isLost() {
			return true
		}
	}
	return false
}

// isLost reports whether an entry's email was withdrawn or may not have arrived.
func (e *TicketEntry) isLost() bool {
	return e.Mail == OutUndone || e.Mail == OutFailed || e.Mail == OutUnconfirmed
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
		if (e.LateAnswer || e.Holding) && !e.isLost() {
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
