// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/bridge/mail/mimeparse"
)

// OwnCopyKind is what an email in a Sent folder is to the desk.
type OwnCopyKind string

// The kinds. They are stored in the index of a mailbox.
const (
	NotOwnCopy OwnCopyKind = ""       // a person or another program sent it
	TicketCopy OwnCopyKind = "ticket" // a reply, forward or acknowledgement; its Message-ID is not verified yet
	NoticeCopy OwnCopyKind = "notice" // a notice or staff notification
)

// resentFields mark an email that a person has redirected, which keeps the original's header (RFC 5322
// §3.6.6).
var resentFields = []string{"Resent-From", "Resent-Date", "Resent-To", "Resent-Message-ID"}

// OwnCopy classifies an email in a Sent folder by its own header, and returns the Message-ID that the desk
// gave it. instance is the desk's X-Refdesk-Instance.
func (m *Message) OwnCopy(instance string) (kind OwnCopyKind, messageID string) {
	if slices.ContainsFunc(resentFields, m.Header.Has) {
		return NotOwnCopy, ""
	}

	messageID = m.MessageID
	fromDesk := instance != "" && m.Header.Raw("X-Refdesk-Instance") == instance
	original := mimeparse.MessageIDs(m.Header.All("X-Microsoft-Original-Message-ID")) // Outlook.com replaces ours
	if fromDesk && len(original) > 0 {
		messageID = original[0]
	}

	switch {
	case ownID().MatchString(messageID):
		return TicketCopy, messageID
	case fromDesk && mailtext.FirstWord(m.Header.Raw("Auto-Submitted")) == "auto-generated":
		return NoticeCopy, messageID
	}
	return NotOwnCopy, ""
}
