// SPDX-License-Identifier: Apache-2.0

package imports_test

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// A chat import can be previewed, remapped, run and undone. Leads are limited to their own files and
// departments.
func TestImportChats(t *testing.T) {
	var files *desktest.Blobs
	l := stafftest.NewLibrary(t, func(_ *session.Config, deps *staff.Deps) {
		files = new(desktest.Blobs)
		deps.Admin.Files = files
	})
	ctx, stop := context.WithCancel(t.Context())
	over := make(chan struct{})
	go func() {
		defer close(over)
		_ = importer.NewWorker(l.Store, files, "n0", slog.New(slog.DiscardHandler)).Run(ctx)
	}()
	defer func() { stop(); <-over }()

	lena := l.As("lena")
	lena.Get("/figures").AssertContains(t, http.StatusOK, "Import chats and tickets from another system")
	lena.Upload("/import/chats", "", "x.xls", "\xd0\xcf\x11\xe0").AssertContains(t, http.StatusUnprocessableEntity, "Nothing was changed: ")
	read := lena.Upload("/import/chats", "", "chats.csv", stafftest.LibAnswersChats)
	page := lena.Get(read.Location())
	page.AssertContains(t, http.StatusOK, "2 chats from 2020-01-02 to 2026-01-02, 1 row skipped.", "Line 6:", "«Colour»", "Where is the atlas?", "Ana Lima: Upstairs.",
		"Retention", "Reference keeps names and addresses for 90 days. 2 are older, and are imported without them.", "Ask an admin to extend the retention period of Reference")
	lena.Get("/import/chats").AssertContains(t, http.StatusOK, "chats.csv is ready for review.")

	// Only she and admins can see her file, and she can import only into her own departments.
	leo := addLead(l, "leo", "digital")
	leo.Get(read.Location()).AssertContains(t, http.StatusSeeOther)
	leo.PostAndFollow(read.Location(), "do", "import", "kind", "chats").AssertContains(t, http.StatusOK, "This file has already been imported or discarded.")
	leo.PostAndFollow(read.Location()+"/undo").AssertContains(t, http.StatusOK, "Nothing was undone")
	if text := leo.Get("/import/chats").Text(); strings.Contains(text, "chats.csv") {
		t.Errorf("another lead sees the import: %s", text)
	}
	if strings.Contains(page.Body, "Digital Learning") {
		t.Error("a lead is offered a department that they do not belong to")
	}
	mapped := []string{"do", "try", "kind", "chats", "heading", "Colour", "holds", "tags", "from", "Maps", "department", "digital"}
	lena.Post(read.Location(), mapped...).AssertContains(t, http.StatusForbidden)

	rosa := l.As("rosa")
	rosa.PostAndFollow(read.Location(), mapped...)
	rosa.Get(read.Location()).AssertContains(t, http.StatusOK, "Digital Learning keeps names and addresses for 90 days. One is older, and is imported without them.")
	rosa.PostAndFollow(read.Location(), "do", "import", "kind", "chats", "heading", "Colour", "holds", "tags", "from", "Maps", "department", "digital", "term", "digital", "days", "4000")
	testenv.Eventually(t, "the import is done", func() bool {
		return strings.Contains(rosa.Get("/import/chats").Text(), "chats.csv was imported: 2 chats, 1 row skipped.")
	})
	l.Read(func(rd desk.Reader) error {
		found := rd.ChatsByEmail("bo@patron.test", 5)
		if len(found) != 1 || found[0].Department != "digital" || found[0].Tags[0] != "red" || found[0].Owner != "Gone Person" {
			t.Errorf("chats = %+v, want one in digital, tagged red and owned by Gone Person", found)
		}
		return nil
	})
	lena.PostAndFollow(read.Location() + "/undo")
	testenv.Eventually(t, "the second import is done", func() bool {
		return strings.Contains(lena.Get("/import/chats").Text(), "chats.csv was imported: 1 chat,")
	})
	rosa.PostAndFollow(read.Location() + "/undo")
	testenv.Eventually(t, "the import is undone", func() bool { return !strings.Contains(lena.Get("/import/chats").Text(), "chats.csv") })
	l.Read(func(rd desk.Reader) error {
		found := rd.ChatsByEmail("mia@patron.test", 5)
		if len(found) != 0 {
			t.Errorf("imported records after undo = %+v, want none", found)
		}
		return nil
	})
}

