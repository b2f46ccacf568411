// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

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
	ruleReplied := sentByRule(m.Header) && !passedOnByRule(m)
	fromDesk := m.Header.Has("X-Refdesk-Instance") // refdesk never marks what staff write
	return (generated && null) || unattended || ruleReplied || fromDesk || subjectLooksAutomatic(m)
}

// IsAnnouncement reports whether m has the fields of a newsletter or a system's notification.
func (m *Message) IsAnnouncement() bool {
	return hasListFields(m.Header) || markedGenerated(m.Header) || nullSender(m)
}

// generatedKeywords are the values of Auto-Submitted that do not mean an automatic reply.
var generatedKeywords = []string{"auto-generated", "auto-forwarded"}

func markedGenerated(h Header) bool {
	return slices.ContainsFunc(h.All("Auto-Submitted"), func(value string) bool {
		return slices.Contains(generatedKeywords, firstWord(value))
	})
}

// declaresAutoReply reports whether h has a field that only autoresponders write.
func declaresAutoReply(h Header) bool {
	for _, value := range h.All("Auto-Submitted") {
		if word := firstWord(value); word != "" && word != "no" && !slices.Contains(generatedKeywords, word) {
			return true
		}
	}

	for _, name := range []string{
		"X-Autoreply", "X-Autorespond", "X-Autoresponder", "X-Auto-Reply-From", "X-Mail-Autoreply", "X-Autoreply-From",
	} {
		if v := firstWord(h.Raw(name)); h.Has(name) && v != "no" && v != "false" {
			return true
		}
	}

	switch firstWord(h.Raw("Precedence")) {
	case "auto_reply", "auto-reply", "autoreply":
		return true
	}
	return strings.EqualFold(h.Raw("X-Precedence"), "auto_reply")
}

// subjectLooksAutomatic reports whether m has the subject of an automatic reply.
// X-Auto-Response-Suppress alone proves nothing, since Outlook also sets it on personal email.
func subjectLooksAutomatic(m *Message) bool {
	// Exchange adds "DR, OOF, AutoReply" and the like to any message that it passes on.
	suppress := firstWord(m.Header.Raw("X-Auto-Response-Suppress"))
	if suppress != "" && suppress != "dr," && awaySubject().MatchString(m.Subject) {
		return true
	}

	isReply := len(m.InReplyTo)+len(m.References) > 0 || anyTag().MatchString(m.Subject)
	return hasAutoSubject(m.Subject, isReply || markedGenerated(m.Header))
}
