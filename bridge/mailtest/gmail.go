// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-smtp"
)

// StartGmail starts a fake Gmail server. Sources are cited where it differs from Dovecot.
func StartGmail(t testing.TB) *FakeServer {
	t.Helper()
	return start(t, profile{
		name: "gmail",
		// developers.google.com/workspace/gmail/imap/xoauth2-protocol
		challenge: `{"status":"400","schemes":"Bearer","scope":"https://mail.google.com/"}`,
		imap: imapProfile{
			caps: imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapUIDPlus: {}, imap.CapMove: {}, imap.CapNamespace: {}, imap.CapChildren: {}, imap.CapSpecialUse: {}, imap.CapESearch: {}},
			// developers.google.com/workspace/gmail/imap/imap-extensions
			extension: "X-GM-EXT-1",
			// support.google.com/mail/answer/7126229: 15 connections; the answer is in
			// github.com/zone-eu/wildduck/issues/35.
			connections: 15,
			tooMany: &imap.Error{
				Type: imap.StatusResponseTypeNo,
				Code: imap.ResponseCodeAlert,
				Text: "Too many simultaneous connections. (Failure)",
			},
			refusal: &imap.Error{
				Type: imap.StatusResponseTypeNo,
				Code: imap.ResponseCodeAuthenticationFailed,
				Text: "Invalid credentials (Failure)",
			},
			// github.com/ljmerza/ha-email-sensor/issues/16
			throttled: func(time.Duration) *imap.Error {
				return &imap.Error{
					Type: imap.StatusResponseTypeNo,
					Code: "OVERQUOTA",
					Text: "Account exceeded command or bandwidth limits. (Failure)",
				}
			},
			flags:    []imap.Flag{imap.FlagAnswered, imap.FlagFlagged, imap.FlagDraft, imap.FlagDeleted, imap.FlagSeen},
			keywords: true,
			expunges: true,
		},
		smtp: smtpProfile{
			size: 35882577,
			refusal: &smtp.SMTPError{
				Code:         535,
				EnhancedCode: smtp.EnhancedCode{5, 7, 8},
				Message:      "Username and Password not accepted.",
			},
			submit: gmailSubmit,
			bounce: func(from, to string, raw []byte) []byte {
				return buildDSN("Mail Delivery Subsystem <mailer-daemon@googlemail.com>", "Delivery Status Notification (Failure)", to, "5.1.1",
					"550-5.1.1 The email account that you tried to reach does not exist.", raw, from, "X-Failed-Recipients: "+to)
			},
		},
		// developers.google.com/workspace/gmail/imap/imap-extensions
		folders: []folderKind{
			{"INBOX", ""},
			{"[Gmail]/All Mail", imap.MailboxAttrAll},
			{"[Gmail]/Drafts", imap.MailboxAttrDrafts},
			{"[Gmail]/Sent Mail", imap.MailboxAttrSent},
			{"[Gmail]/Spam", imap.MailboxAttrJunk},
			{"[Gmail]/Starred", imap.MailboxAttrFlagged},
			{"[Gmail]/Trash", imap.MailboxAttrTrash},
		},
		stamp: func(from, to string, _ []byte) string {
			return "Delivered-To: " + to + "\r\nReceived: by 2002:a05:6402:1 with SMTP id x; " + time.Now().Format(time.RFC1123Z) + "\r\nReturn-Path: <" + from + ">\r\n"
		},
	})
}

// gmailSubmit accepts a submitted message.
func gmailSubmit(s *FakeServer, a *account, _ string, raw []byte) ([]byte, *smtp.SMTPError) {
	// An address that the account may not use is replaced (github.com/gophish/gophish/issues/1311).
	if s.account(addressOf(field(raw, "From"))) != a {
		raw = setField(raw, "From", "<"+a.address+">", "X-Google-Original-From")
	}
	return raw, &smtp.SMTPError{
		Code:         250,
		EnhancedCode: smtp.EnhancedCode{2, 0, 0},
		Message:      "OK " + time.Now().Format("1136214245") + " x - gsmtp",
	}
}
