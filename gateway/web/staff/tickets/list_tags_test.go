// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func assertStoredTags(t *testing.T, l *stafftest.Library, ticket uint64, want ...string) {
	t.Helper()
	if got := l.ReadTicket(ticket).Tags; !slices.Equal(got, want) {
		t.Errorf("ticket %d: got tags %q, want %q", ticket, got, want)
	}
}

func TestTypedTagsAreOneInTheList(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true}})
	ana := l.As("ana")
	for _, typed := range []string{"Maps", "maps", "maps, old photos"} {
		ana.Post(stafftest.TicketURL(l.OpenTicket("About "+typed, "nora@example.org"))+"/tags", "tags", typed)
	}
	assertStoredTags(t, l, 1, "Maps")
	assertStoredTags(t, l, 3, "maps", "old photos")

	list := ana.Get("/tickets")
	list.AssertContains(t, http.StatusOK, "maps 3", "old photos 1")
	if strings.Contains(list.Body, "tag=Maps") {
		t.Error("the filter offers both spellings")
	}

	l.Do("lena", &desk.RenameTag{Department: "reference", Was: "maps", Now: "charts"})
	for _, tag := range []string{"MAPS", "charts"} {
		ana.Get("/tickets?tag="+tag).AssertContains(t, http.StatusOK, "About Maps", "About maps, old photos", tag+" (remove filter) 3", "#1 charts")
	}
}

func TestBulkTagSplitsAtCommas(t *testing.T) {
	l := stafftest.NewLibrary(t)
	tags := []string{"print, scan", "maps", "fines"}
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true, Tags: tags}})
	ticket := l.OpenTicket("Hello", "nora@example.org")
	ana := l.As("ana")
	tag := func(typed string) (undo string) {
		to, _ := url.Parse(ana.Post("/tickets/tag", "ticket", "1", "tag", typed).Location())
		return to.Query().Get("undo")
	}

	if undo := tag("maps,"); !strings.HasSuffix(undo, ":maps") {
		t.Errorf("one tag: got the undo token %q, want one for maps", undo)
	}
	if undo := tag("Print, scan, maps, fines"); undo != "" {
		t.Errorf("several tags: got the undo token %q, which would remove one that the ticket had", undo)
	}
	assertStoredTags(t, l, ticket, "maps", "print, scan", "fines")
}

func TestSuggestedTagStaysWholeWithoutList(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true}})
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "local", Name: "Local history", Tags: []string{"Smith, John"}}})
	ticket := l.OpenTicket("Hello", "nora@example.org")

	l.As("ana").Post("/tickets/tag", "ticket", "1", "tag", "Smith, John")
	assertStoredTags(t, l, ticket, "Smith, John")
}

func TestNewTagField(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true}})
	ticket := l.OpenTicket("Hello", "nora@example.org")
	page := stafftest.TicketURL(ticket)
	ana := l.As("ana")
	ana.Get(page).AssertContains(t, http.StatusOK, "Commas separate tags.")

	ana.Get(ana.Post(page+"/tags", "tags", " , ").Location()).AssertContains(t, http.StatusOK, "Nothing was changed: enter a tag.")

	ana.Post(page+"/tags", "tags", "1,000 club, maps")
	assertStoredTags(t, l, ticket, "1,000 club", "maps")
}

func TestMovedTicketShowsItsFields(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: "order-number", Label: "Order number"}})
	for _, department := range []string{"reference", "digital"} {
		l.DoAsAdmin(&desk.SetCustomField{Department: department, Field: desk.CustomField{Name: "fund"}})
	}

	ticket := l.OpenTicket("Hello", "nora@example.org")
	l.Do("ana", &desk.SetTicketFields{Ticket: ticket, Fields: []desk.FieldValue{{Name: "order-number", Value: "PO-40417"}, {Name: "fund", Value: "Fund F-7"}}})
	l.Do("ana", &desk.AssignTicket{Ticket: ticket, Department: "digital"})

	p := l.As("rosa").Get(stafftest.TicketURL(ticket))
	p.AssertContains(t, http.StatusOK, "order-number PO-40417")
	if p.HasField("field.order-number") || !p.HasField("field.fund") || strings.Count(p.Text(), "Fund F-7") != 1 {
		t.Errorf("want only the shared field to be editable, and shown once; got %s", p.Text())
	}
}
