// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"
	"testing"

	"refdesk/bridge/mail/mimeparse"
)

// FuzzWriter checks that the author extracted from a form or forward is empty or contains an @.
func FuzzWriter(f *testing.F) {
	f.Add("Name: Mara\nE-mail:\nmara@patron.test\nMessage: Hello", "Contact")
	f.Add("Begin forwarded message:\n\n> From: Mara\n> <mara@patron.test>\n> Subject: Loans\n\nHello", "Fwd: Loans")
	f.Fuzz(func(t *testing.T, text, subject string) {
		m := &Message{Text: text, Subject: subject}
		typed, _ := m.FormSubmission()
		for _, who := range []mimeparse.Address{typed, m.ForwardedFrom()} {
			if who.Addr != "" && !strings.Contains(who.Addr, "@") {
				t.Errorf("%q names %q", text, who.Addr)
			}
		}

		if !SameSubject(subject, subject) {
			t.Errorf("%q is new beside itself", subject)
		}
	})
}
