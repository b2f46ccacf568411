// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserShowsTrimmedText(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.Do("", &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: "trimmed", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: "mara@patron.example", FromName: "Mara Okafor", Subject: "Interlibrary loan", MayRepeat: true,
		Blob: desktest.FileHash("raw"), BlobSize: 3, Truncated: true,
		Text: "Please order this one.", Trimmed: "School of <b>History</b>\nhttps://history.example/okafor",
	}).Ticket

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.WaitFor(`!$(".trimmed a").checkVisibility() && $(".entry-head").textContent.includes("May repeat redacted text")`)
	s.Click(".trimmed summary")

	v.Do("ana", &desk.AddNote{Ticket: n, Text: "Ordered."})
	s.WaitFor(`$(".staff-note") && $(".trimmed a").checkVisibility() && $(".trimmed").textContent.includes("<b>")`)
	s.CheckLayout("ticket-trimmed")

	s.Open(stafftest.TicketURL(n) + "/redact?entry=1")
	s.Click("main form summary")
	s.CheckLayout("redact-trimmed")

	s.Open(stafftest.TicketURL(n) + "?forward=1-1")
	s.WaitFor(`$("[value=message-1-1]").checked === false`)
}

func TestOneTrimmedLineNeedsNoControl(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for trimmed, want := range map[string]bool{"Sent from my iPhone": false, "Mara\nHistory": true, strings.Repeat("Confidential.", 20): true} {
		n := l.Do("", &desk.IngestMail{
			Group: "reference", Department: "reference", DedupeKey: trimmed[:4], Kind: desk.MailHuman, Auth: desk.AuthPass,
			From: "mara@patron.example", Subject: trimmed[:4], Text: "Yes, please.", Trimmed: trimmed,
		}).Ticket

		body := l.As("ana").Get(stafftest.TicketURL(n)).Body
		if got := strings.Contains(body, "Show trimmed text"); got != want || !strings.Contains(body, trimmed[5:]) {
			t.Errorf("%q is behind a control: %t, want %t, and the text on the page", trimmed, got, want)
		}
	}
}
