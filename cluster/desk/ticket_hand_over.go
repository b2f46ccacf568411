// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// A ticket that staff hand to a colleague or another department is open on their list. A reply by
// the account that handed it over usually just tells the patron so, and leaves it open. That lasts
// until the ticket stops waiting for staff, or the account claims it again or closes it.

// Values of TicketEntry.What that record a hand-over. TicketEntry.Target is the account or the
// department.
const (
	AssignedToStaff   = "assigned"
	MovedToDepartment = "moved"
)

// recordHandOver is called after a manual assignment, with the previous assignee and queue. It shows
// the move in the thread, and opens the ticket if it went to someone other than the actor.
func (s *state) recordHandOver(t *Ticket, assignee, queue string) {
	if t.Masked() {
		return
	}

	me := s.staffActor()
	moved := t.Queue() != queue
	toSelf := me != "" && t.Assignee == me
	toColleague := t.Assignee != "" && t.Assignee != assignee && !toSelf
	movedBack := moved && t.HandedOverBy == me && t.Queue() == t.HandedOverFrom

	switch {
	case toColleague || (moved && !toSelf && !movedBack):
		t.HandedOverBy = me
		t.HandedOverFrom = queue
		s.endSnooze(t)
		s.keepTicketOpen(t)
	case t.HandedOverBy == me && (movedBack || t.Assignee != assignee): // they took it back
		t.HandedOverBy = ""
		put(s, t)
	}

	if moved {
		s.addMoveEntry(t, MovedToDepartment, t.Queue())
	}
	if toColleague {
		s.addMoveEntry(t, AssignedToStaff, t.Assignee)
	}
}

// handOverNewTicket treats a ticket as handed over if its creator made it for a colleague, or for a
// department other than origin, where the question was asked.
func (s *state) handOverNewTicket(t *Ticket, origin string) {
	moved := t.Department != origin
	if t.Assignee != t.By && (moved || t.Assignee != "") {
		t.HandedOverBy = t.By
		put(s, t)
	}
	if moved {
		s.addMoveEntry(t, MovedToDepartment, t.Department)
	}
}

func (s *state) addMoveEntry(t *Ticket, what, target string) {
	by := s.staffActor()
	if s.env.Actor.Kind == PatronKind { // their email address has completed a pending ticket
		by = t.By
	}
	s.addEntry(t, TicketEntry{Kind: EntrySystem, From: FromSystem, By: by, What: what, Target: target})
}

// keepTicketOpen keeps a ticket with staff even if no participant is waiting. The caller must then call
// updateState or add an entry.
func (s *state) keepTicketOpen(t *Ticket) {
	if t.LeftAs != TicketOpen {
		s.setRestingState(t, TicketOpen)
	}
}

// StaysOpenAfterReply reports whether a reply by the account leaves the ticket open, because the
// account has handed it over.
func (t *Ticket) StaysOpenAfterReply(account string) bool {
	return account != "" && t.HandedOverBy == account && t.Assignee != account
}

// ticketToAnswer loads a ticket to which the actor may reply. Its creator may send the first reply
// along with OpenTicket even if the ticket goes to a department that they cannot access.
func (s *state) ticketToAnswer(number uint64) (*Ticket, error) {
	isNew := slices.ContainsFunc(s.events, func(e Event) bool { return e.Kind == TicketOpened && e.Ticket == number })
	if isNew {
		if t := s.loadTicket(number); t.StaysOpenAfterReply(s.staffActor()) && s.urgent(t.Chat) == nil {
			return t, nil
		}
	}
	return s.conversation(number)
}
