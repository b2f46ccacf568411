// SPDX-License-Identifier: Apache-2.0

package raftlog

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"refdesk/cluster/internal/seal"
)

// raft-wal v0.4.0 can't be opened again after an uncommitted end of the log was cut off, which
// every change of leaders may do. Whoever changes its version must see this pass.
func TestLogOpensAfterItsEndWasCutOff(t *testing.T) {
	dir := t.TempDir()
	open := func() *wal.WAL {
		t.Helper()
		w, err := wal.Open(dir, wal.WithSegmentSize(4096))
		if err != nil {
			t.Fatal(err)
		}
		return w
	}

	entry := func(i uint64, text string) *raft.Log {
		return &raft.Log{Index: i, Term: 1, Data: []byte(text + strings.Repeat(".", 200))}
	}

	w := open()
	for i := uint64(1); i <= 60; i++ { // several segments
		if err := w.StoreLog(entry(i, "old")); err != nil {
			t.Fatal(err)
		}
	}

	for cut := uint64(60); cut > 7; cut -= 7 {
		if err := errors.Join(w.DeleteRange(cut-6, cut), w.Close()); err != nil {
			t.Fatalf("cut at %d: %v", cut-6, err)
		}

		w = open()
		last, err := w.LastIndex()
		if err != nil || last != cut-7 {
			t.Fatalf("after the cut the log ends at %d (%v), want %d", last, err, cut-7)
		}
		if err := errors.Join(w.StoreLog(entry(cut-6, "new")), w.Close()); err != nil {
			t.Fatal(err)
		}

		w = open()
		var l raft.Log
		if err := w.GetLog(cut-6, &l); err != nil || !bytes.HasPrefix(l.Data, []byte("new")) {
			t.Fatalf("entry %d reads %.3q, %v", cut-6, l.Data, err)
		}
		if err := w.DeleteRange(cut-6, cut-6); err != nil {
			t.Fatal(err)
		}
	}

	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
}

// openTest opens a log in a directory of its own, and returns what it failed with.
func openTest(t *testing.T) (*Log, <-chan error) {
	t.Helper()
	failed := make(chan error, 1)
	w, err := Open(Options{Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)}, func(err error) { failed <- err })
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := w.Close(false); err != nil {
			t.Error(err)
		}
	})
	return w, failed
}

// The first failed write stops the node with a sentence.
func TestFailedWriteStopsTheNode(t *testing.T) {
	w, failed := openTest(t)
	_ = w.write("write the log", func() error { return fmt.Errorf("fsync: %w", syscall.ENOSPC) })
	if err := <-failed; !errors.Is(err, syscall.ENOSPC) || !strings.Contains(err.Error(), "is full") {
		t.Errorf("it failed with %v", err)
	}
}

// A write that hangs stops it too.
func TestHungWriteStopsTheNode(t *testing.T) {
	w, failed := openTest(t)
	w.start = w.start.Add(-3 * writeTimeout)
	w.writeStart.Store(int64(w.now() - 2*writeTimeout))
	w.Watch(t.Context())
	if err := <-failed; !strings.Contains(err.Error(), "did not finish within 5s") {
		t.Errorf("it failed with %v", err)
	}
}

// A write that was under way while the process was stopped has had no time to end.
func TestProcessStallIsNotAHungWrite(t *testing.T) {
	const tick = writeTimeout / 10
	var w hangDetector
	now := tick
	began := now

	for range 5 {
		now += tick
		if w.hung(now, began) {
			t.Fatalf("hung after %s", now-began)
		}
	}

	now += 30 * time.Second
	for range 10 {
		now += tick
		if w.hung(now, began) {
			t.Fatalf("hung %s after a pause", now-began-30*time.Second)
		}
	}

	for range 10 {
		now += tick
		if w.hung(now, 0) {
			t.Fatal("hung without a write")
		}
	}

	now += tick
	if !w.hung(now, began) {
		t.Error("a write that takes for ever is not seen")
	}
}

// BenchmarkAppend is appends to the log with their sync, sealed and as raft-wal writes them itself.
func BenchmarkAppend(b *testing.B) {
	for _, batch := range []int{1, 64} {
		for _, sealed := range []bool{false, true} {
			b.Run(fmt.Sprintf("batch=%d/sealed=%v", batch, sealed), func(b *testing.B) {
				w, err := wal.Open(b.TempDir())
				if err != nil {
					b.Fatal(err)
				}
				defer w.Close()

				keys, err := seal.OpenEpochs(b.TempDir(), nil, 0)
				if err != nil {
					b.Fatal(err)
				}

				var log raft.LogStore = w
				if sealed {
					log = &Log{WAL: w, keys: keys, fail: func(err error) { b.Error(err) }}
				}

				data := bytes.Repeat([]byte("x"), 400)
				index := uint64(0)
				b.SetBytes(int64(batch * len(data)))
				for b.Loop() {
					logs := make([]*raft.Log, batch)
					for i := range logs {
						index++
						logs[i] = &raft.Log{
							Index:      index,
							Term:       1,
							Data:       data,
							Extensions: data[:16],
							AppendedAt: time.Now(),
						}
					}

					if err := log.StoreLogs(logs); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}

// An entry that is being written isn't in the log yet, but it needs the old key. A purge has to
// wait for it too.
func TestNewKeyIncludesEntryInFlight(t *testing.T) {
	w, _ := openTest(t)
	err := w.StoreLog(&raft.Log{Index: 1, Term: 1, Data: []byte("erased")})
	onItsWay, errSeal := w.keys.Seal(&raft.Log{Index: 2, Term: 1, Data: []byte("later")})
	until := w.NewKey()
	if err := errors.Join(err, errSeal, w.WAL.StoreLog(onItsWay), w.StoreLog(&raft.Log{Index: 3, Term: 1}), w.DeleteRange(1, until)); err != nil {
		t.Fatal(err)
	}

	var l raft.Log
	if err := w.Read(1, &l); !errors.Is(err, raft.ErrLogNotFound) {
		t.Errorf("after a cut at %d, entry 1 reads %q, %v", until, l.Data, err)
	}
}

func TestKeyRotatesHourly(t *testing.T) {
	w, _ := openTest(t)
	for i, step := range []struct {
		after time.Duration
		keys  int
	}{{0, 1}, {keyRotationInterval / 2, 1}, {keyRotationInterval, 2}, {keyRotationInterval / 2, 2}} {
		w.start = w.start.Add(-step.after)
		err := w.StoreLog(&raft.Log{Index: uint64(i + 1), Term: 1})
		keys, errKeys := filepath.Glob(filepath.Join(w.Dir(), "..", "epochs", "*.key"))
		if err := errors.Join(err, errKeys); err != nil || len(keys) != step.keys {
			t.Errorf("entry %d: %d keys, want %d; %v", i+1, len(keys), step.keys, err)
		}
	}
}
