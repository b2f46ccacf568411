// SPDX-License-Identifier: Apache-2.0

package desk

// MailStaff is the purpose of a ticket notification to a staff member. Its Entry is 0, since it is
// not part of the thread.
const MailStaff MailPurpose = "staff"

// StaffNoticeKind is the reason for a staff notification.
type StaffNoticeKind string

// The kinds of staff notification.
const (
	StaffAssigned    StaffNoticeKind = "assigned" // the ticket was assigned to them
	StaffReplied     StaffNoticeKind = "replied"  // the patron replied
	StaffSnoozeEnded StaffNoticeKind = "back"     // the ticket's snooze ended
	StaffNotSent     StaffNoticeKind = "not-sent" // their emailed reply was not sent to the patron
	StaffBounced     StaffNoticeKind = "bounced"  // a reply could not be delivered
	StaffHeld        StaffNoticeKind = "held"     // an email is waiting for review
	StaffTeamSilent  StaffNoticeKind = "silent"   // the ticket is a forward; see ReportSilentTeam
)

// StaffNotice is a staff notification that the leader's bridge has yet to compose.
type StaffNotice struct {
	Ticket  uint64
	Account string `departure:"own"`
	Kind    StaffNoticeKind
	Entry   uint64 // the first patron message covered, or the note for a refused reply; 0 = none
	By      string `departure:"history"` // the account that assigned the ticket
	Why     NotSentReason
	At      Time
	Seen    uint64 `since:"4"`  // for NotSentNewer and unknown authors: the last seq that they had seen
	Library string `since:"4"`  // for StaffProfileReview, which has no ticket
	AtLimit bool   `since:"14"` // for StaffNotSent: the next refused reply may cause no notice
}

func (n *StaffNotice) table() Table { return "staff-notice" }
func (n *StaffNotice) key() key {
	k := ticketKey(n.Ticket).word(n.Account).word(string(n.Kind))
	if n.Library != "" {
		k = k.word(n.Library)
	}
	return k
}

// notifyAssignee requests a notification to a ticket's assignee, if they receive tickets by email and
// are not the actor. A reply to it goes to t's participants, even if t was merged into another
// ticket.
func (s *state) notifyAssignee(t *Ticket, kind StaffNoticeKind, entry uint64) {
	me := s.staffActor()
	if kind == StaffAssigned && s.env.Actor.Kind == NodeKind { // the assignee's own reply caused the assignment
		return
	}

	target := s.resolveTicket(t.Number)
	if target == nil || target.Assignee == "" || target.Assignee == me || get[StaffMail](s, staffKey(target.Assignee)) == nil {
		return
	}

	n := &StaffNotice{Ticket: t.Number, Account: target.Assignee, Kind: kind, Entry: entry, By: me, At: s.now}
	if !s.noticeApplies(n) {
		return
	}
	if pending := get[StaffNotice](s, n.key()); pending != nil {
		n.Entry = min(n.Entry, pending.Entry) // one email covers both
	}
	put(s, n)
}

// notifyOfBounce tells the assignee if m is a reply that has failed. Callers report each email once.
func (s *state) notifyOfBounce(m *MailOut) {
	if m.Purpose != MailAnswer || m.State != OutFailed {
		return
	}
	if t := s.loadTicket(m.Ticket); t != nil && t.Parent == 0 {
		s.notifyAssignee(t, StaffBounced, 0)
	}
}

// notifyOfHeldMail tells the assignee that x is held in a ticket, unless it is automatic or may be forged.
func (s *state) notifyOfHeldMail(x *IngestMail, ticket uint64) {
	if x.Kind.byPerson() && !x.Auth.suspect() {
		s.notifyAssignee(s.loadTicket(ticket), StaffHeld, 0)
	}
}

// noticeApplies reports whether a notice may still be sent: the ticket may have changed since.
func (s *state) noticeApplies(n *StaffNotice) bool {
	if n.Kind == StaffProfileReview {
		l := get[Library](s, libraryKey(n.Library))
		p := get[Staff](s, staffKey(n.Account))
		return l != nil && l.profileOutdated(s.now) && p != nil && !p.Disabled && p.Email != ""
	}

	p := get[Staff](s, staffKey(n.Account))
	if n.Kind == StaffFAQReview {
		return p != nil && !p.Disabled && p.Email != ""
	}

	t := s.resolveTicket(n.Ticket)
	switch {
	case p == nil || p.Disabled || p.Email == "" || t == nil:
		return false
	case n.Kind == StaffNotSent:
		return true
	}

	return s.answersByEmail(n.Account) && !t.Masked() && !t.Spam && t.Assignee == n.Account && s.mayAnswer(p, t)
}

// answersByEmail reports whether an account gets its tickets as emails that it can reply to.
func (s *state) answersByEmail(account string) bool {
	return s.staffMailOn() && get[StaffMail](s, staffKey(account)) != nil
}

// StaffNotices lists the staff notifications that have yet to be composed. Nodes only.
func (r Reader) StaffNotices(limit int) []*StaffNotice {
	return scanAuthorized[StaffNotice](r, NodeOperations, Range{Limit: limit})
}

// NotificationBody returns the stored notification with a Message-ID, or nil if it has expired or its
// ticket has lost text since. Nodes only.
func (r Reader) NotificationBody(messageID string) []byte {
	if r.authorize(NodeOperations, AccessObject{}) != nil {
		return nil
	}

	m := notificationByID(r.src, messageID)
	if m == nil || m.Purpose != MailStaff || m.Redacted {
		return nil
	}
	return m.Body
}

// QueueStaffNotice adds the email for a StaffNotice to the outbox. If the notification no longer
// applies, it is dropped instead.
type QueueStaffNotice struct {
	Notice    StaffNotice
	To        string
	From      string // envelope sender (MAIL FROM)
	MessageID string
	Date      Time
	Body      []byte   // the full RFC 5322 message with CRLF; empty drops the notification
	Seen      uint64   `since:"4"` // MailOut.Seen
	Named     []string `since:"5"` // MailOut.Named
}

func (x *QueueStaffNotice) apply(s *state) (Result, error) {
	n := get[StaffNotice](s, x.Notice.key())
	if n == nil || n.At != x.Notice.At || n.Entry != x.Notice.Entry {
		return Result{}, refuseField(Ended, "notice")
	}
	if len(x.Body) == 0 || !s.noticeApplies(n) {
		remove(s, n)
		return Result{Ticket: n.Ticket}, nil
	}

	switch p := get[Staff](s, staffKey(n.Account)); {
	case p.Email != x.To:
		return Result{}, refuseField(Conflict, FieldTo)
	case checkShort(x.From, "from", 320) != nil:
		return Result{}, refuseField(Invalid, "from")
	case !isPlainText(x.MessageID, maxMessageID):
		return Result{}, refuseField(Invalid, "message_id")
	case len(x.Body) > MaxMail:
		return Result{}, refuseField(Invalid, "body")
	}

	remove(s, n)
	purpose := MailStaff
	if n.Kind == StaffProfileReview || n.Kind == StaffFAQReview { // it belongs to no ticket
		purpose = MailNotice
	}

	m := s.queueMail(MailOut{
		Ticket: n.Ticket, Purpose: purpose, From: x.From, To: []string{x.To}, MessageID: x.MessageID,
		Date: x.Date, Body: x.Body, Seen: x.Seen, Named: x.Named,
	})
	return m.reply().and(s.emit(Event{Kind: MailQueued, Ref: m.ID})), nil
}
