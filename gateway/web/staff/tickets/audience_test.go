// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestReplyForColleaguesAsksFirst(t *testing.T) {
	const text = "The fee is 5.\nIs that right, @ben?"
	ticket := []string{"subject", "Fees", "department", "reference", "email", "mia@example.org"}

	for _, tc := range []struct {
		action string
		fields []string
	}{
		{"/tickets/1/reply", []string{"text", text}},
		{"/tickets/new", append([]string{"answer", text}, ticket...)},
	} {
		t.Run(tc.action, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			ana := l.As("ana")
			ana.Post("/tickets/new", ticket...)

			post := func(want int, more ...string) stafftest.Page {
				t.Helper()
				page := ana.Post(tc.action, slices.Concat(tc.fields, more)...)
				got := 0
				l.Read(func(rd desk.Reader) error {
					for _, x := range rd.Tickets(desk.TicketFilter{}) {
						entries, _ := rd.Entries(x.Number, 0, 0)
						for _, e := range entries {
							if e.Purpose == desk.MailAnswer {
								got++
							}
						}
					}
					return nil
				})
				if got != want {
					t.Fatalf("with %q: got %d replies, want %d", more, got, want)
				}
				return page
			}

			asked := post(0)
			asked.AssertContains(t, http.StatusUnprocessableEntity, "is “@ben?” for a colleague?", "The fee is 5.", "Send it anyway")
			post(1, "anyway", "1")
			post(1, "anyway", "0").AssertContains(t, http.StatusUnprocessableEntity, "Send it anyway")
		})
	}
}

func TestReplyWithPlaceholderAsksFirst(t *testing.T) {
	const text = "Dear {name}, your item is ready until {date}."
	l := stafftest.NewLibrary(t)
	l.Do("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "ready", Text: text}})
	ana := l.As("ana")
	ticket := []string{"subject", "Fees", "department", "reference", "email", "mia@example.org"}
	ana.Post("/tickets/new", ticket...)

	page := ana.Get("/tickets/1")
	page.AssertContains(t, http.StatusOK, "Your signature is added")

	for action, fields := range map[string][]string{
		"/tickets/1/reply": {"text", text},
		"/tickets/new":     append([]string{"answer", text}, ticket...),
	} {
		asked := ana.Post(action, fields...)
		asked.AssertContains(t, http.StatusUnprocessableEntity, "please fill in {name}, {date} first", "Send it anyway")
		ana.Post(action, slices.Concat([]string{"anyway", "1"}, fields)...).AssertContains(t, http.StatusSeeOther)
	}
}

func TestOpenPageUnticksOmittedCc(t *testing.T) {
	l := stafftest.NewLibrary(t)
	receive := func(text string, cc ...string) {
		l.DoAsAdmin(&desk.IngestMail{
			Group: "help", Department: "reference", DedupeKey: text, Kind: desk.MailHuman, Auth: desk.AuthPass,
			From: "mia@example.org", Cc: cc, Text: text, Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}},
		})
	}

	receive("First", "prof@example.org")
	ana := l.As("ana")
	page := ana.Get("/tickets/1")
	receive("Private")

	asked := ana.Post("/tickets/1/reply", "text", "Yes", "ticks", "1", "to", "mia@example.org", "to", "prof@example.org",
		"to-default", page.Value("to-default"), "seen", page.Value("seen"))
	asked.AssertContains(t, http.StatusUnprocessableEntity, "gets no reply")
	for address, want := range map[string]bool{"mia@example.org": true, "prof@example.org": false} {
		if got := strings.Contains(asked.Body, `name="to" value="`+address+`" checked`); got != want {
			t.Errorf("%s ticked = %t, want %t", address, got, want)
		}
	}
}
