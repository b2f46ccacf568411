// SPDX-License-Identifier: Apache-2.0

package export

import (
	"archive/zip"
	"bytes"
	"context"
	"io"
	"io/fs"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

type emptyDirectory struct{}

func (emptyDirectory) LookUp(context.Context, desk.Actor, string) ([]desk.Patron, int, error) {
	return nil, 0, nil
}

func TestExportAfterMerge(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	store := desktest.NewCurrentStore()
	check(store.Library())
	blobs := new(desktest.Blobs)
	hash, size, err := blobs.Put(t.Context(), strings.NewReader("a scan"), 100)
	check(err)

	file := desktest.FileID("ana", "scan.txt")
	for _, c := range []desk.Command{
		&desk.OpenTicket{Department: "reference", Text: "Question of alice", Email: "alice@patron.test"},
		&desk.OpenTicket{Department: "reference", Text: "Question of bruno", Email: "bruno@patron.test"},
		&desk.MergeTickets{Ticket: 1, Into: 2},
		&desk.AddFile{File: file, Hash: hash, Name: "scan.txt", Type: "text/plain", Size: uint64(size)},
		&desk.ReplyWithFiles{
			Reply: desk.ReplyTicket{Ticket: 2, Text: "For alice", To: []string{"alice@patron.test"}},
			Files: []string{file},
		},
	} {
		_, err := store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("ana", ""), Command: c})
		check(err)
	}

	export := Exporter{Store: store, Files: blobs, Patrons: emptyDirectory{}}
	for _, tc := range []struct {
		person, other string
		files         int
	}{{"alice", "bruno", 1}, {"bruno", "alice", 0}} {
		var out bytes.Buffer
		_, err := export.WritePerson(t.Context(), desk.Actor{Kind: desk.AdminKind}, tc.person+"@patron.test", &out)
		check(err)
		z, err := zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len()))
		check(err)

		got, err := fs.ReadFile(z, "conversations.json")
		check(err)
		if !bytes.Contains(got, []byte("Question of "+tc.person)) || bytes.Contains(got, []byte(tc.other)) {
			t.Errorf("got %s\nwant the question of %s and nothing of %s", got, tc.person, tc.other)
		}
		files, err := fs.Glob(z, "files/*scan.txt")
		check(err)
		if len(files) != tc.files {
			t.Errorf("files of %s = %v, want %d", tc.person, files, tc.files)
		}
	}
}

func TestArchiveEntriesAreDated(t *testing.T) {
	store := desktest.NewCurrentStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}

	admin := desk.Actor{Kind: desk.AdminKind}
	library := &desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{"reference"}}}
	if _, err := store.Do(t.Context(), desk.Request{Actor: admin, Command: library}); err != nil {
		t.Fatal(err)
	}

	export := Exporter{Store: store, Files: new(desktest.Blobs), Patrons: emptyDirectory{}}
	for subject, write := range map[string]func(context.Context, desk.Actor, string, io.Writer) (Tally, error){
		"alice@patron.test": export.WritePerson,
		"north":             export.WriteLibrary,
	} {
		start := time.Now().Truncate(time.Second)
		var out bytes.Buffer
		if _, err := write(t.Context(), admin, subject, &out); err != nil {
			t.Fatal(err)
		}

		z, err := zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len()))
		if err != nil || len(z.File) == 0 {
			t.Fatalf("%s: got error %v, want an archive with entries", subject, err)
		}
		for _, f := range z.File {
			if f.Modified.Before(start) || f.Modified.After(time.Now()) {
				t.Errorf("%s: date of %s = %v, want about %v", subject, f.Name, f.Modified, start)
			}
			if f.Method != zip.Deflate {
				t.Errorf("%s: method of %s = %d, want Deflate", subject, f.Name, f.Method)
			}
		}
	}
}
