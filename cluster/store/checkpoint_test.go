// SPDX-License-Identifier: Apache-2.0

package store

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	mrand "math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// During a checkpoint a power cut can leave the log as it was synced, and any of the pages written
// to the database since. The two make a whole database, with all that was committed before.
func TestPowerCutDuringCheckpoint(t *testing.T) {
	testenv.SkipIfShort(t)
	s := open(t, t.TempDir())
	index := uint64(0)
	write := func() {
		index++
		tx := begin(t, s)
		for range 20 {
			tx.Put("setting", fmt.Sprint(mrand.IntN(300)), []byte(strings.Repeat(fmt.Sprint(index, " "), 100)), nil, nil)
		}

		tx.SetApplied(index, 1)
		if err := errors.Join(tx.Commit(), s.Flush()); err != nil {
			t.Fatal(err)
		}
	}

	read := func(path string) []byte {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}

	c, err := openConn(s.path, []string{"PRAGMA busy_timeout=0", "PRAGMA synchronous=OFF"})
	if err != nil {
		t.Fatal(err)
	}
	defer c.close()

	for range 30 {
		for range 1 + mrand.IntN(5) {
			write()
		}

		committed := index
		before := read(s.path)
		var log []byte
		rest, err := s.checkpointCommitted(t.Context(), c, func(f *os.File) error {
			if f == s.wal {
				log = read(f.Name())
				write() // what comes after the sync isn't durable
				return nil
			}

			after := read(s.path)
			dir := t.TempDir()
			for at := 0; at+pageSize <= len(after); at += pageSize {
				if at+pageSize <= len(before) && mrand.IntN(2) == 0 {
					copy(after[at:at+pageSize], before[at:])
				}
			}

			if err := errors.Join(os.WriteFile(filepath.Join(dir, File), after, 0o600), os.WriteFile(filepath.Join(dir, File+"-wal"), log, 0o600)); err != nil {
				t.Fatal(err)
			}

			left, err := Open(dir) // checks it, since it was not closed in order
			if err != nil {
				t.Fatalf("after a power cut: %v", err)
			}
			if got := left.Applied().Index; got != committed {
				t.Errorf("after a power cut the database has entry %d, %d was committed before the log was synced", got, committed)
			}
			return left.Close()
		})
		if err != nil || rest == 0 {
			t.Fatalf("%d pages are left, %v; one commit came later", rest, err)
		}
	}
}

// Checkpoints run while others write and read, so that it doesn't grow with what is written.
func TestCheckpointsWhileOthersWrite(t *testing.T) {
	testenv.SkipIfShort(t)
	s := open(t, t.TempDir())
	ctx, stop := context.WithCancel(context.Background())
	read := make(chan error, 1)
	go func() {
		for ctx.Err() == nil {
			if err := s.View(ctx, func(src desk.ReadTx) error {
				for range src.Scan("setting", desk.Range{Limit: 10}) {
				}
				return nil
			}); err != nil && ctx.Err() == nil {
				read <- err
				return
			}
		}
		read <- nil
	}()

	const all, rounds = 64, 2000 // 64 KB each: 128 MB in all
	value := make([]byte, 64<<10)
	for i := range rounds {
		_, _ = rand.Read(value[:8])
		tx := begin(t, s)
		tx.Put("setting", fmt.Sprint(i%all), value, nil, nil)
		tx.SetApplied(uint64(i+1), 1)
		if err := tx.Commit(); err != nil {
			t.Fatal(err)
		}
	}

	stop()
	if err := <-read; err != nil {
		t.Error(err)
	}

	info, err := os.Stat(filepath.Join(s.Dir(), File+"-wal"))
	if err != nil {
		t.Fatal(err)
	}
	if written := int64(rounds) * int64(len(value)); info.Size() > written/2 {
		t.Errorf("%d MB were written, and the write-ahead log has %d MB", written>>20, info.Size()>>20)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}

	s = open(t, s.Dir())
	if a := s.Applied(); a.Index != rounds {
		t.Errorf("after reopening: index %d", a.Index)
	}
	if err := checkIntegrity(s.write); err != nil {
		t.Error(err)
	}
}

// Who reads for long has the write-ahead log grow. It doesn't stay so when they are done.
func TestLargeWALIsTruncated(t *testing.T) {
	testenv.SkipIfShort(t)
	s := open(t, t.TempDir())
	s.stopCheckpoints() // the test runs the checkpoints: one beside it would be a reader, too, and keep the log from beginning anew
	size := func() int64 {
		info, err := os.Stat(s.path + "-wal")
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}

	value := make([]byte, 1<<20)
	index := uint64(0)
	write := func() {
		_, _ = rand.Read(value)
		index++
		tx := begin(t, s)
		tx.Put("setting", "a", value, nil, nil)
		tx.SetApplied(index, 1)
		if err := tx.Commit(); err != nil {
			t.Fatal(err)
		}
	}

	write()
	if err := s.View(t.Context(), func(src desk.ReadTx) error {
		if _, ok := src.Get("setting", "a"); !ok {
			t.Error("nothing to read")
		}
		for range 2 * retainedWALSize / len(value) {
			write()
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}

	if size() < 2*retainedWALSize {
		t.Fatalf("the log has %d bytes: nothing is tried", size())
	}

	for range 2 { // the first copies all, and the second finds that the file was begun anew
		if err := s.checkpoint(t.Context(), retainedWALSize); err != nil {
			t.Fatal(err)
		}
		write()
	}

	if size() > retainedWALSize {
		t.Errorf("the log keeps %d bytes", size())
	}

	last := bytes.Clone(value)
	if err := s.TruncateLog(t.Context()); err != nil || size() != 0 {
		t.Errorf("emptied it has %d bytes: %v", size(), err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}

	s = open(t, s.Dir())
	if err := s.View(t.Context(), func(src desk.ReadTx) error {
		if got, _ := src.Get("setting", "a"); !bytes.Equal(got, last) || Index(src) != index {
			t.Errorf("after reopening: %d bytes of entry %d", len(got), Index(src))
		}
		return nil
	}); err != nil {
		t.Error(err)
	}
}

// When the database can't be synced, what was copied into it may be in the write-ahead log alone.
// So nothing more is written, and the log stays where it is.
func TestAFailedCheckpointKeepsTheLog(t *testing.T) {
	s, err := Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	fill(t, s, 1, "one")
	if err := errors.Join(s.Flush(), s.file.Close()); err != nil {
		t.Fatal(err)
	}

	s.checkpointDue <- struct{}{}
	for index := uint64(2); ; index++ {
		tx, err := s.Begin()
		if errors.Is(err, os.ErrClosed) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}

		tx.SetApplied(index, 1)
		if err := tx.Commit(); err != nil {
			t.Fatal(err)
		}
	}

	if err := s.Close(); !errors.Is(err, os.ErrClosed) {
		t.Errorf("closing said %v", err)
	}
	if info, err := os.Stat(s.path + "-wal"); err != nil || info.Size() == 0 {
		t.Errorf("the write-ahead log is gone: %v", err)
	}
	if again := open(t, s.Dir()); text(t, again) != "one" {
		t.Errorf("after that the database has %q", text(t, again))
	}
}
