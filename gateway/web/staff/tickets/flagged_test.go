// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestFlaggedTicketIsListedUntilChecked(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	l.Do("", &desk.IngestMail{
		Group: "reference", Department: "reference", DedupeKey: "a", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: "mara@patron.example", Subject: "Loan", Text: "Ask Ann Lee", Trimmed: "Ward 7", MayRepeat: true,
		Blob: desktest.FileHash("raw"), BlobSize: 3, Truncated: true,
	})

	v.Get("/tickets").AssertContains(t, http.StatusOK, "May repeat redacted text")
	if strings.Contains(v.Get("/tickets").Body, "Ask Ann Lee") {
		t.Error("the list previews the flagged message")
	}
	v.Post("/erase", "name", "Ann Lee").AssertContains(t, http.StatusOK, "may also delete 1 original email")
	v.Get("/tickets/1/redact?entry=1").AssertContains(t, http.StatusOK, "Ward 7", "Only the trimmed text")

	page := v.PostAndFollow("/tickets/1/redact", "item", "trimmed-1-1-0-true")
	page.AssertContains(t, http.StatusOK, "Ask Ann Lee", "Check it, then mark it as checked")
	if strings.Contains(page.Body, "Ward 7") {
		t.Error("the trimmed text is still shown")
	}

	v.PostAndFollow("/tickets/1/entries/1/checked")
	v.Get("/audit").AssertContains(t, http.StatusOK, "marked a message as checked for redacted text in ticket 1")
	if strings.Contains(v.Get("/tickets").Body, "May repeat") {
		t.Error("the checked ticket is still flagged")
	}
}

func TestErasurePageNamesFlaggedTickets(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("", &desk.AskQuestion{ID: "a", Department: "reference", Question: "I need the Blackfen divorce records", Email: "bea@x.test"})
	l.Do("", &desk.AskQuestion{ID: "b", Department: "reference", Question: "Maps?", Email: "cy@x.test"})
	l.Do("ana", &desk.MergeTickets{Ticket: 1, Into: 2})
	l.Do("ana", &desk.AddNote{Ticket: 2, Text: "The Blackfen divorce records are upstairs"})
	l.Do("rosa", &desk.Erase{Person: desk.Person{Email: "bea@x.test"}})
	l.Do("", &desk.ContinueErasure{})

	v := l.As("rosa")
	v.Get("/erase/1").AssertContains(t, http.StatusOK, "may still quote it", "ticket 2")
	v.Get("/tickets/2").AssertContains(t, http.StatusOK, "Check it, then mark it as checked")
}

func TestErasurePreviewShowsMentions(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("", &desk.AskQuestion{ID: "a", Department: "reference", Question: "Maps?", Email: "bea@x.test"})
	l.Do("ana", &desk.AddNote{Ticket: 1, Text: strings.Repeat("Can you mark long overdue books? ", 52)})
	l.Do("ana", &desk.AddNote{Ticket: 1, Text: "Mark J. Long or Mark.Long"})

	v := l.As("rosa")
	v.Post("/erase", "name", "Mark Long").AssertContains(t, http.StatusOK,
		"overdue books?", "first 50 of 52", "Similar name: Mark J. Long", "Similar name: Mark.Long")

	l.Do("rosa", &desk.Erase{Person: desk.Person{Name: "Mark Long"}, Kept: "1" + strings.Repeat(" 99", 200)})
	v.Get("/erase/1").AssertContains(t, http.StatusOK, "Ticket 1", "Only the oldest")
}

func TestMarkCheckedOffersToDeleteOriginal(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	for _, ticked := range []string{"", "1"} {
		n := l.Do("", &desk.IngestMail{
			Group: "reference", Department: "reference", DedupeKey: "a" + ticked, Kind: desk.MailHuman, Auth: desk.AuthPass,
			From: "mara@patron.example", Subject: "Loan" + ticked, Text: "Thanks", MayRepeat: true,
			Blob: desktest.FileHash("raw" + ticked), BlobSize: 3, Truncated: true,
		}).Ticket

		page := ana.Get(stafftest.TicketURL(n))
		page.AssertContains(t, http.StatusOK, "Save what you need first")
		if !strings.Contains(page.Body, `name="delete-original" value="1">`) {
			t.Error("the page has no unticked checkbox for the original")
		}

		path := stafftest.TicketURL(n) + "/entries/1/checked"
		l.As("vera").Post(path, "delete-original", "1").AssertContains(t, http.StatusForbidden)
		ana.Post(path, "key", "checked-key"+ticked, "delete-original", ticked)
		if e := l.Entries(n)[0]; e.MayRepeat || e.Text != "Thanks" || (e.Blob == "") != (ticked != "") {
			t.Errorf("with delete-original=%q: flagged = %t, text = %q, original = %q", ticked, e.MayRepeat, e.Text, e.Blob)
		}
	}
}
