// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"time"
)

// The desk cannot tell an unseen answer from an unseen goodbye, so it emails both. So that this makes no
// work for staff, a ticket that only carries such an email is quiet (Ticket.Quiet): it is closed from the
// start, and has not been announced to staff, the patron's widget, webhooks or statistics. It becomes an
// ordinary ticket when anybody writes in it, or when anything reopens it. An EmailRule that closes an email
// makes a quiet ticket too.

// quietMailTTL is how long a quiet ticket's email stays queued, if its messages were written before the
// patron left. Otherwise a desk that sets up email later would send months of goodbyes.
const quietMailTTL = 72 * time.Hour

// needsOnlyEmail reports whether a chat needs nothing more from staff once its unread messages are
// emailed.
func (s *state) needsOnlyEmail(chat *Chat, messages []*ChatMessage) bool {
	if !chat.tracksDisplay() || !s.hasReadStaffMessage(chat) {
		return false
	}

	promised := chat.Owed || chat.Promise.Until != 0 || s.owesTicket(chat)
	unanswered := messages[len(messages)-1].Holding || lastExchange(s.tx, chat).unanswered(chat)
	return !promised && !unanswered && !chat.awaitsFollowUp()
}

// mailInQuietTicket creates a quiet ticket for a chat, and emails the chat's messages from it.
func (s *state) mailInQuietTicket(chat *Chat, messages []*ChatMessage) (result Result) {
	by := messages[len(messages)-1].By
	s.silently(func() {
		t := s.newAnswerTicket(chat, by)
		t.Missed = false
		if s.mayKeepTicket(by, t) {
			t.Assignee = by // who gets the patron's reply
		}

		s.setRestingState(t, TicketClosed)
		result = s.sendMessages(chat, t, messages, TicketEntry{MayExpire: s.writtenBeforeLeaving(chat, messages)})

		t.Quiet = true
		put(s, t)
	})
	return result.and(s.emitAnswerMailed(chat))
}

// quietDeadline returns the MailOut.Deadline for an entry's email that is queued now, or 0 if it has none.
func (s *state) quietDeadline(t *Ticket, e *TicketEntry) Time {
	if t.Quiet && e.MayExpire {
		return s.now.Add(quietMailTTL)
	}
	return 0
}

// expiresQuietly reports whether staff are told nothing if the email is delayed or expires.
func (m *MailOut) expiresQuietly() bool { return m.Purpose == MailAnswer && m.Deadline != 0 }

// silently runs do, and gives the ticket events that it emits no audience and no webhook.
func (s *state) silently(do func()) {
	s.silent = true
	do()
	s.silent = false
}

// emitAnswerMailed updates the pages that show a chat, which get no event from a quiet ticket.
func (s *state) emitAnswerMailed(chat *Chat) Result {
	return s.emitChat(chat, false, Event{Kind: AnswerMailed})
}

// endQuiet makes a quiet ticket an ordinary one, and announces it as new. It does nothing to other tickets.
// toPatron also tells the patron's widget to expect an email.
func (s *state) endQuiet(t *Ticket, toPatron bool) {
	if !t.Quiet || s.silent {
		return
	}

	t.Quiet = false
	put(s, t)
	if t.Merged == 0 {
		s.emitTicketOpened(t, toPatron)
	}
}

// takeOverQuietTicket reopens a chat's quiet ticket as if the actor had just created it with newTicketFrom.
func (s *state) takeOverQuietTicket(chat *Chat, department, subject string) *Ticket {
	t := s.ownTicket(chat)
	t.By = s.staffActor()
	t.Name = chat.Name
	t.Assignee = ""
	department = cmp.Or(department, t.Department)
	s.moveTicketTags(t, department)
	t.Department = department
	t.Fields = s.choiceValues(t.Department, chat.Fields)
	if subject != "" {
		t.Subject = s.maskNewSubject(subject)
	}

	s.endQuiet(t, true)
	s.setRestingState(t, TicketOpen)
	s.beginTicket(chat, t)
	return t
}

// canTakeOver reports whether t is a quiet ticket that can stand in for a new ticket to the chat's address.
func (t *Ticket) canTakeOver(chat *Chat) bool {
	return t.Quiet && t.Merged == 0 && !t.Masked() && !t.Spam && sameAddress(t.Email, chat.Email)
}
