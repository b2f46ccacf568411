// SPDX-License-Identifier: Apache-2.0

package desk

// MailOut is a mail on its way out. Its bytes and its Message-ID never change, so that a resend is the same mail.
type MailOut struct {
	ID        uint64
	Ticket    uint64
	Entry     uint64
	Purpose   MailPurpose
	From      string   // the envelope's sender
	To        []string // those who are still to get it
	MessageID string
	Date      Time
	Body      []byte // RFC 5322, whole, with CRLF; empty when it is in Blob
	Blob      string // hash
	State     MailState
	ClaimTerm uint64 // of the leader that is sending it
	Tries     uint64
	Resent    bool // went out a second time after a doubt
	HoldUntil Time
	NotBefore Time
	QueuedAt  Time
	SentAt    Time
	QueueID   string // what the server called it
	Seen      uint64 `since:"4"` // of a mail to staff: seq up to which it tells of its ticket
	LastError string
	Named     []string `text:"name" since:"5"` // of a mail to staff: whom it names as the recipients of an answer
	Chat      uint64   `since:"6"`             // of a notice: see Letter.Chat
	Deadline  Time     `since:"6"`             // see Letter.Deadline
}

// MaxMail is the largest mail that a record holds, in bytes; a larger one is a blob.
const MaxMail = 48 << 10

const mailOutTable Table = "mail-out"

func (m *MailOut) table() Table { return mailOutTable }
func (m *MailOut) key() key     { return key("").num(m.ID) }

func (m *MailOut) entries() []Entry {
	out := []Entry{{byChat, string(key("").num(m.Ticket).num(m.ID))}}
	if m.Chat != 0 { // chats and tickets share one sequence of numbers
		out = append(out, Entry{byChat, string(chatKey(m.Chat).num(m.ID))})
	}
	switch m.State {
	case OutQueued, OutDeferred:
		out = append(out, Entry{byTime, string(key("").num(uint64(max(m.HoldUntil, m.NotBefore))).num(m.ID))})
	case OutClaimed, OutDot, OutUnsure:
		out = append(out, Entry{byState, string(key("").num(m.ID))})
	}
	out = append(out, expiry(m.expires())...)
	if m.Blob != "" {
		out = append(out, hashEntry(m.Blob))
	}
	return append(out, Entry{byMessage, string(key("").word(m.MessageID))})
}

// reply is the reply to a command about the mail: its Value is the mail's state.
func (m *MailOut) reply() Reply {
	return Reply{Ticket: m.Ticket, Entry: m.Entry, Mail: m.ID, Value: string(m.State)}
}

func (s *state) mailOut(id uint64) *MailOut {
	if id == 0 {
		return nil
	}
	return get[MailOut](s, key("").num(id))
}

// over reports whether a mail was delivered or given up.
func (m *MailOut) over() bool {
	return m.State == OutSent || m.State == OutFailed || m.State == OutUndone
}

// queueMail numbers a new mail and puts it into the outbox.
func (s *state) queueMail(m MailOut) *MailOut {
	s.meta.Mail++
	m.ID, m.State, m.QueuedAt = s.meta.Mail, OutQueued, s.now
	put(s, &m)
	return &m
}

// removeMail deletes a mail and releases its file.
func (s *state) removeMail(m *MailOut) {
	remove(s, m)
	s.releaseFiles(m.Blob)
}

// ComposeMail fixes the bytes of a mail that an entry requests. The leader's bridge proposes it: the mail contains the entry's
// number, which is known only after the entry was committed. Each entry has one mail; a repeat answers with the same one (the
// reply's Mail) and changes nothing.
type ComposeMail struct {
	Ticket    uint64
	Entry     uint64
	MessageID string
	Date      Time
	From      string
	Body      []byte // or, if larger than MaxMail:
	Blob      string // its hash, once a majority has it
}

func (x *ComposeMail) refers() []string { return []string{x.Blob} }

func (x *ComposeMail) apply(s *state) (Reply, error) {
	switch {
	case !plain(x.MessageID, maxMessageID):
		return Reply{}, refuseField(Invalid, "message_id")
	case len(x.Body) > MaxMail || (len(x.Body) == 0) == (x.Blob == "") || checkShort(x.Blob, "blob", 64) != nil:
		return Reply{}, refuseField(Invalid, "body")
	case checkShort(x.From, "from", 320) != nil:
		return Reply{}, refuseField(Invalid, "from")
	}
	t, e := get[Ticket](s, ticketKey(x.Ticket)), get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	if t == nil || e == nil {
		return Reply{}, refuseField(NotFound, "entry")
	}

	if e.Mail != OutWanted {
		if e.MailID == 0 {
			return Reply{}, refuseField(Over, "entry")
		}
		return Reply{Ticket: x.Ticket, Entry: x.Entry, Mail: e.MailID, Value: string(e.Mail)}, nil
	}
	m := s.queueMail(MailOut{
		Ticket: x.Ticket, Entry: x.Entry, Purpose: e.Purpose, From: x.From, To: e.Recipients,
		MessageID: x.MessageID, Date: x.Date, Body: x.Body, Blob: x.Blob, HoldUntil: e.HoldUntil,
	})
	e.Mail, e.MailID, e.MessageID = OutQueued, m.ID, x.MessageID
	put(s, e)
	return m.reply().and(s.emitTicket(t, Event{Kind: MailQueued, Entry: e.N, Staff: e.By, Ref: m.ID})), nil
}
