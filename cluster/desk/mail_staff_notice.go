// SPDX-License-Identifier: Apache-2.0

package desk

// MailStaff is the purpose of a mail that tells a member of staff about one of their tickets. Its Entry is 0: it is no part of the thread.
const MailStaff MailPurpose = "staff"

// StaffNoticeKind says what a notice to a member of staff is about.
type StaffNoticeKind string

// The kinds.
const (
	StaffAssigned StaffNoticeKind = "assigned" // the ticket is theirs
	StaffReplied  StaffNoticeKind = "replied"  // the patron has written in it
	StaffBack     StaffNoticeKind = "back"     // the ticket is back: it was put off until today
	StaffNotSent  StaffNoticeKind = "not-sent" // what they answered by e-mail did not go to the patron
)

// StaffNotice is a notice to a member of staff that the leader's bridge still has to write.
type StaffNotice struct {
	Ticket  uint64
	Account string
	Kind    StaffNoticeKind
	Entry   uint64 // the first message of the patron that it tells of, or the note that was made of an answer; 0 = none
	By      string // account of who assigned the ticket
	Why     NotSentReason
	At      Time
	Seen    uint64 `since:"4"` // seq up to which they had seen the ticket, if that is why
	Library string `since:"4"` // StaffCard: whose card it is; there is no ticket then
}

func (n *StaffNotice) table() Table { return "staff-notice" }
func (n *StaffNotice) key() key {
	k := ticketKey(n.Ticket).word(n.Account).word(string(n.Kind))
	if n.Library != "" {
		k = k.word(n.Library)
	}
	return k
}

// noticeStaff requests a notice to the assignee of a ticket, if they get their tickets by e-mail. Nobody is told what they did themselves.
// What they answer goes to the people of this ticket, also if it was merged into another.
func (s *state) noticeStaff(t *Ticket, kind StaffNoticeKind, entry uint64) {
	me := s.staffActor()
	if kind == StaffAssigned && s.env.Actor.Kind == NodeKind { // it followed from what its new owner wrote
		return
	}
	on := s.resolveTicket(t.Number)
	if on == nil || on.Assignee == "" || on.Assignee == me || get[StaffMail](s, staffKey(on.Assignee)) == nil {
		return
	}
	n := &StaffNotice{Ticket: t.Number, Account: on.Assignee, Kind: kind, Entry: entry, By: me, At: s.now}
	if !s.noticeApplies(n) {
		return
	}
	if unwritten := get[StaffNotice](s, n.key()); unwritten != nil && s.meta.Level >= level4 {
		n.Entry = min(n.Entry, unwritten.Entry) // one e-mail tells of both
	}
	put(s, n)
}

// noticeApplies reports whether a notice may still be sent: the ticket may have changed since.
func (s *state) noticeApplies(n *StaffNotice) bool {
	if n.Kind == StaffCard {
		l, p := get[Library](s, libraryKey(n.Library)), get[Staff](s, staffKey(n.Account))
		return l != nil && l.outdated(s.now) && p != nil && !p.Disabled && p.Email != ""
	}
	p, t := get[Staff](s, staffKey(n.Account)), s.resolveTicket(n.Ticket)
	switch {
	case p == nil || p.Disabled || p.Email == "" || t == nil:
		return false
	case n.Kind == StaffNotSent:
		return true
	}
	return s.staffMailOn() && get[StaffMail](s, staffKey(n.Account)) != nil && !t.Masked() && !t.Spam && t.Assignee == n.Account && s.mayAnswer(p, t)
}

// StaffNotices lists the notices to staff that still have to be written. Nodes only.
func (r Reader) StaffNotices(limit int) []*StaffNotice {
	return scanFor[StaffNotice](r, RunNode, Range{Limit: limit})
}

// QueueStaffNotice puts the mail of a StaffNotice into the outbox. One that is no longer fit to be sent is forgotten instead.
type QueueStaffNotice struct {
	Notice    StaffNotice
	To        string
	From      string // the envelope's sender
	MessageID string
	Date      Time
	Body      []byte   // RFC 5322, whole, with CRLF; empty = it can't be written
	Seen      uint64   `since:"4"` // seq up to which it tells of the ticket
	Named     []string `since:"5"` // MailOut.Named
}

func (x *QueueStaffNotice) apply(s *state) (Reply, error) {
	n := get[StaffNotice](s, x.Notice.key())
	if n == nil || n.At != x.Notice.At || n.Entry != x.Notice.Entry {
		return Reply{}, refuseField(Over, "notice")
	}
	if len(x.Body) == 0 || !s.noticeApplies(n) {
		remove(s, n)
		return Reply{Ticket: n.Ticket}, nil
	}
	switch p := get[Staff](s, staffKey(n.Account)); {
	case p.Email != x.To:
		return Reply{}, refuseField(Conflict, "to")
	case checkShort(x.From, "from", 320) != nil:
		return Reply{}, refuseField(Invalid, "from")
	case !plain(x.MessageID, maxMessageID):
		return Reply{}, refuseField(Invalid, "message_id")
	case len(x.Body) > MaxMail:
		return Reply{}, refuseField(Invalid, "body")
	}
	remove(s, n)
	purpose := MailStaff
	if n.Kind == StaffCard { // it belongs to no ticket
		purpose = MailNotice
	}
	m := s.queueMail(MailOut{
		Ticket: n.Ticket, Purpose: purpose, From: x.From, To: []string{x.To}, MessageID: x.MessageID,
		Date: x.Date, Body: x.Body, Seen: x.Seen, Named: x.Named,
	})
	return m.reply().and(s.emit(Event{Kind: MailQueued, Ref: m.ID})), nil
}
