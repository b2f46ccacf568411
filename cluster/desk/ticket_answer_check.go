// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// AnswerCheck is the question "Was this answered?". A ticket whose last reply may only have promised
// an answer puts it to staff when it is due to close, and stays pending for one more closing period.
type AnswerCheck struct {
	At     Time // when it was asked; 0 = never
	Due    Time // when the ticket would have closed
	LeftAt Time // Ticket.LeftAt then, so a reply or a new status ends the check, and undoing that resumes it
}

// ListAnswerCheck is the TicketFilter.State for the tickets that ask whether they were answered. They
// are on the pending list too.
const ListAnswerCheck TicketState = "answer-check"

// ValueAnswerCheck is the Value of the TicketChanged event that starts an AnswerCheck.
const ValueAnswerCheck = "answer-check"

// AsksIfAnswered reports whether the ticket's AnswerCheck awaits a response from staff.
func (t *Ticket) AsksIfAnswered() bool {
	return t.Check.At != 0 && t.Check.LeftAt == t.LeftAt && t.List() == TicketPending
}

// startAnswerCheck puts a ticket on the list of its assignee, or of those who cover for them.
func (s *state) startAnswerCheck(t *Ticket, due Time) {
	t.LeftAt = t.Since()
	t.Check = AnswerCheck{At: s.now, Due: due, LeftAt: t.LeftAt}

	s.returnToStaff(t)
	s.updateState(t)
	s.saveTicket(t, ValueAnswerCheck, "")
}

// mayOweAnswer reports whether a team has replied to a forward of a merge root, or the last reply to one
// of its patrons was a holding reply.
func (s *state) mayOweAnswer(t *Ticket) bool {
	for _, forward := range forwardsOf(s.tx, s.withMerged(t)...) {
		for e := range each[TicketEntry](s.tx, Range{Prefix: string(forward.key())}) {
			if forwardEventFor(e) == ForwardReplied && e.Held == NotHeld {
				return true
			}
		}
	}

	replies := slices.DeleteFunc(s.replies(t), func(e *TicketEntry) bool { return e.Mail == OutUndone })
	for _, e := range withText(s.tx, replies) {
		if slices.ContainsFunc(replies, func(later *TicketEntry) bool { return later.Seq > e.Seq && later.replaces(e) }) {
			continue
		}

		// Replies from a chat, a mail client or an earlier release may lack the flag.
		if e.Holding || containsHoldingReply(s.tx, t, e.By, e.Text) {
			return true
		}
	}
	return false
}
