// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
)

// Verdict is what Classify found.
type Verdict struct {
	Kind       desk.MailKind
	Out        uint64 // the outgoing mail that a bounce is about, if its token says so
	Recipients []Recipient
	ReturnedID string // Message-ID of the mail that a report is about
}

// AutoReply reports whether a program wrote the mail, other than to say that one could not be delivered.
func (v Verdict) AutoReply() bool {
	switch v.Kind {
	case desk.MailAuto, desk.MailDelivered, desk.MailOpened, desk.MailComplaint:
		return true
	}
	return false
}

// Ordinary reports whether the mail is neither a copy of one of ours nor a report on another.
func (v Verdict) Ordinary() bool { return v.Kind != desk.MailOwn && !v.Kind.IsReport() }

// Undelivered reports whether the mail says that another one did not arrive, for good or so far.
func (v Verdict) Undelivered() bool { return v.Kind == desk.MailBounce || v.Kind == desk.MailDelayed }

// Own is what Classify and Candidates have to know about the desk.
type Own struct {
	Keys      Keyring
	Addresses []string // the desk's own mailboxes
}

// Classify tells what wrote a mail. The first rule that fits decides.
func Classify(m *Message, own Own) Verdict {
	if ownCopy(m, own) {
		return Verdict{Kind: desk.MailOwn}
	}
	if v, ok := report(m, own); ok {
		return v
	}
	if v, ok := undeliverable(m, own); ok {
		return v
	}
	switch {
	case automatic(m):
		return Verdict{Kind: desk.MailAuto}
	case byList(m.Header):
		return Verdict{Kind: desk.MailList}
	}
	return Verdict{Kind: desk.MailHuman}
}

// ownCopy finds mails of ours that came back by a list, a forwarding or a self-copy.
func ownCopy(m *Message, own Own) bool {
	_, toPatron := own.Keys.ParseMessageID(m.MessageID)
	_, toStaff := own.Keys.ParseStaffMessageID(m.MessageID)
	return (toPatron || toStaff) && slices.ContainsFunc(own.Addresses, m.FromAddress().Same)
}

// automatic finds mail of programs (RFC 3834 §5 and what came before it). X-Auto-Response-Suppress proves nothing by
// itself: Outlook puts it on mail of people.
func automatic(m *Message) bool {
	h := m.Header
	generated := false
	for _, value := range h.All("Auto-Submitted") {
		switch firstWord(value) {
		case "", "no":
		case "auto-generated", "auto-forwarded":
			generated = true
		default:
			return true
		}
	}
	if generated && !passedOnByRule(m) {
		return true
	}

	for _, name := range []string{"X-Autoreply", "X-Autorespond", "X-Autoresponder", "X-Auto-Reply-From", "X-Mail-Autoreply", "X-Autoreply-From"} {
		if v := firstWord(h.Raw(name)); h.Has(name) && v != "no" && v != "false" {
			return true
		}
	}
	switch firstWord(h.Raw("Precedence")) {
	case "auto_reply", "auto-reply", "autoreply":
		return true
	}
	if strings.EqualFold(h.Raw("X-Precedence"), "auto_reply") || nullSender(m) {
		return true
	}

	// Exchange adds "DR, OOF, AutoReply" and the like to any message that it passes on.
	suppress := firstWord(h.Raw("X-Auto-Response-Suppress"))
	if suppress != "" && suppress != "dr," && awaySubject().MatchString(m.Subject) {
		return true
	}

	isReply := len(m.InReplyTo)+len(m.References) > 0 || anyTag().MatchString(m.Subject)
	return hasAutoSubject(m.Subject, isReply || generated)
}

// AutoSubmitted reports whether the message must get no automatic response (RFC 3834 §2). A person
// may have written it all the same, if a mailbox rule passed it on.
func (m *Message) AutoSubmitted() bool {
	value := firstWord(m.Header.Raw("Auto-Submitted"))
	return value != "" && value != "no"
}

// byList finds mail that came over a list.
func byList(h Header) bool {
	switch firstWord(h.Raw("Precedence")) {
	case "bulk", "junk", "list":
		return true
	}
	return h.Has("List-Id") || h.Has("List-Unsubscribe") || h.Has("X-Campaign-Id")
}

// Hops counts the servers that a mail passed, and the desks that answered each other in it: whoever takes mail in stops
// at some number, because a mail that goes round would go round for ever.
func (m *Message) Hops() (servers, desks int) {
	desks, err := strconv.Atoi(strings.TrimSpace(m.Header.Raw("X-Refdesk-Hop")))
	if err != nil || desks < 0 {
		desks = 0
	}
	return len(m.Header.All("Received")), desks
}

func firstWord(s string) string {
	s, _, _ = strings.Cut(s, ";")
	s, _, _ = strings.Cut(strings.TrimSpace(s), " ")
	return strings.ToLower(s)
}

// nullSender reports whether the envelope's sender was the null one, as far as the header still tells.
func nullSender(m *Message) bool {
	v := strings.TrimSpace(m.Header.Raw("Return-Path"))
	return v == "<>" || v == "" && m.Header.Has("Return-Path")
}
