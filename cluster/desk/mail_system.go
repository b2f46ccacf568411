// SPDX-License-Identifier: Apache-2.0

package desk

// MailNotice is the purpose of an email outside any ticket, such as an invitation or a password
// reset.
const MailNotice MailPurpose = "notice"

// noticeTTL is how long a notice is stored: the longest lifetime of a one-time link that it may
// contain.
const noticeTTL = maxLinkTTL

// expires returns when an email is deleted, or 0 if it lives as long as its ticket. A staff
// notification is deleted earlier if its ticket is.
func (m *MailOut) expires() Time {
	if m.Purpose != MailNotice && m.Purpose != MailStaff {
		return 0
	}
	return m.QueuedAt.Add(noticeTTL)
}

// SystemMail is an email that belongs to no ticket, such as an invitation, before the mail service has
// composed it.
type SystemMail struct {
	To      string // address
	Name    string // the recipient's name
	Subject string
	Text    string
	ID      string // alphanumeric idempotency key; "" = generate one
	Chat    uint64 // the chat that it is about, and is erased with; 0 = none

	// Deadline is when the link or code in the email stops working. If the email is still queued then, it
	// expires. 0 = the default, see MailOut.Stale.
	Deadline Time
}

// QueueSystemMail adds an email outside any ticket to the outbox. The result's Mail is its ID. Reading
// it requires ManageStaff.
type QueueSystemMail struct {
	To        string
	From      string // envelope sender (MAIL FROM)
	MessageID string
	Date      Time
	Body      []byte // the full RFC 5322 message with CRLF
	Chat      uint64 `since:"6"` // see SystemMail.Chat
	Deadline  Time   `since:"6"` // see SystemMail.Deadline
}

func (x *QueueSystemMail) apply(s *state) (Result, error) {
	switch {
	case !isPlainText(x.To, 254):
		return Result{}, refuseField(Invalid, FieldTo)
	case checkShort(x.From, "from", 320) != nil:
		return Result{}, refuseField(Invalid, "from")
	case !isPlainText(x.MessageID, maxMessageID):
		return Result{}, refuseField(Invalid, "message_id")
	case len(x.Body) == 0 || len(x.Body) > MaxMail:
		return Result{}, refuseField(Invalid, "body")
	}
	if chat := get[Chat](s, chatKey(x.Chat)); chat != nil && chat.Erased() {
		return Result{}, refuseErased()
	}

	m := s.queueMail(MailOut{
		Purpose: MailNotice, Chat: x.Chat, From: x.From, To: []string{x.To}, MessageID: x.MessageID,
		Date: x.Date, Body: x.Body, Deadline: x.Deadline,
	})
	return m.reply().and(s.emit(Event{Kind: MailQueued, Ref: m.ID})), nil
}

// notificationByID returns the notice or staff notification with a Message-ID, or nil.
func notificationByID(src ReadTx, messageID string) *MailOut {
	m := scanFirst[MailOut](src, Range{Index: byMessage, Prefix: string(key("").word(messageID))})
	if m == nil || (m.Purpose != MailNotice && m.Purpose != MailStaff) {
		return nil
	}
	return m
}

// systemMailsOf lists the transcript links and verification codes that were mailed for a chat.
func systemMailsOf(src ReadTx, chat uint64) []*MailOut {
	return scan[MailOut](src, Range{Index: byChat, Prefix: string(chatKey(chat))})
}

// mayReadMail reports whether the actor may read an outgoing email. That requires access to its
// ticket or, for a notice, ManageStaff.
func (r Reader) mayReadMail(m *MailOut) bool {
	if m.Purpose == MailNotice {
		return Can(*r.who, ManageStaff, AccessObject{})
	}
	t := load[Ticket](r.src, ticketKey(m.Ticket))
	return t != nil && r.canReadTicket(t)
}
