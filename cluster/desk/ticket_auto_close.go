// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"iter"
	"slices"
	"time"
)

// Retention starts when a ticket is closed, but a reply leaves it pending, and most patrons never
// write again. Expire therefore closes tickets that have been pending for Department.CloseAfter days.

// The default and maximum values of Department.CloseAfter, in days.
const (
	DefaultCloseAfter = 14
	MaxCloseAfter     = 365
)

// FieldCloseAfter is the [Error.Field] for an invalid Department.CloseAfter.
const FieldCloseAfter = "close_after"

// AutoClosed is the TicketEntry.What that records automatic closing.
const AutoClosed = "auto-closed"

// SetCloseAfter sets the number of days after which answered tickets are closed; 0 = never.
func (d *Department) SetCloseAfter(days uint64) {
	d.CloseAfter = days
	d.NeverClose = days == 0
}

// HasClosePolicy reports whether automatic closing is either on or was turned off. It is false for
// the departments of an upgraded desk until an admin decides.
func (d *Department) HasClosePolicy() bool { return d.CloseAfter != 0 || d.NeverClose }

// completeClosePolicy prepares the policy of a department that is about to be saved. Without one, an
// existing department keeps its own, and a new department gets the default.
func (s *state) completeClosePolicy(d *Department) {
	was := get[Department](s, d.key())
	switch {
	case d.HasClosePolicy():
		d.SetCloseAfter(d.CloseAfter)
	case was == nil:
		d.SetCloseAfter(DefaultCloseAfter)
	default:
		d.CloseAfter = was.CloseAfter
		d.NeverClose = was.NeverClose
	}

	d.CloseAfterSince = s.now
	if was != nil && was.CloseAfter == d.CloseAfter {
		d.CloseAfterSince = was.CloseAfterSince
	}
}

// closeAnswered closes the next batch of answered tickets, and reports whether there may be more.
func (s *state) closeAnswered() (more bool) {
	for _, d := range find[Department](s, Range{}) {
		if d.CloseAfter == 0 {
			continue
		}

		var batch []dueTicket
		for due := range s.ticketsToClose(d) {
			batch = append(batch, due)
			if len(batch) == batchChats {
				break
			}
		}

		for _, due := range batch {
			s.autoClose(due)
		}
		if len(batch) > 0 {
			return true
		}
	}
	return false
}

// dueTicket is a ticket that is due to be closed.
type dueTicket struct {
	number uint64
	since  Time // the earliest time at which it could have been closed
	asked  bool // staff have not responded to its AnswerCheck
}

// autoClose closes a ticket as of the time when it became due, so that downtime does not extend its
// retention period. It may reopen the ticket or start an AnswerCheck instead.
func (s *state) autoClose(due dueTicket) {
	t := s.loadTicket(due.number)
	if s.reopenUnresolved(t) {
		return
	}
	if !due.asked && (s.mayOweAnswer(t) || len(lookUpLinks(s.tx, t)) > 0) {
		s.startAnswerCheck(t, due.since)
		return
	}

	s.setRestingState(t, TicketClosed)
	s.addSystemEntry(t, AutoClosed, "", 0)

	if t.State == TicketClosed { // addSystemEntry derives the state, and reopens it if anyone waits
		t.ClosedAt = min(due.since, s.now)
		put(s, t)
	}
}

// ticketsToClose yields a department's tickets that are due to be closed, oldest first. Tickets with
// a wait, a held email or a snooze are not on the pending list. Imported tickets are left alone while
// their import can be undone, because undoing skips tickets that have changed.
func (s *state) ticketsToClose(d *Department) iter.Seq[dueTicket] {
	period := time.Duration(d.CloseAfter) * 24 * time.Hour
	return func(yield func(dueTicket) bool) {
		undoable := slices.DeleteFunc(find[Import](s, Range{}), func(i *Import) bool {
			partlyUndone := i.State == ImportDone && i.Until == 0 // before it had finished
			return (i.Until != 0 && i.Until <= s.now) || partlyUndone
		})

		for t := range each[Ticket](s.tx, pendingTickets(d.ID)) {
			if s.now.Sub(t.Since()) < period {
				return
			}
			if slices.ContainsFunc(undoable, func(i *Import) bool { return i.contains(t.Number) }) {
				continue
			}

			sentAt, allSent := s.lastReplySent(t, d)
			due := max(t.Since(), sentAt).Add(period)
			next := dueTicket{number: t.Number, since: max(due, t.Updated, d.CloseAfterSince)}
			if t.AsksIfAnswered() && sentAt < t.Check.Due { // a merge may have brought a later reply
				due = t.Check.At.Add(period)
				next = dueTicket{number: t.Number, since: t.Check.Due, asked: true}
			}

			if allSent && due <= s.now && !yield(next) {
				return
			}
		}
	}
}

