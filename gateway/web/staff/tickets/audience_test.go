// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestReplyForColleaguesAsksFirst(t *testing.T) {
	const text = "The fee is 5.\nIs that right, @ben?"
	ticket := []string{"subject", "Fees", "department", "reference", "email", "mia@example.org"}

	for _, tc := range []struct {
		page, action string
		fields       []string
	}{
		{"/tickets/1", "/tickets/1/reply", []string{"text", text}},
		{"/tickets/new", "/tickets/new", append([]string{"answer", text}, ticket...)},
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

			asked := post(0, "anyway", ana.Get(tc.page).Value("anyway"))
			asked.AssertContains(t, http.StatusUnprocessableEntity, "is “@ben?” for a colleague?", "The fee is 5.", "Send it anyway")
			post(1, "anyway", "1", "anyway", "0")
			post(2) // a script
		})
	}
}
