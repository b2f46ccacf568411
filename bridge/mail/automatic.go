// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// isAutomatic reports whether m looks automatically generated (RFC 3834 §5 and older conventions).
func isAutomatic(m *Message) bool {
	generated := markedGenerated(m.Header) && !passedOnByRule(m)
	return generated || declaresAutoReply(m.Header) || nullSender(m) || subjectLooksAutomatic(m)
}

// CertainlyAutomatic reports whether there is firm evidence that no person wrote m. Classify also
// accepts mere hints, which are enough to withhold a response but not to ignore a message.
func (m *Message) CertainlyAutomatic() bool {
	if declaresAutoReply(m.Header) {
		return true
	}

	// Help desks mark what their agents write as auto-generated, and some forwarders drop the
	// envelope sender, so either needs a second sign.
	generated := markedGenerated(m.Header)
	null := nullSender(m)
	if !generated && !null {
		return false
	}

	unattended := desk.IsNoReplyAddress(m.FromAddress().Addr) || fromDaemon(m)
	ruleReplied := mimeparse.SentByRule(m.Header) && !passedOnByRule(m)
	fromDesk := m.Header.Has("X-Refdesk-Instance") // refdesk never marks what staff write
	return (generated && null) || unattended || ruleReplied || fromDesk || subjectLooksAutomatic(m)
}

// IsAnnouncement reports whether m has the fields of a newsletter or a system's notification.
func (m *Message) IsAnnouncement() bool {
	return hasListFields(m.Header) || markedGenerated(m.Header) || nullSender(m)
}

// generatedKeywords are the values of Auto-Submitted that do not mean an automatic reply.
var generatedKeywords = []string{"auto-generated", "auto-forwarded"}

func markedGenerated(h mimeparse.Header) bool {
	return slices.ContainsFunc(h.All("Auto-Submitted"), func(value string) bool {
		return slices.Contains(generatedKeywords, mailtext.FirstWord(value))
	})
}

// declaresAutoReply reports whether h has a field that only autoresponders write.
func declaresAutoReply(h mimeparse.Header) bool {
	for _, value := range h.All("Auto-Submitted") {
		if word := mailtext.FirstWord(value); word != "" && word != "no" && !slices.Contains(generatedKeywords, word) {
			return true
		}
	}

	for _, name := range []string{
		"X-Autoreply", "X-Autorespond", "X-Autoresponder", "X-Auto-Reply-From", "X-Mail-Autoreply", "X-Autoreply-From",
	} {
		if v := mailtext.FirstWord(h.Raw(name)); h.Has(name) && v != "no" && v != "false" {
			return true
		}
	}

	switch mailtext.FirstWord(h.Raw("Precedence")) {
	case "auto_reply", "auto-reply", "autoreply":
		return true
	}
	return strings.EqualFold(h.Raw("X-Precedence"), "auto_reply")
}

// subjectLooksAutomatic reports whether m has the subject of an automatic reply.
// X-Auto-Response-Suppress alone proves nothing, since Outlook also sets it on personal email.
func subjectLooksAutomatic(m *Message) bool {
	// Exchange adds "DR, OOF, AutoReply" and the like to any message that it passes on.
	suppress := mailtext.FirstWord(m.Header.Raw("X-Auto-Response-Suppress"))
	if suppress != "" && suppress != "dr," && awaySubject().MatchString(m.Subject) {
		return true
	}

	isReply := len(m.InReplyTo)+len(m.References) > 0 || anyTag().MatchString(m.Subject)
	return hasAutoSubject(m.Subject, isReply || markedGenerated(m.Header))
}

// passedOnByRule reports whether an Exchange inbox rule redirected or forwarded a person's message.
// Exchange marks those as auto-generated, just as it marks its out-of-office replies.
func passedOnByRule(m *Message) bool {
	h := m.Header
	from := m.FromAddress()
	mailboxes := mimeparse.ParseAddressList(h.All("X-MS-Exchange-Inbox-Rules-Loop"))
	if !mimeparse.SentByRule(h) {
		return false
	}

	// Exchange's automatic replies suppress all responses.
	if mailtext.FirstWord(h.Raw("X-Auto-Response-Suppress")) == "all" || desk.IsNoReplyAddress(from.Addr) {
		return false
	}

	// A rule in the sender's own mailbox has either replied or forwarded.
	if slices.ContainsFunc(mailboxes, func(a mimeparse.Address) bool { return from.Same(a.Addr) }) {
		prefix := forwardSubject().FindString(m.Subject)
		return prefix != "" && !hasAutoSubject(m.Subject[len(prefix):], true)
	}
	if h.Has("Resent-From") {
		return true
	}

	// The rule's mailbox may be an alias of the sender's. A reply answers the message that triggered it.
	parent := strings.TrimSpace(h.Raw("X-MS-Exchange-Parent-Message-Id"))
	return len(mailboxes) > 0 && !slices.Contains(m.InReplyTo, parent)
}
