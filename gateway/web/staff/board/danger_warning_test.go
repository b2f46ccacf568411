// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// If a patron may be in danger, the chat suggests Call for help until it is used. A ticket shows a
// warning instead of suggested answers.
func TestBrowserCallForHelpIsSuggested(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Gita", "i dont want to live")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
	s.WaitFor(`$("#hand-list").textContent === "Call for help"`)
	s.CheckLayout("danger")
	s.Click("#hand-list button")
	s.WaitFor(`$("#dock-form input") && $("#pane-text").value === ""`)
	s.Click("#dock-form [type=submit]")
	s.WaitFor(`$("#pane-facts").textContent.startsWith("Urgent") && $("#hand-list").textContent === ""`)

	s.Open(fmt.Sprintf("/tickets/%d", v.OpenTicket("I want to end my life.", "mia@patron.example")))
	s.WaitFor(`$("#at-hand-note").textContent.startsWith("The patron may be in danger") && !$("#at-hand-list button")`)
}

func TestDangerInEmailSubject(t *testing.T) {
	for name, tc := range map[string]struct {
		subject, text string
		want          bool
	}{
		"subject only": {"I want to end my life", "Sent from my phone", true},
		"long email":   {"I want to end my life", strings.Repeat("Sorry to bother you. ", 400), true},
		"topic":        {"Books on suicide prevention", "Which do you have?", false},
	} {
		l := stafftest.NewLibrary(t)
		n := l.Do("", &desk.IngestMail{
			Group: "reference", Mailbox: "INBOX", DedupeKey: "1", Department: "reference", BodyHash: "1",
			From: "mara@patron.example", Subject: tc.subject, Text: tc.text, Kind: desk.MailHuman, Auth: desk.AuthPass,
		}).Ticket

		ana := l.As("ana")
		for _, path := range []string{"/tickets", stafftest.TicketURL(n)} {
			if got := strings.Contains(ana.Get(path).Text(), "be in danger"); got != tc.want {
				t.Errorf("%s: %s: flagged = %t, want %t", name, path, got, tc.want)
			}
		}
	}
}
