// SPDX-License-Identifier: Apache-2.0

package desk

// MailOut is an outgoing email. Its bytes change only after a redaction or erasure (see redactMail), so
// that a resend is identical.
type MailOut struct {
	ID        uint64
	Ticket    uint64
	Entry     uint64
	Purpose   MailPurpose
	From      string   // envelope sender (MAIL FROM)
	To        []string // remaining envelope recipients
	MessageID string
	Date      Time
	Body      []byte // the full RFC 5322 message with CRLF; empty when it is in Blob
	Blob      string // hash
	State     MailState
	ClaimTerm uint64 // Raft term of the leader that is sending it
	Tries     uint64
	Resent    bool // resent after an attempt with an unknown outcome
	HoldUntil Time
	NotBefore Time
	QueuedAt  Time
	SentAt    Time
	QueueID   string // the SMTP server's queue ID
	Seen      uint64 `since:"4"` // staff notification: the last seq of the ticket that it covers
	LastError string
	Named     []string `text:"name" since:"5"` // staff notification: the reply recipients that it lists
	Chat      uint64   `since:"6"`             // for a notice; see SystemMail.Chat
	Deadline  Time     `since:"6"`             // see SystemMail.Deadline and quietDeadline
	Tickets   []uint64 `since:"7"`             // queue notification: the tickets that it names, and is deleted with
	Redacted  bool     `since:"7"`             // see redactMail
	Revised   bool     `since:"17"`            // its content was composed after the last redaction
}

// MaxMail is the largest email stored inline, in bytes. Larger ones are stored as blobs.
const MaxMail = 48 << 10

const mailOutTable Table = "mail-out"

func (m *MailOut) table() Table { return mailOutTable }
func (m *MailOut) key() key     { return key("").num(m.ID) }

func (m *MailOut) entries() []IndexEntry {
	out := []IndexEntry{{byChat, string(key("").num(m.Ticket).num(m.ID))}}
	if m.Chat != 0 { // chats and tickets share one sequence of numbers
		out = append(out, IndexEntry{byChat, string(chatKey(m.Chat).num(m.ID))})
	}
	for _, n := range m.Tickets {
		out = append(out, IndexEntry{byChat, string(ticketKey(n).num(m.ID))})
	}

	switch {
	case m.State == OutClaimed, m.State == OutDataSent, m.State == OutOutcomeUnknown, m.awaitsRevision():
		out = append(out, IndexEntry{byState, string(key("").num(m.ID))})
	case m.State == OutQueued, m.State == OutDeferred:
		out = append(out, IndexEntry{byTime, string(key("").num(uint64(max(m.HoldUntil, m.NotBefore))).num(m.ID))})
	}

	out = append(out, expiry(m.expires())...)
	if m.Blob != "" {
		out = append(out, hashEntry(m.Blob))
	}
	return append(out, IndexEntry{byMessage, string(key("").word(m.MessageID))})
}

// reply returns the result of a command about the email. Its Value is the email's state.
func (m *MailOut) reply() Result {
	return Result{Ticket: m.Ticket, Entry: m.Entry, Mail: m.ID, Value: string(m.State)}
}

func (s *state) mailOut(id uint64) *MailOut {
	if id == 0 {
		return nil
	}
	return get[MailOut](s, key("").num(id))
}

// isFinal reports whether the email is in a final state: sent, failed or cancelled.
func (m *MailOut) isFinal() bool {
	return m.State == OutSent || m.State == OutFailed || m.State == OutUndone
}

// queueMail assigns an ID to a new email and adds it to the outbox.
func (s *state) queueMail(m MailOut) *MailOut {
	s.meta.Mail++
	m.ID = s.meta.Mail
	m.State = OutQueued
	m.QueuedAt = s.now
	put(s, &m)
	return &m
}

// removeMail deletes an email and releases its file.
func (s *state) removeMail(m *MailOut) {
	remove(s, m)
	s.releaseFiles(m.Blob)
}

