// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// waitForSent waits until the emails in Sent are to exactly these recipients, in alphabetical order.
func (w *siteRig) waitForSent(want string) {
	w.t.Helper()
	testenv.Eventually(w.t, "Sent has emails to "+want, func() bool {
		var got []string
		for _, raw := range w.mails(deskAddress, w.sent) {
			name, _, _ := strings.Cut(mail.Parse(w.t.Context(), strings.NewReader(raw)).To[0].Addr, "@")
			got = append(got, name)
		}

		slices.Sort(got)
		return strings.Join(got, " ") == want
	})
}

// Whether the provider or the desk files them, a ticket's emails leave Sent with its erasure, and notices
// at once.
func TestSentKeepsNoNoticeAndNothingErased(t *testing.T) {
	all := sites()
	all["Outlook.com"] = func(t *testing.T) *site {
		exchange := mailtest.StartExchange(t)
		exchange.Personal()
		return passwordSite(exchange, "Sent Items")
	}

	for name, start := range all {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWay(t, start(t))
			if err := w.b.TestAccount(t.Context(), boss, "help"); err != nil {
				t.Fatal(err)
			}
			testenv.Eventually(t, "the account is tested", func() bool {
				return w.b.accounts.byID("help").testResult.Copies == w.copies && isReading(w.b, "help")
			})

			alice := w.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
			w.answer(alice, "Yes.")
			w.desk.Staff("ana", &desk.ForwardTicket{Ticket: alice, To: []string{"bob+team@patron.test"}, Text: "Please renew it."})
			w.desk.Ask("Bob", "bob@patron.test", "Is it open?")
			w.waitForSent("alice alice bob bob+team")

			reset := desk.SystemMail{To: "bob+admin@patron.test", Subject: "Your password", Text: "https://staff.test/reset/secret"}
			if err := w.b.Send(t.Context(), reset); err != nil {
				t.Fatal(err)
			}
			if err := w.b.Queue(t.Context(), reset); err != nil {
				t.Fatal(err)
			}
			w.waitForMail("bob@patron.test", 4)
			w.waitForSent("alice alice bob bob+team")

			w.desk.Admin(&desk.Erase{Person: desk.Person{Email: "alice@patron.test"}})
			w.desk.Admin(&desk.ContinueErasure{})
			w.waitForSent("bob")
			testenv.Eventually(t, "no folder has the link", func() bool {
				rest := slices.Concat(w.mails(deskAddress, "[Gmail]/Trash"), w.mails(deskAddress, "[Gmail]/All Mail"))
				return !strings.Contains(strings.Join(rest, ""), "reset/secret")
			})
		})
	}
}
