// SPDX-License-Identifier: Apache-2.0

package store

import (
	"database/sql/driver"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// openWithoutTimer opens a store that does not flush changes because of their age.
func openWithoutTimer(t *testing.T, dir string) *Store {
	t.Helper()
	s := open(t, dir)
	s.stopFlushes()
	return s
}

// crashImage returns a directory with the files that an idle store would leave if it were killed.
func crashImage(t *testing.T, s *Store) string {
	t.Helper()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS(s.Dir())))
	return dir
}

// textInFile reads the record that fill wrote, as another process would.
func textInFile(t *testing.T, s *Store) (text string) {
	t.Helper()
	must(t, Peek(s.path, func(src desk.ReadTx) error {
		data, _ := src.Get("setting", "k")
		text = string(data)
		return nil
	}))
	return text
}

func TestWhatFlushes(t *testing.T) {
	commit := func(change func(*Tx)) func(*Store) error {
		return func(s *Store) error {
			tx := begin(t, s)
			tx.SetApplied(s.Applied().Index+1, 1)
			change(tx)
			return tx.Commit()
		}
	}

	cases := map[string]func(*Store) error{
		"Sync":            (*Store).Sync,
		"Close":           (*Store).Close,
		"TruncateLog":     func(s *Store) error { return s.TruncateLog(t.Context()) },
		"WipeUnusedSpace": func(s *Store) error { return s.WipeUnusedSpace(t.Context()) },
		"Copy": func(s *Store) error {
			_, err := s.Copy(filepath.Join(s.Dir(), "copy"))
			return err
		},
		"Install of an older copy": func(s *Store) error {
			_, err := s.Install(filepath.Join(s.Dir(), "older"))
			return err
		},
		"WriteThrough":        commit((*Tx).WriteThrough),
		"SetConfig":           commit(func(tx *Tx) { tx.SetConfig(1, []byte("members")) }),
		"no log entry":        commit(func(tx *Tx) { tx.applied = tx.before.applied }),
		"more than the limit": commit(func(tx *Tx) { tx.Put("chat", "k", make([]byte, maxPendingSize), nil, nil) }),
	}
	for _, table := range []desk.Table{"deskkey", "authority", "certificate", "node", "join"} {
		cases["a change in "+string(table)] = commit(func(tx *Tx) { tx.Put(table, "k", []byte("x"), nil, nil) })
	}

	s := openWithoutTimer(t, t.TempDir())
	_, err := s.Copy(filepath.Join(s.Dir(), "older"))
	must(t, err)

	for name, action := range cases {
		if s.closed {
			s = openWithoutTimer(t, s.Dir())
		}

		fill(t, s, s.Applied().Index+1, name)
		if textInFile(t, s) == name {
			t.Fatal("an ordinary commit was flushed at once")
		}

		must(t, action(s))
		if got := textInFile(t, s); got != name {
			t.Errorf("after %s, the file has %q", name, got)
		}
		if size := s.state.Load().overlay.size; size != 0 {
			t.Errorf("after %s, %d bytes are still in memory", name, size)
		}
	}
}

func TestIdleStoreFlushes(t *testing.T) {
	s := open(t, t.TempDir())
	for i, text := range []string{"one", "two"} {
		fill(t, s, uint64(i+1), text)
		testenv.Eventually(t, "the file has the change", func() bool { return textInFile(t, s) == text })
	}
}

func TestPendingChangesAreBounded(t *testing.T) {
	s := openWithoutTimer(t, t.TempDir())
	record := strings.Repeat("x", maxPendingSize/10)
	for i := range uint64(30) { // old versions of one record count too
		fill(t, s, i+1, record)
		if now := s.state.Load(); now.overlay.size > maxPendingSize || now.applied.Index-now.base > 10 {
			t.Fatalf("%d commits with %d bytes are pending", now.applied.Index-now.base, now.overlay.size)
		}
	}

	tx := begin(t, s)
	defer tx.Rollback()
	for i := range 50 {
		tx.Put("setting", strconv.Itoa(i), []byte(record), nil, nil)
		if tx.overlay.size > spillSize {
			t.Fatalf("a transaction holds %d bytes, want at most %d", tx.overlay.size, spillSize)
		}
	}
}