// addLead signs in another lead, of one department.
func addLead(l *stafftest.Library, account, department string) *stafftest.Visitor {
	l.T.Helper()
	l.DoAsAdmin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:     account,
		Name:        account,
		PublicName:  account,
		Role:        desk.RoleLead,
		Departments: []string{department},
	}})

	return l.As(account)
}

// The preview asks whether an ambiguous date has the day or the month first, and applies the choice.
func TestImportAmbiguousDate(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	at := lena.Upload("/import/chats", "", "x.csv", "Timestamp,Transcript\n03/02/2026 10:00,Mia: Hello\n").Location()
	lena.Get(at).AssertContains(t, http.StatusOK, "Is 03/02/2026 10:00 the 3 February 2026, or the 2 March 2026?")
	lena.PostAndFollow(at, "do", "try", "kind", "chats", "dates", "month")
	lena.Get(at).AssertContains(t, http.StatusOK, "1 chat from 2026-03-02 to 2026-03-02")
	lena.PostAndFollow(at, "do", "drop").AssertContains(t, http.StatusOK, "Import chats and tickets")
	lena.Get(at).AssertContains(t, http.StatusSeeOther)
}

// Unrecognised columns can be mapped without uploading the file again.
func TestImportUnknownColumns(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	p := lena.PreviewImport("/import/faqs", "x.csv", "A,B\nMay I bring my dog?,On a lead.\n")
	p.AssertContains(t, http.StatusUnprocessableEntity, "there is no column", "Column mapping")
	told := []string{"heading", "A", "holds", "question", "heading", "B", "holds", "answer"}
	lena.PostAndFollow(p.Action(t, ""), append(told, "do", "try")...).AssertContains(t, http.StatusOK, "x.csv : 1 new", "May I bring my dog?")
	lena.Post(p.Action(t, ""), append(told, "do", "import")...).AssertContains(t, http.StatusOK, "x.csv : 1 new")

	l.Read(func(rd desk.Reader) error {
		all := rd.Imports()
		if len(all) != 0 {
			t.Errorf("the import's file was not deleted: %+v", all[0])
		}
		return nil
	})
}

// Only admins can import staff, and the import sends no invitations.
func TestImportedPeople(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	rosa.Get("/people").AssertContains(t, http.StatusOK, "Import from a file")
	rosa.Upload("/import/people", "", "users.csv", "Name,Email\nNia Moss,nia@library.example\n", "do", "import").AssertContains(t, http.StatusOK, "1 person new")
	if len(l.Mails) != 0 {
		t.Errorf("emails = %+v, want none", l.Mails)
	}
	l.As("lena").Get("/import/people").AssertContains(t, http.StatusForbidden)
}

func TestChangedTicketsAreNotCountedAsUnchanged(t *testing.T) {
	files := new(desktest.Blobs)
	l := stafftest.NewLibrary(t, func(_ *session.Config, deps *staff.Deps) { deps.Admin.Files = files })
	ctx, stop := context.WithCancel(t.Context())
	over := make(chan struct{})
	go func() {
		defer close(over)
		_ = importer.NewWorker(l.Store, files, "n0", slog.New(slog.DiscardHandler)).Run(ctx)
	}()
	defer func() { stop(); <-over }()

	const start = "ID,Date,Question,Answer\n7,2026-01-02 10:00,Maps?,Upstairs\n8,2026-01-02 11:00,Fees?,"
	lena := l.As("lena")
	lena.PostAndFollow(lena.Upload("/import/chats", "", "a.csv", start+"None\n").Location(), "do", "import", "kind", "tickets")
	testenv.Eventually(t, "the import is done", func() bool {
		return strings.Contains(lena.Get("/import/chats").Text(), "a.csv was imported")
	})

	second := lena.Upload("/import/chats", "", "b.csv", start+"Some\n9,2026-01-02 12:00,Keys?,Here\n")
	lena.Get(second.Location()).AssertContains(t, http.StatusOK, "To import 1", "Unchanged 1", "Changed, left out 1")
}
