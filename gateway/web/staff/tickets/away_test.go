// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestLeadSetsAColleaguesOutOfOffice(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Can you order it?")
	l.Do("ana", &desk.AssignTicket{Ticket: n, To: "ana"})
	assertAssignee := func(want string) {
		t.Helper()
		if got := l.ReadTicket(n).Assignee; got != want {
			t.Errorf("assignee = %q, want %q", got, want)
		}
	}

	lena := l.As("lena")
	assertMarkup := func(page stafftest.Page, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if !strings.Contains(page.Body, part) {
				t.Errorf("the page lacks %s:\n%s", part, page.Text())
			}
		}
	}

	assertMarkup(lena.Get("/settings?q=leave"), `href="/away#colleagues"`)
	assertMarkup(lena.Get("/away"), `href="/away?for=ana"`)
	assertMarkup(lena.Post("/away?for=ana", "key", "away-0001", "date", "2020-01-01"), `action="/away?for=ana"`, "Choose a date")
	assertMarkup(lena.PostAndFollow("/away?for=ana", "key", "away-0004", "deputy", "ben"), "Without a return date")
	assertAssignee("ana")

	assertMarkup(lena.PostAndFollow("/away?for=ana", "key", "away-0002", "date", "2026-09-21", "deputy", "ben"),
		"Ana Lima is back on Monday, 21 September.<", `value="2026-09-21"`, `value="ben" selected`, "shifts stay on the")
	assertAssignee("ben")

	assertMarkup(lena.Get("/away"), `data-label="Back on">Monday, 21 September`)
	if got := lena.Get("/away").Value("date"); got != "" {
		t.Errorf("Lena's own return date = %q, want none", got)
	}
	l.As("rosa").Get("/audit?by=lena").AssertContains(t, http.StatusOK, "out of office of ana")

	l.As("ana").PostAndFollow("/away", "key", "away-0003", "back-now", "1").AssertContains(t, http.StatusOK, "Welcome back!")
	assertAssignee("ana")
}

func TestOutOfOfficeReportsTicketsThatTheDeputyDidNotGet(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.IngestPatronMail("1", "This one was never Ana's.")
	l.Do("ana", &desk.AssignTicket{Ticket: l.IngestPatronMail("2", "Can you order it?"), To: "ana"})
	l.As("ben").PostAndFollow("/away", "key", "away-0001", "date", "2026-09-10")

	l.As("lena").PostAndFollow("/away?for=ana", "key", "away-0002", "date", "2026-09-21", "deputy", "ben").
		AssertContains(t, http.StatusOK, "Waiting under Unassigned: 1 ticket. A deputy gets tickets only")
}

func TestOperatorCannotSetAColleaguesOutOfOffice(t *testing.T) {
	ben := stafftest.NewLibrary(t).As("ben")
	if strings.Contains(ben.Get("/away").Body, "/away?for=") {
		t.Error("an operator is offered a colleague's form")
	}
	ben.Get("/away?for=ana").AssertContains(t, http.StatusForbidden)
	ben.Post("/away?for=ana", "key", "away-0001", "date", "2026-09-21").AssertContains(t, http.StatusForbidden)
}
