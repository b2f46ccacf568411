// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestSearchExportsTickets(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = &stafftest.FakeSearcher{} })
	l.Do("ana", &desk.TagTicket{Ticket: l.OpenTicket("Old maps", "mia@patron.example"), Tags: []string{"renewals"}})
	l.OpenTicket("New maps", "leo@patron.example")
	lena := l.As("lena")

	for _, tab := range []string{"", "tickets"} {
		page := lena.Get("/search?q=maps&dept=reference&tag=renewals&in=" + tab)
		page.AssertContains(t, http.StatusOK, "Download chats")

		file := lena.Get(page.LinkTo("Download tickets"))
		if !strings.Contains(file.Body, "\n1,") || strings.Contains(file.Body, "\n2,") {
			t.Errorf("tab %q: got %q, want only ticket 1", tab, file.Body)
		}
	}

	for _, path := range []string{"/search", "/search?q=maps&in=chats"} {
		if strings.Contains(lena.Get(path).Body, "/tickets.csv") {
			t.Errorf("%s offers the tickets file, want only that of chats", path)
		}
	}
}
