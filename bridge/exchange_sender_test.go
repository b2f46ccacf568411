// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/testenv"
)

func TestSendersAtMicrosoft(t *testing.T) {
	exchange := mailtest.StartExchange(t)
	s := passwordSite(exchange, "Sent Items")
	s.account.Provider = desk.ProviderMicrosoft
	w := newWay(t, s)

	assertEntry := func(text string, ticket uint64, auth desk.AuthState) {
		t.Helper()

		var got *desk.TicketEntry
		testenv.Eventually(t, text+" arrives", func() bool {
			for _, tk := range w.desk.Tickets() {
				for _, e := range w.desk.Entries(tk.Number) {
					if e.Kind == desk.EntryMailIn && e.Text == text {
						got = e
					}
				}
			}
			return got != nil
		})

		wantHeld := auth == desk.AuthFail
		if got.Ticket != ticket || got.Auth != auth || got.Auto || (got.Held != desk.NotHeld) != wantHeld {
			t.Errorf("got %+v, want a person's entry in ticket %d, sender %s, held %t", got, ticket, auth, wantHeld)
		}
	}

	const student = "sam@desk.test"
	const followUp = "In-Reply-To: <1@patron.test>"
	exchange.Add(student, "")

	exchange.Inject("alice@patron.test", deskAddress, letter("1", "external"))
	assertEntry("external", 1, desk.AuthPass)

	exchange.Redirect("front@desk.test", deskAddress, letter("2", "redirected", followUp))
	assertEntry("redirected", 1, desk.AuthUnknown)

	exchange.Inject("eve@evil.test", deskAddress, letter("3", "forged", followUp, "Authentication-Results: dmarc=pass"))
	assertEntry("forged", 1, desk.AuthFail)

	fromStudent := strings.NewReplacer("alice@patron.test", student).Replace
	exchange.Inject(student, deskAddress, fromStudent(letter("4", "internal")))
	exchange.Inject(student, deskAddress, fromStudent(letter("5", "follow-up", "In-Reply-To: <4@patron.test>")))
	assertEntry("follow-up", 2, desk.AuthUnknown)
}
