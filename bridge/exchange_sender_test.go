// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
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

	exchange.Inject("alice@patron.test", deskAddress, patronEmail("1", "external"))
	assertEntry("external", 1, desk.AuthPass)

	exchange.Redirect("front@desk.test", deskAddress, patronEmail("2", "redirected", followUp))
	assertEntry("redirected", 1, desk.AuthUnknown)

	exchange.Inject("eve@evil.test", deskAddress, patronEmail("3", "forged", followUp, "Authentication-Results: dmarc=pass"))
	assertEntry("forged", 1, desk.AuthFail)

	fromStudent := strings.NewReplacer("alice@patron.test", student).Replace
	exchange.Inject(student, deskAddress, fromStudent(patronEmail("4", "internal")))
	exchange.Inject(student, deskAddress, fromStudent(patronEmail("5", "follow-up", "In-Reply-To: <4@patron.test>")))
	assertEntry("follow-up", 2, desk.AuthUnknown)
}

func TestStaffReplyWithinTenant(t *testing.T) {
	const ana = "ana@desk.test"
	exchange := mailtest.StartExchange(t)
	exchange.Add(ana, "")
	s := passwordSite(exchange, "Sent Items")
	s.account.Provider = desk.ProviderMicrosoft
	w := newWay(t, s)
	w.staffByMail(ana)

	for _, tc := range []struct {
		text, setting, subject string
		want                   desk.EntryKind
	}{
		{"default", "", "Re: Paper", desk.EntryNote},
		{"trusted", desk.SettingOn, "Re: Paper", desk.EntryPublic},
		{"away", desk.SettingOn, "Out of office: Paper", desk.EntryNote},
	} {
		w.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.TrustInternalSetting, Value: tc.setting}})
		ticket := w.desk.Ask("Alice", "alice@patron.test", question+tc.text)
		w.desk.Admin(&desk.AssignTicket{Ticket: ticket, To: "ana"})

		reply := patronEmail(tc.text, tc.text, "To: "+deskAddress, "Subject: "+tc.subject, "In-Reply-To: "+w.lastStaffMail().MessageID)
		exchange.Inject(ana, deskAddress, strings.Replace(reply, "alice@patron.test", ana, 1))

		var got *desk.TicketEntry
		testenv.Eventually(t, "the reply arrives", func() bool {
			for _, e := range w.desk.Entries(ticket) {
				if e.Text == tc.text {
					got = e
				}
			}
			return got != nil
		})
		if got.Kind != tc.want {
			t.Errorf("%s: got %+v, want an entry of kind %v", tc.text, got, tc.want)
		}
	}
}