func TestFailedFlushFailsTheStore(t *testing.T) {
	s, err := Open(t.TempDir())
	must(t, err)
	must(t, s.write.run("PRAGMA max_page_count=1")) // keeps the file from growing
	large := strings.Repeat("x", 50*pageSize)
	fill(t, s, 1, large)

	testenv.Eventually(t, "the store fails", func() bool { return lifetime.IsClosed(s.Failed()) })
	_, errBegin := s.Begin()
	for _, err := range []error{s.Err(), errBegin, s.Sync()} {
		if err == nil || !strings.Contains(err.Error(), "is full") {
			t.Errorf("got %v, want a full disk", err)
		}
	}
	if text(t, s) != large {
		t.Error("readers no longer see the pending change")
	}
	if err := s.Close(); err == nil {
		t.Error("Close reported no error")
	}

	again := open(t, s.Dir())
	if reached, _ := again.Reached(); again.Applied().Index != 0 || reached != 1 {
		t.Errorf("applied %d and reached %d, want 0 and 1", again.Applied().Index, reached)
	}
}

func TestReachedLastsUntilTheDatabaseHasIt(t *testing.T) {
	assertReached := func(s *Store, want uint64) {
		t.Helper()
		if got, _ := s.Reached(); got != want {
			t.Errorf("reached %d, want %d", got, want)
		}
	}

	s := openWithoutTimer(t, t.TempDir())
	fill(t, s, 5, "five")
	dir := crashImage(t, s)
	file := filepath.Join(dir, ReachedFile)
	for i := range uint64(5) { // each start replays one entry
		replaying := open(t, dir)
		assertReached(replaying, 5)
		fill(t, replaying, i+1, "replayed")
		must(t, replaying.Close())
	}
	if _, err := os.Stat(file); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("after the replay and Close, %s: got %v, want no file", ReachedFile, err)
	}

	// A power cut can leave anything in the file.
	for _, content := range []string{"", strings.Repeat("\x00", 20), strings.Repeat("x", 20)} {
		must(t, os.WriteFile(file, []byte(content), 0o600))
		again := open(t, dir)
		assertReached(again, 5)
		must(t, again.Close())
	}

	dir = crashImage(t, s)
	must(t, errors.Join(os.Remove(filepath.Join(dir, File)), os.Remove(filepath.Join(dir, File+"-wal"))))
	assertReached(open(t, dir), 0)
}

// A View sees every commit that had returned, or that any View had seen, before it began.
func TestViewsNeverGoBackDuringFlushes(t *testing.T) {
	s := open(t, t.TempDir())
	fill(t, s, 1, "1")
	var seen atomic.Uint64
	var stop atomic.Bool
	var others sync.WaitGroup
	defer others.Wait()
	defer stop.Store(true)

	view := func() error {
		want := seen.Load()
		return s.View(t.Context(), func(src desk.ReadTx) error {
			got := Index(src)
			data, _ := src.(viewSource).queryRecord("setting", "k") // bypasses the cache
			if got < want || string(data) != fmt.Sprint(got) {
				return fmt.Errorf("got %q at index %d, want at least %d", data, got, want)
			}
			seen.CompareAndSwap(want, got)
			return nil
		})
	}
	for _, action := range []func() error{view, view, view, s.Flush} {
		others.Go(func() {
			for !stop.Load() && !t.Failed() {
				if err := action(); err != nil {
					t.Error(err)
				}
			}
		})
	}

	for i := uint64(2); i < testenv.Size[uint64](300, 2000); i++ {
		tx := begin(t, s)
		tx.Put("setting", "k", fmt.Append(nil, i), nil, nil)
		tx.SetApplied(i, 1)
		if i%3 == 0 {
			tx.WriteThrough()
		}
		must(t, tx.Commit())
		seen.Store(i)
	}
}

// A scan that SQLite had to sort would read its whole range, whatever the limit.
func TestScansNeedNoSorting(t *testing.T) {
	s := open(t, t.TempDir())
	for i := range 8 {
		query := statement{scanText(i&1 != 0, i&2 != 0, i&4 != 0), modelTable, modelIndex}
		query.text = "EXPLAIN QUERY PLAN " + strings.ReplaceAll(query.text, "?", "x'00'")
		must(t, s.write.each(query, nil, func(row []driver.Value) {
			if step := fmt.Sprint(row[3]); !strings.HasPrefix(step, "SEARCH") {
				t.Errorf("%s: got the step %q, want only searches", query, step)
			}
		}))
	}
}
