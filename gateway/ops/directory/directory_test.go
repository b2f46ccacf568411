// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// memBlobs is an in-memory blob store.
type memBlobs struct {
	desktest.Blobs
	opened, kept atomic.Int64
}

func (s *memBlobs) Put(ctx context.Context, r io.Reader, limit int64) (string, int64, error) {
	s.kept.Add(1)
	return s.Blobs.Put(ctx, r, limit)
}

func (s *memBlobs) Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error) {
	s.opened.Add(1)
	return s.Blobs.Open(ctx, hash)
}

func newDesk(t *testing.T) (*Directory, *memBlobs) {
	t.Helper()
	store := desktest.NewCurrentStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}

	admin := desk.Actor{Kind: desk.AdminKind, ID: "test"}
	for _, c := range []desk.Command{
		&desk.SetStaff{New: true, Staff: desk.Staff{
			Account:     "tia",
			Name:        "Tia",
			PublicName:  "Tia",
			Role:        desk.RoleTrainee,
			Departments: []string{"reference"},
		}},
	} {
		if _, err := store.Do(t.Context(), desk.Request{Actor: admin, Command: c}); err != nil {
			t.Fatal(err)
		}
	}

	files := &memBlobs{}
	return New("n0", store, files), files
}

func staff(account string) desk.Actor { return desk.StaffActor(account, "s") }

func assertRefused(t *testing.T, what string, err error, code desk.ErrorCode, field string) {
	t.Helper()
	if !errors.Is(err, &desk.Error{Code: code, Field: field}) {
		t.Errorf("%s: %v, want %s %s", what, err, code, field)
	}
}

func TestLookupAndImportPermissions(t *testing.T) {
	d, _ := newDesk(t)
	ctx := t.Context()
	file := Encode([]desk.Patron{{Last: "Quill", First: "Ada"}})
	_, _, err := d.LookUp(ctx, staff("ana"), "quill")
	assertRefused(t, "a desk without a directory", err, desk.NotFound, "directory")
	assertRefused(t, "an operator imports", d.Replace(ctx, staff("ana"), "", file), desk.NotAllowed, "")
	if err := d.Replace(ctx, staff("lena"), "", []byte("Last,Id\nQuill,1\n")); err == nil {
		t.Error("any file is taken")
	}
	if err := d.Replace(ctx, staff("lena"), "", file); err != nil {
		t.Fatal(err)
	}

	found, total, err := d.LookUp(ctx, staff("ana"), " QUILL ")
	if err != nil || total != 1 || found[0].FullName() != "Ada Quill" {
		t.Errorf("%v of %d, %v", found, total, err)
	}

	_, _, err = d.LookUp(ctx, staff("tia"), "quill")
	assertRefused(t, "a trainee looks up", err, desk.NotAllowed, "")
	_, _, err = d.LookUp(ctx, desk.PatronActor("p1"), "quill")
	assertRefused(t, "a patron looks up", err, desk.NotAllowed, "")
	for _, text := range []string{"", "q", " . ", strings.Repeat("q", 300)} {
		_, _, err = d.LookUp(ctx, staff("ana"), text)
		assertRefused(t, text, err, desk.Invalid, "name")
	}

	assertRefused(t, "an operator clears", d.Clear(ctx, staff("ana"), ""), desk.NotAllowed, "")
}

func TestRemove(t *testing.T) {
	d, files := newDesk(t)
	if err := d.Replace(t.Context(), staff("lena"), "", Encode([]desk.Patron{
		{
			Last:  "Quill",
			First: "Ada",
			Email: "ada@example.org",
			ID:    "S-1",
		}, {Last: "Quill", First: "Bo", ID: "S-10"}, {Last: "Reed", ID: "S-2"}, {Last: "Zoë"},
	})); err != nil {
		t.Fatal(err)
	}

	for _, tc := range []struct {
		who  string
		want int
	}{{"", 0}, {"-", 0}, {"quill", 0}, {"ADA@example.org", 1}, {"s2", 1}, {"bo quill", 1}, {"zoe", 1}} {
		if n, err := d.Remove(t.Context(), staff("lena"), tc.who); n != tc.want || err != nil {
			t.Errorf("%q: %d, %v; want %d", tc.who, n, err, tc.want)
		}
	}

	_, err := d.Remove(t.Context(), staff("lena"), "reed")
	assertRefused(t, "the last is gone", err, desk.NotFound, "directory")
	err = d.set(t.Context(), staff("lena"), &desk.SetPatrons{Was: desktest.FileHash("another")})
	assertRefused(t, "an import came between", err, desk.Conflict, "directory")
	if n := files.kept.Load(); n != 4 {
		t.Errorf("%d files were made", n)
	}
}

func TestLookUpRateLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, _ := newDesk(t)
		if err := d.Replace(t.Context(), staff("lena"), "", Encode([]desk.Patron{{Last: "Quill"}})); err != nil {
			t.Fatal(err)
		}

		ask := func(account string) error {
			_, _, err := d.LookUp(t.Context(), staff(account), "quill")
			return err
		}

		for range lookupBurst {
			if err := ask("ana"); err != nil {
				t.Fatal(err)
			}
		}

		assertRefused(t, "one more", ask("ana"), desk.Busy, "lookups")
		if err := ask("ben"); err != nil {
			t.Errorf("a colleague: %v", err)
		}

		time.Sleep(lookupInterval)
		if err := ask("ana"); err != nil {
			t.Errorf("a little later: %v", err)
		}
	})
}

// Whoever is in the desk's directory no more is not kept in memory either, and a new one is read
// before somebody asks.
func TestRunReloadsReplacedFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, files := newDesk(t)
		other := New("n1", d.store, files)
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() { done <- other.Run(ctx) }()

		bring := func(name string) {
			t.Helper()
			if err := d.Replace(ctx, staff("lena"), "", Encode([]desk.Patron{{Last: name}})); err != nil {
				t.Fatal(err)
			}
		}

		later := func() {
			time.Sleep(reloadInterval + time.Second) // of the bubble's clock
			synctest.Wait()
		}

		bring("Quill")
		later()
		if files.opened.Load() != 0 {
			t.Error("a node reads what nobody there has asked for")
		}
		if _, n, err := other.LookUp(ctx, staff("ana"), "quill"); n != 1 || err != nil {
			t.Fatalf("LookUp() = %d matches, %v, want 1", n, err)
		}

		bring("Reed")
		later()
		if all := slices.Collect(maps.Values(other.indexes)); len(all) != 1 || !strings.Contains(all[0].text, "Reed") {
			t.Error("the new directory was not read")
		}
		if err := d.Clear(ctx, staff("lena"), ""); err != nil {
			t.Fatal(err)
		}

		later()
		if len(other.indexes) > 0 {
			t.Error("it is still in memory")
		}

		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}