// ComposeMail queues the rendered email for an entry in state OutToCompose. The leader's bridge
// proposes it separately, because the email contains the entry's number, which is known only after
// commit. It is idempotent: a repeat returns the same Result.Mail. It also supplies the new content of an
// email that was redacted before it had reached all its recipients.
type ComposeMail struct {
	Ticket    uint64
	Entry     uint64
	MessageID string
	Date      Time
	From      string
	Body      []byte // the message, if it fits MaxMail
	Blob      string // otherwise its hash, once a majority of the nodes has it

	// Seq is the cursor at which the ticket was read; 0 = unknown. If the ticket has been redacted or
	// readdressed since, the command is refused with Conflict, and the email must be rendered again.
	Seq uint64 `since:"8"`
}

func (x *ComposeMail) fileHashes() []string { return []string{x.Blob} }

func (x *ComposeMail) apply(s *state) (Result, error) {
	switch {
	case !isPlainText(x.MessageID, maxMessageID):
		return Result{}, refuseField(Invalid, "message_id")
	case len(x.Body) > MaxMail || (len(x.Body) == 0) == (x.Blob == "") || checkShort(x.Blob, "blob", 64) != nil:
		return Result{}, refuseField(Invalid, "body")
	case checkShort(x.From, "from", 320) != nil:
		return Result{}, refuseField(Invalid, "from")
	}

	t := get[Ticket](s, ticketKey(x.Ticket))
	e := get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	if t == nil || e == nil {
		return Result{}, refuseField(NotFound, FieldEntry)
	}

	m := mailToRevise(s.tx, e)
	if e.Mail != OutToCompose && m == nil {
		if e.MailID == 0 {
			return Result{}, refuseField(Ended, FieldEntry)
		}
		return Result{Ticket: x.Ticket, Entry: x.Entry, Mail: e.MailID, Value: string(e.Mail)}, nil
	}

	if x.Seq != 0 && redactedSince(s.tx, x.Ticket, x.Seq) {
		return Result{}, refuseField(Conflict, FieldEntry)
	}

	if x.Seq != 0 && changedSince(s.tx, x.Ticket, x.Seq, ValueRequester) {
		return Result{}, refuseField(Conflict, FieldEntry)
	}

	if m != nil {
		s.reviseMail(m, x)
	} else {
		m = s.queueMail(MailOut{
			Ticket: x.Ticket, Entry: x.Entry, Purpose: e.Purpose, From: x.From, To: e.Recipients,
			MessageID: x.MessageID, Date: x.Date, Body: x.Body, Blob: x.Blob, HoldUntil: e.HoldUntil,
			Deadline: s.quietDeadline(t, e),
		})
	}

	e.Mail = m.State
	e.MailID = m.ID
	e.MessageID = x.MessageID
	put(s, e)
	return m.reply().and(s.emitTicket(t, Event{Kind: MailQueued, Entry: e.N, Staff: e.By, Ref: m.ID})), nil
}

// FailComposition records that the email for an entry of Reader.MailsToCompose can never be composed, for
// example because its attachment is lost. The outcome is that of a refused email, so the patron is
// waiting again and staff can resend it.
type FailComposition struct {
	Ticket uint64
	Entry  uint64
	From   string
	Why    string
}

func (x *FailComposition) apply(s *state) (Result, error) {
	if err := firstError(checkShort(x.From, "from", 320), checkShort(x.Why, FieldWhy, maxMailErrorLen)); err != nil {
		return Result{}, err
	}

	e := get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	if e == nil {
		return Result{}, refuseField(NotFound, FieldEntry)
	}
	if m := mailToRevise(s.tx, e); m != nil {
		return s.failMail(m, x.Why, false), nil
	}
	if e.Mail != OutToCompose {
		return Result{}, refuseField(Ended, FieldEntry)
	}

	m := s.queueEnvelope(e, x.From, x.Why)
	result := s.setMailState(m, OutFailed)
	s.mailUndelivered(m, mailFailed, x.Why, m.To, nil)
	return result, nil
}

// queueEnvelope gives an entry an email without content, which the caller must then fail.
func (s *state) queueEnvelope(e *TicketEntry, from, why string) *MailOut {
	m := s.queueMail(MailOut{
		Ticket:    e.Ticket,
		Entry:     e.N,
		Purpose:   e.Purpose,
		From:      from,
		To:        e.Recipients,
		Date:      s.now,
		LastError: why,
	})
	e.MailID = m.ID
	put(s, e)
	return m
}
