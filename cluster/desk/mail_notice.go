// SPDX-License-Identifier: Apache-2.0

package desk

// MailNotice is a mail that belongs to no ticket: an invitation, a forgotten password.
const MailNotice MailPurpose = "notice"

// noticeLife is how long the desk keeps a notice. A notice may hold a one-time link, which holds no longer than this.
const noticeLife = maxLink

// expires returns when a mail is deleted; 0 = with its ticket. One to staff about a ticket goes with the ticket if that is earlier.
func (m *MailOut) expires() Time {
	if m.Purpose != MailNotice && m.Purpose != MailStaff {
		return 0
	}
	return m.QueuedAt.Add(noticeLife)
}

// Letter is a mail that belongs to no ticket, such as an invitation, before the mail service has composed it.
type Letter struct {
	To      string // address
	Name    string // of who gets it
	Subject string
	Text    string
	ID      string // letters and digits; a letter with an ID that was used before isn't sent again; "" = a new one
	Chat    uint64 // the chat that it is about, and is erased with; 0 = none

	// Deadline is when the link or code in the letter stops working. If the letter is still queued
	// then, it expires. 0 = the default, see MailOut.Stale.
	Deadline Time
}

// QueueNotice puts a mail that belongs to no ticket into the outbox, from which it is sent like every other. The reply's Mail
// is its number. Only those who manage staff may read it.
type QueueNotice struct {
	To        string
	From      string // the envelope's sender
	MessageID string
	Date      Time
	Body      []byte // RFC 5322, whole, with CRLF
	Chat      uint64 `since:"6"` // see Letter.Chat
	Deadline  Time   `since:"6"` // see Letter.Deadline
}

func (x *QueueNotice) apply(s *state) (Reply, error) {
	switch {
	case !plain(x.To, 254):
		return Reply{}, refuseField(Invalid, "to")
	case checkShort(x.From, "from", 320) != nil:
		return Reply{}, refuseField(Invalid, "from")
	case !plain(x.MessageID, maxMessageID):
		return Reply{}, refuseField(Invalid, "message_id")
	case len(x.Body) == 0 || len(x.Body) > MaxMail:
		return Reply{}, refuseField(Invalid, "body")
	}
	if chat := get[Chat](s, chatKey(x.Chat)); chat != nil && chat.Erased() {
		return Reply{}, refuseErased()
	}

	m := s.queueMail(MailOut{
		Purpose: MailNotice, Chat: x.Chat, From: x.From, To: []string{x.To}, MessageID: x.MessageID,
		Date: x.Date, Body: x.Body, Deadline: x.Deadline,
	})
	return m.reply().and(s.emit(Event{Kind: MailQueued, Ref: m.ID})), nil
}

// lettersOf lists the transcript links and verification codes that were mailed for a chat.
func lettersOf(src Source, chat uint64) []*MailOut {
	return scan[MailOut](src, Range{Index: byChat, Prefix: string(chatKey(chat))})
}

// readsMail reports whether the actor may read an outgoing mail: by its ticket, or a notice as who manages staff.
func (r Reader) readsMail(m *MailOut) bool {
	if m.Purpose == MailNotice {
		return Can(*r.who, ManageStaff, Object{})
	}
	t := load[Ticket](r.src, ticketKey(m.Ticket))
	return t != nil && r.handles(t)
}
