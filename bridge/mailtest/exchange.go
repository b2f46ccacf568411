// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"crypto/rand"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-smtp"
)

// StartExchange starts a fake Microsoft 365 server. Sources are cited where it differs from
// Dovecot.
func StartExchange(t testing.TB) *FakeServer {
	t.Helper()
	return start(t, profile{
		name: "exchange",
		imap: imapProfile{
			// github.com/jstedfast/MailKit/issues/1494 has a protocol log: MOVE, UIDPLUS and IDLE,
			// but no SPECIAL-USE or ESEARCH.
			caps: imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapUIDPlus: {}, imap.CapMove: {}, imap.CapNamespace: {}, imap.CapChildren: {}, imap.CapLiteralPlus: {}},
			// Connections beyond the limit behave as for ErrNotConnected
			// (github.com/mscdex/node-imap/issues/523).
			connections: 20,
			refusal:     &imap.Error{Type: imap.StatusResponseTypeNo, Text: "AUTHENTICATE failed."}, // MailKit/issues/849
			// github.com/simonrob/email-oauth2-proxy/issues/191
			throttled: func(left time.Duration) *imap.Error {
				return exchangeBad(fmt.Sprintf("Request is throttled. Suggested Backoff Time: %d milliseconds", left.Milliseconds()))
			},
			// MS-STANXIMAP §2.2.4 (V0005): clients can't define keywords; the only one that there
			// is is $MDNSent.
			flags: []imap.Flag{imap.FlagSeen, imap.FlagAnswered, imap.FlagFlagged, imap.FlagDeleted, imap.FlagDraft, "$MDNSent"},
			// MS-STANXIMAP V0039, github.com/ikvk/imap_tools/issues/181,
			// github.com/mscdex/node-imap/issues/214
			noKeyword: exchangeBad("Command Argument Error. 11"),
		},
		smtp: smtpProfile{
			size: 150 << 20,
			refusal: &smtp.SMTPError{
				Code:         535,
				EnhancedCode: smtp.EnhancedCode{5, 7, 3},
				Message:      "Authentication unsuccessful",
			},
			submit: exchangeSubmit,
			bounce: func(from, to string, raw []byte) []byte {
				return buildDSN("<postmaster@desk.test>", "Undeliverable: "+field(raw, "Subject"), to, "5.1.10", "550 5.1.10 RESOLVER.ADR.RecipientNotFound; Recipient not found", raw, from)
			},
		},
		folders: []folderKind{
			{"INBOX", ""},
			{"Archive", ""},
			{"Deleted Items", imap.MailboxAttrTrash},
			{"Drafts", imap.MailboxAttrDrafts},
			{"Junk Email", imap.MailboxAttrJunk},
			{"Sent Items", imap.MailboxAttrSent},
		},
		stamp: exchangeTrace,
	})
}

func exchangeBad(text string) *imap.Error {
	return &imap.Error{Type: imap.StatusResponseTypeBad, Text: text}
}

// exchangeSubmit checks the SendAs permission and accepts a submitted message.
func exchangeSubmit(s *FakeServer, a *account, from string, raw []byte) ([]byte, *smtp.SMTPError) {
	for _, address := range []string{addressOf(field(raw, "From")), from} {
		if s.account(address) != a && !slices.Contains(a.sendAs, address) {
			return nil, SendAsDenied(a.address, address)
		}
	}

	id := field(raw, "Message-ID")
	if s.personal {
		id = "<" + rand.Text() + "@A.eurprd01.prod.outlook.com>"
		raw = setField(raw, "Message-ID", id, "X-Microsoft-Original-Message-ID")
	}

	return raw, &smtp.SMTPError{
		Code:         250,
		EnhancedCode: smtp.EnhancedCode{2, 0, 0},
		Message:      "OK " + id + " [Hostname=A.EURPRD01.PROD.OUTLOOK.COM]",
	}
}

// SendAs allows a person to send as another address (Add-RecipientPermission -AccessRights SendAs).
func (s *FakeServer) SendAs(person, address string) {
	s.withAccount(person, func(a *account) { a.sendAs = append(a.sendAs, address) })
}

// Personal imitates a personal Outlook.com account, which replaces the Message-ID and returns the
// new one in the SMTP reply (git-send-email(1), --outlook-id-fix). Organisation accounts keep the
// ID.
func (s *FakeServer) Personal() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.personal = true
}

// Spoil sets whether a placeholder is returned for the messages now in a folder ("" = INBOX).
// Exchange does this for messages that it cannot convert or is still scanning
// (github.com/freescout-help-desk/freescout/issues/3203,
// github.com/zammad/zammad-admin-documentation/issues/568).
func (s *FakeServer) Spoil(address, folder string, spoilt bool) {
	s.withAccount(address, func(a *account) {
		for _, x := range a.folder(folder).items {
			x.spoilt = spoilt
		}
	})
}

// content returns the message, or its placeholder if it is spoilt.
func (m *item) content() []byte {
	if !m.spoilt {
		return m.raw
	}
	return fmt.Appendf(nil, "From: \"Microsoft Exchange Server\"\r\nSubject: Retrieval using the IMAP4 protocol failed for the following message: %d\r\n"+
		"MIME-Version: 1.0\r\nContent-Type: text/plain; charset=us-ascii\r\n\r\nThe server couldn't retrieve the following message:\r\n\r\nSubject: %q\r\nFrom: %s\r\n\r\n"+
		"The message hasn't been deleted. You might be able to view it using either Outlook or Outlook Web App.\r\n", m.uid, field(m.raw, "Subject"), field(m.raw, "From"))
}
