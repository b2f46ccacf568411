// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// Each provider handles the account test, a question, replies, an attachment, an automatic reply and a
// bounce. Incoming mail ends up in Done, and outgoing mail is saved once in Sent.
func TestRoundTrip(t *testing.T) {
	for name, start := range sites() {
		t.Run(name, func(t *testing.T) {
			t.Parallel() // the servers keep a test waiting, not the processor
			w := newWay(t, start(t))
			if err := w.b.TestAccount(t.Context(), boss, "help"); err != nil {
				t.Fatal(err)
			}
			var found desk.MailTestResult
			testenv.Eventually(t, "the account is tested", func() bool {
				w.desk.Read(func(r desk.Reader) error {
					found = r.MailTestResult("help")
					return nil
				})
				return found.At != 0
			})
			if !found.Sent || !found.Arrived || found.Why != "" || found.Plus != desk.MailTestYes || found.Copies != w.copies {
				t.Errorf("the test has found %+v", found)
			}
			testenv.Eventually(t, "the findings are used, and the mailbox is read", func() bool {
				return w.b.savesSent(deskAddress) == (w.copies == desk.MailTestNo) && isReading(w.b, "help")
			})
			for _, folder := range []string{"", "Refdesk/Done", w.sent} {
				if left := w.mails(deskAddress, folder); len(left) != 0 {
					t.Errorf("%d mails of the test are left in %q", len(left), folder)
				}
			}

			w.inject("alice@patron.test", deskAddress, patronEmail("question", "May I renew a book?", "To: "+deskAddress, "Subject: Renewals"))
			w.waitForEntries(1, 1)
			receipt := w.waitForMail("alice@patron.test", 1)
			if receipt.FromAddress().Addr != deskAddress {
				t.Errorf("the receipt is from %s", receipt.FromAddress())
			}
			n := w.answer(1, "Yes, until Friday.")
			w.waitForState(1, n, desk.OutSent)
			answer := w.waitForMail("alice@patron.test", 2)
			if !strings.Contains(answer.Text, "until Friday") || !slices.Contains(answer.References, "<question@patron.test>") {
				t.Errorf("the answer is %q, references %q", answer.Text, answer.References)
			}

			reply := []string{"To: " + answer.ReplyTo[0].Addr, "Subject: Re: " + answer.Subject, "In-Reply-To: " + answer.MessageID}
			last := len(w.desk.Entries(1)) // before the reply goes out: the desk may have it at once
			w.inject("alice@patron.test", answer.ReplyTo[0].Addr, patronEmail("reply", "The red one.", reply...))
			if e := w.waitForEntries(1, last+1); e.Text != "The red one." || e.Held != "" {
				t.Errorf("the reply became %+v", e)
			}
			w.inject("alice@patron.test", answer.ReplyTo[0].Addr, patronEmail("file", "--a\n\nHere is its cover.\n--a\nContent-Type: image/png\nContent-Disposition: attachment; filename=cover.png\nContent-Transfer-Encoding: base64\n\niVBORw0KGgo=\n--a--",
				append(reply, "MIME-Version: 1.0", "Content-Type: multipart/mixed; boundary=a")...))
			if e := w.waitForEntries(1, last+2); e.Text != "Here is its cover." || len(e.Files) != 1 || e.Files[0].Name != "cover.png" {
				t.Errorf("the file became %+v", e)
			}
			w.inject("alice@patron.test", answer.ReplyTo[0].Addr, patronEmail("away", "I am away until Monday.", append(reply, "Auto-Submitted: auto-replied", "X-Auto-Response-Suppress: All")...))
			if e := w.waitForEntries(1, last+3); !e.Auto {
				t.Errorf("the absence note became %+v", e)
			}

			gone := w.desk.Ask("Gone", "gone@patron.test", "?")
			w.waitForState(gone, 2, desk.OutFailed)
			assertEntry(t, w.rig, gone, "bounced", "gone@patron.test")

			testenv.Eventually(t, "all that came lies in Done", func() bool {
				return len(w.mails(deskAddress, "")) == 0 && len(w.mails(deskAddress, "Refdesk/Done")) == 5
			})
			left := 0
			for _, ticket := range w.desk.Tickets() {
				left += len(w.desk.Mails(ticket.Number))
			}
			testenv.Eventually(t, "a copy of all that left is kept", func() bool { return len(w.mails(deskAddress, w.sent)) == left })
			if n := len(w.desk.Tickets()); n != 2 || left != 3 {
				t.Errorf("%d tickets and %d mails, want 2 and 3", n, left)
			}
		})
	}
}

// Mail resumes without loss or duplicates after credential failures, throttling, a moved folder, a
// UIDVALIDITY change and a connection limit.
func TestRoundTripWithFaults(t *testing.T) {
	testenv.SkipIfShort(t)
	all := sites()
	all["Dovecot"] = func(t *testing.T) *site {
		return newDovecotSite(t, "mail_max_userip_connections = 2") // the reader and the sweeper
	}

	for name, start := range all {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWay(t, start(t))
			n := 0
			goesOn := func(after string) {
				t.Helper()
				n++
				w.inject("alice@patron.test", deskAddress, patronEmail(fmt.Sprint(n), after, "To: "+deskAddress, "Subject: "+after))
				if e := w.waitForEntries(uint64(n), 1); e.Text != after {
					t.Errorf("after %s, the ticket is %+v", after, e)
				}
				w.waitForState(uint64(n), w.answer(uint64(n), "Yes."), desk.OutSent)
				testenv.Eventually(t, "the inbox is empty after "+after, func() bool { return len(w.mails(deskAddress, "")) == 0 })
			}

			goesOn("nothing")
			if w.revoke != nil {
				w.revoke()
				w.hangUp()
				goesOn("an expired token")
			}

			if w.setPassword != nil {
				w.setPassword("new")
				w.hangUp()
				w.waitForProblem("authentication failed")
				w.account.Version++
				if err := w.b.SetAccount(t.Context(), boss, w.account, desk.MailSecrets{Password: "new"}); err != nil {
					t.Fatal(err)
				}

				goesOn("a wrong password")
				w.setPassword("deskpw")
				w.account.Version++
				if err := w.b.SetAccount(t.Context(), boss, w.account, desk.MailSecrets{Password: "deskpw"}); err != nil {
					t.Fatal(err)
				}
			}

			if w.throttle != nil {
				w.throttle(3 * time.Second)
				goesOn("throttling")
			}

			w.renameFolder("Refdesk/Done", "Archive")
			goesOn("a moved folder")
			if n := len(w.mails(deskAddress, "Refdesk/Done")); n != 1 {
				t.Errorf("%d mails are in the new folder", n)
			}

			w.renumber()
			goesOn("a changed UIDVALIDITY")
			w.lockOut()()
			goesOn("a connection limit")
			if got := len(w.desk.Tickets()); got != n {
				t.Errorf("%d tickets, want %d", got, n)
			}
		})
	}
}
