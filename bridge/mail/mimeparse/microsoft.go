// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"slices"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// MicrosoftServID is the authserv-id of Microsoft 365. Many of its fields have none at all.
const MicrosoftServID = "mx.microsoft.com"

var (
	// microsoftHosts are the domains of Exchange Online's servers in Received fields.
	microsoftHosts = []string{"outlook.com", "outlook.office365.com", "prod.exchangelabs.com"}

	// The gateways through which mail enters and leaves a tenant.
	microsoftInbound  = []string{"mail.protection.outlook.com"}
	microsoftOutbound = []string{"outbound.protection.outlook.com"}

	mailboxSubmission = lazyregexp.New(`(?i)\bwith\s+mapi\b|\(\[?fe80:`)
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
	internal := len(authAs) == 1 && mailtext.FirstWord(authAs[0]) == "internal"
	if !trust.Microsoft || !trust.Internal || !internal {
		return false
	}

	otherSender := slices.ContainsFunc(ParseAddressList(h.All("Sender")), func(a Address) bool {
		return !a.Same(m.FromAddress().Addr)
	})
	resubmitted := otherSender || h.Has("Resent-From") || SentByRule(h)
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

// SentByRule reports whether an Exchange inbox rule or out-of-office setting sent the message.
func SentByRule(h Header) bool {
	source := strings.ToLower(h.Raw("X-MS-Exchange-Generated-Message-Source"))
	return h.Has("X-MS-Exchange-Inbox-Rules-Loop") || strings.Contains(source, "mailbox rules agent")
}
