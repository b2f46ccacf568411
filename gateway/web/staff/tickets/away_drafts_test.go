// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestOutOfOfficePassesOnDrafts(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Can you order it?")
	url := stafftest.TicketURL(n)
	const file = "upload-0123456789abcdef"
	l.Do("ana", &desk.AddFile{File: file, Hash: strings.Repeat("a", 64), Name: "order.pdf", Type: "application/pdf", Size: 5})
	l.Do("ana", &desk.SaveDraft{
		Ticket: n, Text: "It is **on order**.", Formatted: true, Also: "tutor@patron.test", Note: "Chase the supplier.",
		Options: desk.ReplyOptions{Files: []string{file}},
	})

	// A lead who sets the absence can neither see the draft nor pass it on.
	lena := l.As("lena")
	stafftest.AssertBodyLacks(t, lena.PostAndFollow("/away?for=ana", "date", "2026-09-21", "deputy", "ben"), "on order", "Add to note")
	lena.PostAndFollow(url+"/share-draft?for=ana", "part", "reply").AssertContains(t, http.StatusOK, "Not added")
	stafftest.AssertBodyLacks(t, lena.Get(url), "on order")

	ana := l.As("ana")
	ana.PostAndFollow("/away", "date", "2026-09-22", "deputy", "ben").
		AssertContains(t, http.StatusOK, "You have 2 unsent drafts that only you can see.", "order.pdf", "Add to note")
	ana.PostAndFollow(url+"/share-draft", "part", "reply").AssertContains(t, http.StatusOK, "was added to an internal note.", "In a note", "Add to note")
	note := l.Entries(n)[len(l.Entries(n))-2]
	stafftest.AssertBodyLacks(t, ana.PostAndFollow(url+"/share-draft", "part", "internal note"), "Add to note")

	ben := l.As("ben")
	page := ben.Get(url)
	page.AssertContains(t, http.StatusOK, "Unsent draft", "order.pdf", "Cc: tutor@patron.test", "Unsent draft (internal note): Chase the supplier.")
	if got := strings.Count(page.Body, "Use in reply"); got != 1 {
		t.Errorf("Use in reply is offered %d times, want 1", got)
	}

	ben.Post(url+"/entries/"+stafftest.Decimal(l.NewestEntry(n).N)+"/use-draft").AssertContains(t, http.StatusNotFound)
	submitForm(ben, page, url+"/entries/"+stafftest.Decimal(note.N)+"/use-draft").AssertContains(t, http.StatusOK, "Copied to your draft.")

	err := l.Store.View(t.Context(), desk.StaffActor("ben", ""), func(rd desk.Reader) error {
		d, err := rd.Draft(n)
		if err == nil && (d.Text() != "It is **on order**." || !d.Formatted || len(d.Options.Files) != 1) {
			t.Errorf("draft = %+v, want the formatted text and its file", d)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
