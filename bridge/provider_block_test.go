// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestBlockedMailboxKeepsItsQueue(t *testing.T) {
	full := mailtest.ExchangeBlocks()["mailbox full"]
	for want, block := range map[string]func(*office){
		"the sending mailbox is full": func(o *office) { o.exchange.RejectSubmissions(full) },
		"Entra's security defaults":   func(o *office) { o.identity.SetPolicy(mailtest.SecurityDefaults) },
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			o := newOffice(t)
			block(o)
			o.run()

			ticket := o.desk.Ask("Alice", "alice@patron.test", "?")
			testenv.Eventually(t, "the account reports the block", func() bool { return strings.Contains(o.trouble(), want) })
			if m := o.desk.Mails(ticket)[0]; m.Tries != 0 || m.State == desk.OutFailed {
				t.Fatalf("got state %s after %d tries, want a queued message", m.State, m.Tries)
			}

			// Signing in again ends the account's pause.
			o.exchange.RejectSubmissions(nil)
			o.identity.SetPolicy(mailtest.BlockDeviceCode)
			page, err := o.b.SignInURL(t.Context(), boss, "help", desk.PastedRedirect)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := o.b.FinishSignInFromURL(t.Context(), boss, o.identity.SignIn(page, "ana@desk.test").String()); err != nil {
				t.Fatal(err)
			}

			o.waitForState(ticket, 2, desk.OutSent)
			if got := len(o.exchange.Mails("alice@patron.test", "")); got != 1 {
				t.Errorf("got %d delivered messages, want 1", got)
			}
		})
	}
}
