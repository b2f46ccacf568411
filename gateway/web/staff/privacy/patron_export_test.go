// SPDX-License-Identifier: Apache-2.0

package privacy_test

import (
	"archive/zip"
	"bytes"
	"io"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// A patron's data export matches their email address case-insensitively, contains no other patron's
// data and needs an admin.
func TestPersonExport(t *testing.T) {
	l := stafftest.NewLibrary(t)
	files := new(desktest.Blobs)
	people := directory.New("n0", l.Store, files)
	admins := desk.StaffActor("rosa", "")
	if err := people.Replace(t.Context(), admins, "", directory.Encode([]desk.Patron{{Last: "Quill", First: "Ada", Email: "ada@patron.test"}, {Last: "Quill", First: "Bea", Email: "bea@patron.test"}})); err != nil {
		t.Fatal(err)
	}

	for _, who := range []string{"Ada", "Bea"} {
		n := l.OpenChat("token-of-"+who, who, "I am "+who)
		l.Do("ana", &desk.ClaimChat{Chat: n})
		l.Do("ana", &desk.SetContact{Chat: n, Name: who, Email: who + "@patron.test"})
		hash, size, err := files.Put(t.Context(), strings.NewReader("picture of "+who), 1<<20)
		if err != nil {
			t.Fatal(err)
		}

		l.Do("ana", &desk.PostFile{
			Chat: n,
			File: strings.Repeat(strings.ToLower(who), 8),
			Hash: hash,
			Name: who + ".png",
			Type: "image/png",
			Size: uint64(size),
		})

		l.Do("", &desk.AskQuestion{
			ID:         who,
			Department: "reference",
			Question:   "A question of " + who,
			Name:       who,
			Email:      who + "@patron.test",
		})
	}

	var archive bytes.Buffer
	tally, err := export.Exporter{Store: l.Store, Files: files, Patrons: people}.WritePerson(t.Context(), admins, "ADA@patron.test", &archive)
	if err != nil || tally.Chats != 1 || tally.Tickets != 1 || tally.Files != 1 || tally.Directory != 1 || len(tally.Missing) > 0 {
		t.Fatalf("export = %+v, %v; want one chat, ticket, file and directory entry", tally, err)
	}

	z, err := zip.NewReader(bytes.NewReader(archive.Bytes()), int64(archive.Len()))
	if err != nil {
		t.Fatal(err)
	}

	var names []string
	all := ""
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}

		text, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		names, all = append(names, f.Name), all+string(text)
	}

	slices.Sort(names)
	if got := strings.Join(names, " "); got != "conversations.json files/chat-1-2-Ada.png patron-directory.json" {
		t.Errorf("archive = %s, want the conversations, one file and the directory", got)
	}

	for _, word := range []string{"I am Ada", "A question of Ada", "picture of Ada", `"Last": "Quill"`} {
		if !strings.Contains(all, word) {
			t.Errorf("the export lacks %q", word)
		}
	}

	if strings.Contains(all, "Bea") {
		t.Error("the export includes another patron's data")
	}

	_, err = export.Exporter{Store: l.Store, Files: files, Patrons: people}.WritePerson(t.Context(), desk.StaffActor("lena", ""), "ada@patron.test", io.Discard)
	if err == nil {
		t.Error("a lead can export a patron's data")
	}
}
