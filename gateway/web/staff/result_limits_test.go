// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestLongPeriodIsExportedOrRejected(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.OpenChat("p1", "Mia", "Where are the maps?")
	l.OpenTicket("Where are the maps?", "nora@example.org")
	rosa := l.As("rosa")

	for _, period := range []string{"?from=2000-01-01&to=2099-12-31", "?from=0001-01-01&to=9999-12-31", "?from=1970-01-01"} {
		for _, file := range []string{"/chats.json", "/chats.csv", "/tickets.json", "/tickets.csv"} {
			rosa.Get(file+period).AssertContains(t, http.StatusOK, "Where are the maps?")
		}
		rosa.Get("/record/export.csv"+period).AssertContains(t, http.StatusOK, "Channel")
		for _, file := range []string{"/figures.csv", "/figures/libraries.csv"} {
			rosa.Get(file+period).AssertContains(t, http.StatusBadRequest, "10 years at most")
		}
	}
}

func TestAuditExportIsComplete(t *testing.T) {
	const want = 2001 // three batches

	l := stafftest.NewLibrary(t)
	for range want {
		l.Do("lena", &desk.RecordAccess{What: desk.AuditExported, Of: "figures"})
	}
	if got := strings.Count(l.As("rosa").Get("/audit.csv").Body, ",lena,exported,"); got != want {
		t.Errorf("got %d rows, want %d", got, want)
	}
}

func TestSearchPageSaysWhatItOmits(t *testing.T) {
	var tags []desk.FacetCount
	for i := range 53 {
		tags = append(tags, desk.FacetCount{Value: fmt.Sprint("tag", i), Docs: 1})
	}
	finder := &stafftest.FakeSearcher{Found: desk.SearchResults{Facets: map[string][]desk.FacetCount{"tag": tags}}}
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = finder })

	l.As("ana").Get("/search?q="+strings.Repeat("a", 1001)).AssertContains(t, http.StatusOK, "3 more are not listed", "its end was ignored")
}

func TestTicketFilterOffersEveryValue(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for i := range 14 {
		account := fmt.Sprint("user", i)
		l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
			Account: account, Name: account, PublicName: account, Role: desk.RoleOperator, Departments: []string{"reference"},
		}})
		l.Do("lena", &desk.AssignTicket{Ticket: l.OpenTicket("Where?", account+"@example.org"), To: account})
	}

	p := l.As("lena").Get("/tickets")
	p.AssertContains(t, http.StatusOK, "2 more")
	if got := strings.Count(p.Body, "whose=user"); got != 14 {
		t.Errorf("got %d assignees in the filter, want 14", got)
	}
}

func TestLongChatCanBeReadWhole(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "Mia", "Where are the maps?")
	for i := range 510 {
		l.DoAsPatron("p1", &desk.PostChatMessage{Chat: chat, ID: fmt.Sprint("m", i), Text: fmt.Sprintf("Message %d.", i)})
	}

	lena := l.As("lena")
	lena.Get(fmt.Sprint("/chats/", chat)).AssertContains(t, http.StatusOK, "earlier messages are not shown", "Show all")
	lena.Get(fmt.Sprint("/chats/", chat, "?all=1")).AssertContains(t, http.StatusOK, "Message 0.", "Message 509.")
}