func pendingTickets(department string) Range {
	prefix := key("").word(string(TicketPending)).word(department)
	return Range{Index: byTurn, Prefix: string(prefix), Limit: batchRecords}
}

// reopenUnresolved returns a ticket to staff if a forward has no answer, a reply never arrived or a
// message may repeat redacted text, and reports whether it did. Only a person closes such a ticket.
func (s *state) reopenUnresolved(t *Ticket) bool {
	s.awaitSilentTeams(t)
	if e := firstFlagged(s.tx, t); e != nil {
		s.addReason(ReasonUnchecked, e)
	}

	replies := s.replies(t)
	for _, e := range replies {
		if (e.Mail == OutFailed || e.Mail == OutUnconfirmed) && !s.replaced(e, replies) {
			s.addReason(ReasonUndelivered, e)
		}
	}

	if s.waitingSince(t) == 0 {
		return false
	}

	t.Unread++
	s.returnToStaff(t)
	s.updateState(t)
	return true
}

// replies returns the replies in a ticket and those merged into it.
func (s *state) replies(t *Ticket) (replies []*TicketEntry) {
	for _, part := range s.withMerged(t) {
		for e := range each[TicketEntry](s.tx, Range{Prefix: string(part.key())}) {
			if len(e.answerRecipients()) > 0 {
				replies = append(replies, e)
			}
		}
	}
	return replies
}

// replaced reports whether a later reply was sent in place of one that did not arrive.
func (s *state) replaced(failed *TicketEntry, replies []*TicketEntry) bool {
	return slices.ContainsFunc(replies, func(e *TicketEntry) bool {
		sent := e.Mail == OutNone || deliveryOf(s.tx, e) == OutSent // OutNone: from a colleague's mail client
		return sent && !e.Unseen && e.Seq > failed.Seq && e.replaces(failed)
	})
}

// lastReplySent returns when the last reply in a ticket or its merged tickets was sent. allSent is
// false if a reply is still in the outbox, or if an early release stored it as sent without sending it.
func (s *state) lastReplySent(t *Ticket, d *Department) (at Time, allSent bool) {
	replies := s.replies(t)
	for _, e := range replies {
		if deliveryOf(s.tx, e) == OutCaptured && e.At < d.CloseAfterSince && !s.replaced(e, replies) {
			return 0, false
		}
		if e.Mail != OutUndone {
			at = max(at, e.At, loadOr(s.tx, &MailOut{ID: e.MailID}).SentAt)
		}
	}
	return at, !s.unfinished(t)
}

// UnclosedTickets counts the answered tickets of a department that does not close them.
type UnclosedTickets struct {
	Department string
	Name       string
	Count      int // tickets that are waiting for the patron
}

// UnclosedTickets lists the departments whose answered tickets never expire, because no admin has
// chosen a closing policy since the upgrade. It is empty unless the actor may manage the desk.
func (r Reader) UnclosedTickets() (out []UnclosedTickets) {
	if !Can(*r.who, ManageDesk, AccessObject{}) {
		return nil
	}

	for _, d := range scan[Department](r.src, Range{}) {
		if d.HasClosePolicy() {
			continue
		}

		x := UnclosedTickets{Department: d.ID, Name: d.Name}
		for range eachRow(r.src, ticketTable, pendingTickets(d.ID)) {
			x.Count++
		}
		if x.Count > 0 {
			out = append(out, x)
		}
	}
	return out
}
