// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strconv"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// Verdict is the result of Classify.
type Verdict struct {
	Kind       desk.MailKind
	Out        uint64 // ID of the bounced message, from the VERP address
	Recipients []Recipient
	ReturnedID string // Message-ID of the mail that a report is about
}

// AutoReply reports whether the message is automatic, but not a bounce or delay notice.
func (v Verdict) AutoReply() bool {
	switch v.Kind {
	case desk.MailAuto, desk.MailDelivered, desk.MailOpened, desk.MailComplaint:
		return true
	}
	return false
}

// Ordinary reports whether the message is neither a copy of our own nor a report.
func (v Verdict) Ordinary() bool { return v.Kind != desk.MailOwn && !v.Kind.IsReport() }

// Undelivered reports whether the message is a bounce or a delay notice.
func (v Verdict) Undelivered() bool { return v.Kind == desk.MailBounce || v.Kind == desk.MailDelayed }

// OwnIdentity identifies the desk's own tokens and addresses.
type OwnIdentity struct {
	Keys      Keyring
	Addresses []string // the desk's own mailboxes
}

// Classify determines what kind of message m is. The first matching rule wins.
func Classify(m *Message, own OwnIdentity) Verdict {
	if isOwnCopy(m, own) {
		return Verdict{Kind: desk.MailOwn}
	}
	if v, ok := parseReport(m, own); ok {
		return v
	}
	if v, ok := textBounce(m, own); ok {
		return v
	}

	switch {
	case isAutomatic(m):
		return Verdict{Kind: desk.MailAuto}
	case isListMail(m.Header):
		return Verdict{Kind: desk.MailList}
	}
	return Verdict{Kind: desk.MailHuman}
}

// isOwnCopy reports whether m is our own message, returned by a list, a forward or a Bcc.
func isOwnCopy(m *Message, own OwnIdentity) bool {
	_, toPatron := own.Keys.ParseMessageID(m.MessageID)
	_, toStaff := own.Keys.ParseStaffMessageID(m.MessageID)
	return (toPatron || toStaff) && slices.ContainsFunc(own.Addresses, m.FromAddress().Same)
}

// AutoSubmitted reports whether the message must get no automatic response (RFC 3834 §2). A person
// may have written it all the same, if a mailbox rule passed it on.
func (m *Message) AutoSubmitted() bool {
	value := mailtext.FirstWord(m.Header.Raw("Auto-Submitted"))
	return value != "" && value != "no"
}

// isListMail reports whether h has mailing list or bulk mail fields.
func isListMail(h mimeparse.Header) bool {
	switch mailtext.FirstWord(h.Raw("Precedence")) {
	case "bulk", "junk", "list":
		return true
	}
	return hasListFields(h)
}

func hasListFields(h mimeparse.Header) bool {
	return h.Has("List-Id") || h.Has("List-Unsubscribe") || h.Has("X-Campaign-Id")
}

// Hops returns the number of Received fields and the X-Refdesk-Hop count, for loop detection.
func (m *Message) Hops() (servers, desks int) {
	desks, err := strconv.Atoi(strings.TrimSpace(m.Header.Raw("X-Refdesk-Hop")))
	if err != nil || desks < 0 {
		desks = 0
	}
	return len(m.Header.All("Received")), desks
}

// nullSender reports whether Return-Path is the null sender.
func nullSender(m *Message) bool {
	v := strings.TrimSpace(m.Header.Raw("Return-Path"))
	return v == "<>" || (v == "" && m.Header.Has("Return-Path"))
}
