// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// Bursts are combined: an email waits digestDelay for more tickets, and follows the recipient's
// previous one by at least digestInterval.
const (
	digestDelay    = 5 * time.Second
	digestInterval = 2 * time.Minute
	maxDigestItems = 200
)

// queueDigest collects the tickets for a recipient's next queue notification.
type queueDigest struct {
	To        QueueRecipient
	Items     []digestItem
	Overflow  bool   // the oldest items were dropped
	Version   uint64 // counts the items ever added
	NotBefore Time
}

type digestItem struct {
	Ticket  uint64
	Reason  QueueReason
	Version uint64

	// For QueueElsewhere: the department that the email was sent to, and the email's entry if it is known.
	Asked string `departure:"history" since:"18"`
	Entry uint64 `since:"18"`

	Forward uint64 `since:"18"` // for QueueTeamSilent and QueueOwnTeamSilent
}

func (d *queueDigest) table() Table { return "queue-digest" }
func (d *queueDigest) key() key     { return d.To.key() }

func (d *queueDigest) entries() []IndexEntry {
	if len(d.Items) == 0 {
		return nil
	}
	return []IndexEntry{{byTime, string(key("").num(uint64(d.NotBefore)))}}
}

// notifyQueue adds a ticket to the digests of its queue's recipients, except the actor's.
func (s *state) notifyQueue(t *Ticket, reason QueueReason) {
	for _, to := range queueRecipients(s.tx, t.Queue()) {
		if to != (QueueRecipient{Account: s.staffActor()}) {
			s.addToDigest(to, t, reason)
		}
	}
}

// notifySubscribedAssignee adds a ticket to its assignee's digest, unless they are the actor.
func (s *state) notifySubscribedAssignee(t *Ticket, reason QueueReason) {
	if t.Assignee != s.staffActor() {
		s.addToDigest(QueueRecipient{Account: t.Assignee}, t, reason)
	}
}

// recomposeDigest deletes an unsent queue notification, and adds its tickets to the next one.
func (s *state) recomposeDigest(m *MailOut) {
	s.removeMail(m)

	for _, number := range m.Tickets {
		t := loadOr(s.tx, &Ticket{Number: number})
		reason := QueueWaiting
		recipients := queueRecipients(s.tx, t.Queue())
		if t.Assignee != "" {
			reason = QueueOwnWaiting
			recipients = []QueueRecipient{{Account: t.Assignee}}
		}

		for _, to := range recipients {
			if slices.Contains(m.To, to.address(s.tx)) {
				s.addToDigest(to, t, reason)
			}
		}
		s.recomposeElsewhere(m, t)
	}
}

// recomposeElsewhere is recomposeDigest for the other departments that t's emails were sent to.
func (s *state) recomposeElsewhere(m *MailOut, t *Ticket) {
	for _, department := range s.otherDepartmentsSince(t, 0) {
		asked := intakeDepartment(s.tx, department)
		for _, to := range queueRecipients(s.tx, asked) {
			if slices.Contains(m.To, to.address(s.tx)) {
				s.addItemToDigest(to, t, digestItem{Reason: QueueElsewhere, Asked: asked})
			}
		}
	}
}

func (s *state) addToDigest(to QueueRecipient, t *Ticket, reason QueueReason) {
	s.addItemToDigest(to, t, digestItem{Reason: reason})
}

// addItemToDigest replaces any earlier item about t. A QueueElsewhere item is kept beside another one,
// because it still applies when the ticket has left its queue.
func (s *state) addItemToDigest(to QueueRecipient, t *Ticket, item digestItem) {
	if !item.applies(s.tx, to, t) {
		return
	}

	d := loadOr(s.tx, &queueDigest{To: to})
	if len(d.Items) == 0 {
		d.NotBefore = max(d.NotBefore, s.now.Add(digestDelay))
	}

	d.Version++
	item.Ticket = t.Number
	item.Version = d.Version

	d.Items = slices.DeleteFunc(d.Items, func(i digestItem) bool { return i.Ticket == t.Number && i.isElsewhere() == item.isElsewhere() })
	d.Items = append(d.Items, item)
	if len(d.Items) > maxDigestItems {
		d.Items = d.Items[1:]
		d.Overflow = true
	}
	put(s, d)
}

func (i digestItem) isElsewhere() bool { return i.Reason == QueueElsewhere }

// applies reports whether a recipient is to be told of the item now. t is its ticket, and may be nil.
func (i digestItem) applies(src ReadTx, to QueueRecipient, t *Ticket) bool {
	if i.isElsewhere() {
		return to.needsElsewhereNotice(src, t, i.Asked)
	}
	return to.needsNotice(src, t, i.Reason)
}

