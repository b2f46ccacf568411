// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// populate applies a log that fills many tables, files among them, and returns how far it goes.
func populate(t *testing.T, s *Store) uint64 {
	t.Helper()
	tx := begin(t, s)
	patron := desk.PatronActor("p1")
	log := desktest.CurrentLibraryLog()

	for _, r := range []desk.Request{
		{Actor: desk.NodeActor("n0"), Command: &desk.OpenSession{
			ID:       "0123456789abcdef",
			Account:  "ana",
			FrontEnd: "xmpp",
			Node:     "n0",
			Resource: "desk",
		}},
		{Actor: desk.NodeActor("n0"), Command: &desk.SetShow{ID: "0123456789abcdef", Show: desk.ShowOnline}},
		{Actor: patron, Command: &desk.OpenChat{
			ID:         "id",
			Department: "reference",
			Question:   "Where is it?",
			Node:       "n0",
		}},
		{Actor: desk.NodeActor("n0"), Command: &desk.IngestMail{
			Group:      "main",
			DedupeKey:  "1",
			Department: "reference",
			From:       "kim@example.org",
			Text:       "Hello",
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			Blob:       desktest.FileHash("mail"),
		}},
	} {
		log = append(log, desk.Envelope{Stamp: desktest.Start, Request: r})
	}

	for i, env := range log {
		if _, _, err := desk.Apply(tx, env); err != nil {
			t.Fatalf("command %d: %v", i, err)
		}
	}

	index := s.Applied().Index + uint64(len(log))
	tx.SetApplied(index, 1)
	if err := tx.Commit(); err != nil {
		t.Fatal(err)
	}
	return index
}

// indexRows returns all rows of all indexes.
func indexRows(t *testing.T, s *Store) map[string][]string {
	t.Helper()
	out := map[string][]string{}
	err := s.View(context.Background(), func(src desk.ReadTx) error {
		for _, info := range desk.Tables() {
			for _, x := range info.Indexes {
				for value, data := range src.Scan(info.Table, desk.Range{Index: x}) {
					out[indexName(info.Table, x)] = append(out[indexName(info.Table, x)], value+"="+string(data))
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	return out
}

// statements changes a closed database as another program would.
func statements(t *testing.T, dir string, all ...string) {
	t.Helper()
	c, err := openConn(filepath.Join(dir, File), nil)
	for _, text := range all {
		if err == nil {
			err = c.run(text)
		}
	}

	if err := errors.Join(err, c.close()); err != nil {
		t.Fatal(err)
	}
}

func TestMissingOrStaleIndexesAreRebuilt(t *testing.T) {
	hash := indexName("entry", "hash")
	for _, c := range []struct {
		what string
		do   []string
	}{
		{"of a first program", []string{"DROP TABLE " + hash, `DROP TABLE "r_file"`, "ALTER TABLE applied DROP COLUMN kept"}},
		{"of a program before the index came", []string{"DROP TABLE " + hash}},
		{"in the hands of a first program since", []string{"DELETE FROM " + hash, "UPDATE applied SET idx=idx+1"}},
		{"with an index of a later program", []string{`CREATE TABLE "x_chat_later" (value BLOB, key BLOB, PRIMARY KEY (value, key)) WITHOUT ROWID`}},
	} {
		t.Run(c.what, func(t *testing.T) {
			dir := t.TempDir()
			s := open(t, dir)
			populate(t, s)
			want := indexRows(t, s)
			if len(want[hash]) != 1 || len(want) < 10 {
				t.Fatalf("%d indexes have rows, that of files %d", len(want), len(want[hash]))
			}
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}

			statements(t, dir, c.do...)
			again := open(t, dir)
			if diff := cmp.Diff(want, indexRows(t, again)); diff != "" {
				t.Errorf("index rows after reopening mismatch (-want +got):\n%s", diff)
			}

			left, err := again.write.queryStrings("SELECT name FROM sqlite_schema WHERE name='x_chat_later'")
			if err != nil || len(left) > 0 {
				t.Errorf("an index that nobody keeps is still there: %v, %v", left, err)
			}
		})
	}
}

// A copy that comes from an older node lacks the index too, and so does one that an older program saved.
func TestACopyGetsItsIndexes(t *testing.T) {
	from := open(t, t.TempDir())
	to := open(t, t.TempDir())
	populate(t, from)
	path := filepath.Join(to.Dir(), File+".copy")
	if _, err := from.Copy(path); err != nil {
		t.Fatal(err)
	}

	c, err := openConn(path, nil)
	if err != nil {
		t.Fatal(err)
	}

	err = errors.Join(c.run("DROP TABLE "+indexName("entry", "hash")), c.run(`DROP TABLE "r_file"`), c.run("ALTER TABLE applied DROP COLUMN kept"), c.close())
	if err != nil {
		t.Fatal(err)
	}

	refers := func(src desk.ReadTx) error {
		if !desk.FileReferenced(src, desktest.FileHash("mail")) {
			t.Error("the mail's file is not found by its hash")
		}
		_, err := desk.Verify(src)
		return err
	}

	if err := Read(path, refers); err != nil {
		t.Error(err)
	}
	if ok, err := to.Install(path); err != nil || !ok {
		t.Fatalf("Install: got %v, %v, want true", ok, err)
	}
	if err := to.View(t.Context(), refers); err != nil {
		t.Error(err)
	}
}
