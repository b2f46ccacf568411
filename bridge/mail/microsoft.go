// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// MicrosoftServID is the authserv-id of Microsoft 365. Many of its fields have none at all.
const MicrosoftServID = "mx.microsoft.com"

var (
	// microsoftHosts are the domains of Exchange Online's servers in Received fields.
	microsoftHosts = []string{"outlook.com", "outlook.office365.com", "prod.exchangelabs.com"}

	// The gateways through which mail enters and leaves a tenant.
	microsoftInbound  = []string{"mail.protection.outlook.com"}
	microsoftOutbound = []string{"outbound.protection.outlook.com"}

	mailboxSubmission = pattern(`(?i)\bwith\s+mapi\b|\(\[?fe80:`)
)

// microsoftHop classifies a Received field written by the Exchange Online server by. The name after
// "from" is the client's own HELO, so a gateway's field is external whatever name it shows.
func microsoftHop(received, by string) hop {
	from := receivedFrom().FindStringSubmatch(received)

	switch {
	case from == nil, inDomains(by, microsoftInbound):
		return hopExternal
	case !inDomains(from[1], microsoftHosts), inDomains(from[1], microsoftOutbound):
		return hopExternal
	case mailboxSubmission().MatchString(received):
		return hopSubmission
	}
	return hopTenant
}

// compositePass reports whether Microsoft's composite authentication accepted the sender. It can
// overrule a DMARC failure, for example behind a gateway, but rests partly on reputation and so
// proves nothing. A second compauth result would have been injected.
func (a AuthResults) compositePass() bool {
	var results []string
	for _, r := range a.Results {
		if r.Method == "compauth" {
			results = append(results, r.Result)
		}
	}
	return (a.ServID == "" || a.ServID == MicrosoftServID) && slices.Equal(results, []string{"pass"})
}

// SentWithinTenant reports whether trust.Internal is set, and the author submitted m from a mailbox
// in our own Microsoft 365 tenant.
//
// Exchange removes X-MS-Exchange-Organization fields from outside mail. However, connectors can
// declare any mail internal, and a rule resubmits another author's message, so the Received fields
// must also lead straight to a mailbox.
func SentWithinTenant(m *Message, trust AuthTrust) bool {
	h := m.Header
	authAs := h.All("X-MS-Exchange-Organization-AuthAs")
	internal := len(authAs) == 1 && firstWord(authAs[0]) == "internal"
	if !trust.Microsoft || !trust.Internal || !internal {
		return false
	}

	otherSender := slices.ContainsFunc(parseAddressList(h.All("Sender")), func(a Address) bool {
		return !a.Same(m.FromAddress().Addr)
	})
	resubmitted := otherSender || h.Has("Resent-From") || sentByRule(h)
	if resubmitted || m.trustedResult(trust, AuthResults.evaluate) == desk.AuthFail {
		return false
	}

	chain := h.All("Received")
	for i, received := range chain {
		if kind := trust.hop(received); kind != hopTenant {
			return kind == hopSubmission && i == len(chain)-1
		}
	}
	return false
}

// sentByRule reports whether an Exchange inbox rule or out-of-office setting sent the message.
func sentByRule(h Header) bool {
	source := strings.ToLower(h.Raw("X-MS-Exchange-Generated-Message-Source"))
	return h.Has("X-MS-Exchange-Inbox-Rules-Loop") || strings.Contains(source, "mailbox rules agent")
}

// passedOnByRule reports whether an Exchange inbox rule redirected or forwarded a person's message.
// Exchange marks those as auto-generated, just as it marks its out-of-office replies.
func passedOnByRule(m *Message) bool {
	h := m.Header
	from := m.FromAddress()
	mailboxes := parseAddressList(h.All("X-MS-Exchange-Inbox-Rules-Loop"))
	if !sentByRule(h) {
		return false
	}

	// Exchange's automatic replies suppress all responses.
	if firstWord(h.Raw("X-Auto-Response-Suppress")) == "all" || desk.IsNoReplyAddress(from.Addr) {
		return false
	}

	// A rule in the sender's own mailbox has either replied or forwarded.
	if slices.ContainsFunc(mailboxes, func(a Address) bool { return from.Same(a.Addr) }) {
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