// needsNotice reports whether a notification about t, which may be nil, applies now.
func (to QueueRecipient) needsNotice(src ReadTx, t *Ticket, reason QueueReason) bool {
	if !t.needsStaff() || t.Erased() || to.address(src) == "" || !to.follows(src, t) {
		return false
	}
	if reason.isForAssignee() {
		return to.Account != "" && t.Assignee == to.Account
	}
	return t.Assignee == "" || (reason == QueueOverdue && t.awaitsAskedStaff())
}

// DueDigest is the content of a queue notification. It holds only what its recipient may know.
type DueDigest struct {
	To       QueueRecipient
	Address  string
	Version  uint64
	Tickets  []DigestTicket // empty if all have been dealt with
	Overflow bool           // there were more
}

// DigestTicket is a ticket in a DueDigest.
type DigestTicket struct {
	Number     uint64
	Department string
	Reason     QueueReason
	Subject    string // "" for a team address, for the ticket of an urgent chat, and if SubjectMayRepeat
	Holder     string // for QueueElsewhere: the department that has the ticket, which the recipient may not read
	Forward    uint64 // the unanswered forward that it is about, or 0
}

func (d *queueDigest) content(src ReadTx) DueDigest {
	due := DueDigest{To: d.To, Address: d.To.address(src), Version: d.Version, Overflow: d.Overflow}
	var elsewhere []DigestTicket
	inOwnQueue := map[uint64]bool{}
	for _, item := range d.Items {
		t := load[Ticket](src, ticketKey(item.Ticket))
		if !item.applies(src, d.To, t) {
			continue
		}
		if item.isElsewhere() {
			elsewhere = append(elsewhere, d.To.elsewhereListing(src, t, item))
			continue
		}

		listed := DigestTicket{Number: t.Number, Department: t.Queue(), Reason: item.Reason, Forward: item.Forward}
		if d.To.Team == "" && !ticketObject(src, t).Urgent && !subjectMayRepeat(src, t) {
			listed.Subject = t.Subject
		}
		due.Tickets = append(due.Tickets, listed)
		inOwnQueue[t.Number] = true
	}

	elsewhere = slices.DeleteFunc(elsewhere, func(t DigestTicket) bool { return inOwnQueue[t.Number] })
	due.Tickets = append(due.Tickets, elsewhere...)
	return due
}

// DigestsDue lists the queue notifications that are ready to be composed. Nodes only.
func (r Reader) DigestsDue(now Time, limit int) (due []DueDigest) {
	for _, d := range scanAuthorized[queueDigest](r, NodeOperations, Range{Index: byTime, Limit: limit}) {
		if d.NotBefore <= now {
			due = append(due, d.content(r.src))
		}
	}
	return due
}

// SendDigest adds the email for a DueDigest to the outbox, or discards the digest if Tickets is
// empty. It fails with Ended if the digest was sent already, or the email no longer applies.
type SendDigest struct {
	To      QueueRecipient
	Version uint64
	Tickets []uint64 // those that the email names
	Mail    QueueSystemMail
}

func (x *SendDigest) apply(s *state) (Result, error) {
	covered := func(i digestItem) bool { return i.Version <= x.Version }
	d := get[queueDigest](s, x.To.key())
	if d == nil || !slices.ContainsFunc(d.Items, covered) || !x.matches(d.content(s.tx)) {
		return Result{}, refuseField(Ended, "notice")
	}

	d.Items = slices.DeleteFunc(d.Items, covered)
	d.Overflow = false
	if len(x.Tickets) == 0 {
		put(s, d)
		return Result{}, nil
	}

	result, err := x.Mail.apply(s)
	if err != nil {
		return Result{}, err
	}
	if m := s.mailOut(result.Mail); m != nil {
		m.Tickets = x.Tickets
		put(s, m)
	}

	d.NotBefore = s.now.Add(digestInterval)
	put(s, d)
	return result, nil
}

func (x *SendDigest) matches(current DueDigest) bool {
	for i, n := range x.Tickets {
		applies := slices.ContainsFunc(current.Tickets, func(t DigestTicket) bool { return t.Number == n })
		if !applies || slices.Contains(x.Tickets[:i], n) || x.Mail.To != current.Address {
			return false
		}
	}
	return true
}

// isDigest reports whether m is a queue notification.
func (m *MailOut) isDigest() bool { return len(m.Tickets) > 0 }

// isDigestID reports whether a Message-ID is that of a queue notification.
func isDigestID(src ReadTx, messageID string) bool {
	m := scanFirst[MailOut](src, Range{Index: byMessage, Prefix: string(key("").word(messageID))})
	return m != nil && m.isDigest()
}

// dropQueueNotices cancels all pending queue notifications and reminders after a restore. The old
// desk may have sent them, and their tickets may have been answered since the backup.
func (s *state) dropQueueNotices() {
	removeAll[queueDigest](s, Range{})
	removeAll[overdueWatch](s, Range{})

	for _, unsent := range []Index{byTime, byState} {
		for _, m := range find[MailOut](s, Range{Index: unsent}) {
			if m.isDigest() {
				remove(s, m)
			}
		}
	}
}
