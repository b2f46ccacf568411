// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// A ticket is in a department's queue while it is unassigned and waits for staff. Apply compares each
// ticket before and after a command, so no command can omit a notification, and a ticket that one
// command both opens and answers causes none.

// QueueReason says why a ticket is in a queue notification.
type QueueReason string

// The reasons for a queue notification.
const (
	QueueNew        QueueReason = "new"
	QueueMovedIn    QueueReason = "moved in"
	QueueReopened   QueueReason = "reopened"
	QueueUnassigned QueueReason = "unassigned"
	QueueOverdue    QueueReason = "overdue"
	QueueAssigned   QueueReason = "assigned"  // on arrival, for example by an OptionRoute
	QueueWaiting    QueueReason = "waiting"   // see recomposeDigest
	QueueElsewhere  QueueReason = "elsewhere" // an email to the queue's department is in another's ticket

	QueueTeamSilent QueueReason = "team silent" // see ReportSilentTeam

	// Reasons that concern the recipient's own ticket, like QueueAssigned.
	QueueOwnAssigned QueueReason = "assigned to you"
	QueueOwnMessage  QueueReason = "new message"
	QueueOwnWaiting  QueueReason = "waiting for you" // for any other reason, such as the end of a snooze

	QueueOwnTeamSilent QueueReason = "your team silent"
)

// needsStaff reports whether a ticket is on the New or Open list.
func (t *Ticket) needsStaff() bool {
	return t != nil && t.Merged == 0 && t.Parent == 0 && (t.List() == TicketNew || t.List() == TicketOpen)
}

// queuedIn returns the department in whose queue a ticket is, or "". t may be nil.
func (t *Ticket) queuedIn() string {
	if !t.needsStaff() || t.Assignee != "" {
		return ""
	}
	return t.Queue()
}

// watchedIn returns the department that is reminded when a ticket becomes overdue, or "". t may be nil.
func (t *Ticket) watchedIn() string {
	if t.awaitsAskedStaff() {
		return t.Queue()
	}
	return t.queuedIn()
}

// ticketChange is a ticket that the current command has written.
type ticketChange struct {
	number uint64
	before *Ticket // nil for a new ticket
}

// trackTicket remembers the stored version of a ticket that is about to be written.
func (s *state) trackTicket(number uint64) {
	tracked := func(c ticketChange) bool { return c.number == number }
	if !slices.ContainsFunc(s.ticketChanges, tracked) {
		s.ticketChanges = append(s.ticketChanges, ticketChange{number, get[Ticket](s, ticketKey(number))})
	}
}

// updateQueues runs after each command, and handles the tickets that have entered or left a queue,
// or have news for their assignee.
func (s *state) updateQueues() {
	for _, c := range s.ticketChanges {
		t := get[Ticket](s, ticketKey(c.number))
		from := c.before.queuedIn()
		to := t.queuedIn()
		watchedBefore := c.before.watchedIn()
		watched := t.watchedIn()
		if watchedBefore != "" && watchedBefore != watched {
			remove(s, &overdueWatch{Department: watchedBefore, Ticket: c.number})
		}
		if watched != "" && watched != watchedBefore && s.queuePolicy != queueSilent {
			put(s, &overdueWatch{Department: watched, Ticket: c.number})
		}

		switch {
		case s.queuePolicy == queueSilent:
		case to != "" && to != from:
			if s.queuePolicy == queueNotify {
				s.notifyQueue(t, c.reason(t))
			}
		case c.before == nil && t.needsStaff():
			assigned := StaffNotice{Ticket: t.Number, Account: t.Assignee, Kind: StaffAssigned}
			if get[StaffNotice](s, assigned.key()) == nil { // otherwise the assignee gets that email
				s.notifySubscribedAssignee(t, QueueAssigned)
			}
		case s.queuePolicy == queueNotify && t.needsStaff() && t.Assignee != "":
			if reason := c.ownReason(t); reason != "" && !s.answersByEmail(t.Assignee) {
				s.notifySubscribedAssignee(t, reason)
			}
		}
	}
}

func (c ticketChange) reason(t *Ticket) QueueReason {
	switch {
	case c.before == nil:
		return QueueNew
	case c.before.Queue() != t.Queue():
		return QueueMovedIn
	case c.before.needsStaff():
		return QueueUnassigned
	}
	return QueueReopened
}

// ownReason returns what the assignee of an existing ticket that needs staff is told, or "".
func (c ticketChange) ownReason(t *Ticket) QueueReason {
	switch {
	case c.before.Assignee != t.Assignee:
		return QueueOwnAssigned
	case t.Back && !c.before.Back:
		return QueueOwnWaiting
	case t.Unread > c.before.Unread:
		return QueueOwnMessage
	case !c.before.needsStaff():
		return QueueOwnWaiting
	}
	return ""
}

func (r QueueReason) isForAssignee() bool {
	return r == QueueAssigned || r == QueueOwnAssigned || r == QueueOwnMessage || r == QueueOwnWaiting || r == QueueOwnTeamSilent
}

// queuePolicy says which notifications the tickets that a command puts in a queue will cause.
type queuePolicy uint8

const (
	queueNotify queuePolicy = iota
	queueOverdueOnly
	queueSilent
)

// queuePolicy prevents mail loops: a response to a notification must not cause the next one. An
// automatic email may be such a response even if it does not refer to the notification.
func (x *IngestMail) queuePolicy(src ReadTx) queuePolicy {
	refersToDigest := func(c MailCandidate) bool { return isDigestID(src, c.MessageID) }
	switch {
	case x.NoQueueNotice, slices.ContainsFunc(x.Candidates, refersToDigest):
		return queueSilent
	case x.Kind == MailAuto:
		return queueOverdueOnly
	}
	return queueNotify
}

// overdueWatch is a ticket that has not been reported as overdue yet; see watchedIn.
type overdueWatch struct {
	Department string `departure:"own"`
	Ticket     uint64
}

func (w *overdueWatch) table() Table { return "overdue-watch" }
func (w *overdueWatch) key() key     { return departmentKey(w.Department).num(w.Ticket) }

// WatchedTickets lists the tickets in a department's queue that have not been reported as overdue.
// It is empty if the department has no one to notify. Nodes only.
func (r Reader) WatchedTickets(department string) (tickets []*Ticket) {
	if !r.require(NodeOperations) || len(queueRecipients(r.src, department)) == 0 {
		return nil
	}

	for _, w := range scan[overdueWatch](r.src, Range{Prefix: string(departmentKey(department))}) {
		if t := load[Ticket](r.src, ticketKey(w.Ticket)); t != nil {
			tickets = append(tickets, t)
		}
	}
	return tickets
}

// ReportOverdue notifies a ticket's queue, once, that it has passed its response target. The leader
// proposes it, because opening hours depend on time zone data. It does nothing if the ticket has
// changed meanwhile.
type ReportOverdue struct {
	Ticket     uint64
	Department string // its Queue
	Since      Time   // its Since
}

func (x *ReportOverdue) apply(s *state) (Result, error) {
	w := &overdueWatch{Department: x.Department, Ticket: x.Ticket}
	t := get[Ticket](s, ticketKey(x.Ticket))
	if t != nil && t.Since() == x.Since && get[overdueWatch](s, w.key()) != nil {
		remove(s, w)
		s.notifyQueue(t, QueueOverdue)
	}
	return Result{}, nil
}
