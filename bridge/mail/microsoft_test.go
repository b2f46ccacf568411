// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestClassifyRulesAndSubjects(t *testing.T) {
	const (
		rule       = "Auto-Submitted: auto-generated\nX-MS-Exchange-Generated-Message-Source: Mailbox Rules Agent\n"
		ownRule    = rule + "X-MS-Exchange-Inbox-Rules-Loop: ann@reader.example\n"
		otherRule  = rule + "X-MS-Exchange-Inbox-Rules-Loop: front@library.example\n"
		redirected = otherRule + "Resent-From: <front@library.example>\n"
	)

	for want, headers := range map[desk.MailKind][]string{
		desk.MailHuman: {
			redirected + "Subject: Re: Maps",
			redirected + "X-Auto-Response-Suppress: DR, OOF, AutoReply\nSubject: Semester loans",
			otherRule + "Subject: Maps",
			ownRule + "Subject: FW: Maps",
			"Subject: Auto-archiving of theses", "Subject: Auto - repair manuals", "Subject: Auto",
			"Subject: Auto: wo kann ich parken?", "Subject: Autoreply-Funktion", "Subject: Out-of-office-hours returns",
		},
		desk.MailAuto: {
			rule + "Subject: Re: Maps",
			ownRule + "Subject: Re: Maps",
			ownRule + "Subject: FW: Automatic reply: Maps",
			otherRule + "In-Reply-To: <1@a>\nX-MS-Exchange-Parent-Message-Id: <1@a>",
			redirected + "Subject: [EXTERNAL] Automatic reply: Maps",
			redirected + "Auto-Submitted: auto-replied",
			redirected + "X-Auto-Response-Suppress: All",
			redirected + "Return-Path: <>",
			redirected + ownRule + "Subject: Re: Maps",
			"Auto-Submitted: auto-generated\nResent-From: <front@library.example>",
			"Subject: Auto: Maps [#4]", "Subject: AUTO: Ann Lee is away", "Subject: Out of office - back on Monday",
		},
	} {
		for _, header := range headers {
			m := parse(t, "From: ann@reader.example\n"+header+"\n\nx")
			if got := Classify(m, OwnIdentity{}).Kind; got != want {
				t.Errorf("%q: got %s, want %s", header, got, want)
			}
		}
	}
}
