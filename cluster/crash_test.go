// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bytes"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
)

// crashAfter calls work, and stops a node as if it were killed before it had flushed any of that.
func (d *testDesk) crashAfter(id string, work func()) (dir string) {
	d.t.Helper()
	dir = filepath.Join(d.dir, id)
	d.kill(id)
	database, err := os.ReadFile(filepath.Join(dir, store.File))
	d.must(err)

	d.open(id)
	d.waitReady()
	work()
	d.do(id, setting("last before the crash", "x"))
	d.waitConverged()

	reached, err := os.ReadFile(filepath.Join(dir, store.ReachedFile))
	d.must(err)
	d.kill(id)
	d.must(errors.Join(
		os.WriteFile(filepath.Join(dir, store.File), database, 0o600),
		os.WriteFile(filepath.Join(dir, store.ReachedFile), reached, 0o600),
		os.Remove(filepath.Join(dir, "clean")),
		os.Remove(filepath.Join(dir, "epochs", "clean.json")),
	))
	return dir
}

// Without a leader, Raft applies nothing. Reads, backups and the search index must not go back in time.
func TestKilledNodeHasItsRecordsWithoutQuorum(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	d.crashAfter("n0", func() {
		for i := range 150 { // more than one batch
			d.do("n0", setting(fmt.Sprint("s", i), "x"))
		}
	})
	d.kill("n1")
	d.kill("n2")

	d.open("n0")
	got := d.countSettingChanges("n0")
	if got["s0"] != 1 || got["last before the crash"] != 1 || len(got) != 151 {
		t.Errorf("got %d settings, want 151, each set once: %v", len(got), got)
	}

	d.open("n1")
	d.open("n2")
	d.waitReady()
	d.waitConverged()
}

func TestDamagedLogTailIsRefusedAfterKill(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	dir := d.crashAfter("n0", func() {})

	file, whole := segmentOf(t, dir)
	damaged := bytes.Clone(whole)
	damaged[len(bytes.TrimRight(whole, "\x00"))-60] ^= 1 // in the last batch, which raft-wal then drops
	d.must(os.WriteFile(file, damaged, 0o600))

	for range 2 { // the first attempt must not destroy the evidence
		d.assertOpenFails("is missing or truncated")
	}
	if _, err := consensus.Recover(dir, "n0", nil, false); err == nil || !strings.Contains(err.Error(), "is missing or truncated") {
		t.Errorf("Recover: got %v, want a truncated log", err)
	}

	d.must(os.WriteFile(file, whole, 0o600))
	d.open("n0")
	d.waitReady()
	if got := d.countSettingChanges("n0"); got["last before the crash"] != 1 {
		t.Errorf("with the whole log, the settings are %v", got)
	}
}

func TestRecoverAfterKill(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	dir := d.crashAfter("n0", func() {})
	d.kill("n1")
	d.kill("n2")

	r, err := consensus.Recover(dir, "n0", nil, true)
	if err != nil || r.Damage != "" {
		t.Fatalf("Recover: %+v, %v", r, err)
	}

	d.open("n0")
	d.waitReady()
	if !d.hasSetting("n0", "last before the crash") {
		t.Error("the last setting is missing")
	}
	d.assertVerifies("n0")
}

// The database knows nothing of one file, and the replay removes the last reference to another before
// it adds a new one. A single node could fetch neither again.
func TestReplayDeletesNoReferencedFile(t *testing.T) {
	t.Parallel()
	for _, powerCut := range []bool{false, true} {
		t.Run(fmt.Sprint("power cut: ", powerCut), func(t *testing.T) {
			t.Parallel()
			k := startChat(t, 1)
			k.tune = func(c *Config) { c.purgeDelay = time.Hour } // a purge would flush
			line := k.post("n0", k.put("n0", 1, 1000))

			var files []blob.Ref
			dir := k.crashAfter("n0", func() {
				files = []blob.Ref{k.put("n0", 1, 1000), k.put("n0", 2, 1000)}
				k.do("n0", desk.Request{Actor: admin(), Command: &desk.RedactChatMessage{Chat: k.chat, MessageNumber: line}})
				for i := range 300 {
					k.do("n0", setting(fmt.Sprint("s", i), "x"))
				}
				for _, ref := range files {
					k.post("n0", ref)
				}
			})
			if powerCut {
				k.must(os.Remove(filepath.Join(dir, store.ReachedFile)))
			}

			blobs, err := blob.Open(filepath.Join(dir, filesDir))
			k.must(err)
			for _, ref := range files {
				k.must(blobs.Unpin(ref.Hash))
			}

			c := k.open("n0")
			k.waitReady()
			k.must(c.Files.WaitRemoved(t.Context()))
			for i, ref := range files {
				if _, here := c.blobs.Has(ref.Hash); !here {
					t.Errorf("file %d was deleted", i)
				}
			}
		})
	}
}

// Other processes read the level from the file, and no stored record may refer to a deleted file.
func TestLevelAndRedactionReachTheFileAtOnce(t *testing.T) {
	t.Parallel()
	peek := func(d *testDesk, f func(desk.ReadTx)) {
		d.must(store.Peek(filepath.Join(d.dir, "n0", store.File), func(src desk.ReadTx) error {
			f(src)
			return nil
		}))
	}

	d := startDesk(t, 1, nil)
	peek(d, func(src desk.ReadTx) {
		if got := desk.FeatureLevel(src); got != desk.Level {
			t.Errorf("level in the file: got %d, want %d", got, desk.Level)
		}
	})

	k := startChat(t, 1)
	ref := k.put("n0", 1, 1000)
	line := k.post("n0", ref)
	k.must(k.nodes["n0"].store.Flush())
	k.redact(line)
	peek(k.testDesk, func(src desk.ReadTx) {
		if desk.FileReferenced(src, ref.Hash.String()) {
			t.Error("the database's file still refers to the redacted file")
		}
	})
}

// Commands that were acknowledged after the last flush are in the tail, so a conversion must not take
// the stop for an orderly one.
func TestKillWithPendingChangesIsNotOrderly(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 1, nil)
	l := newOldLog(d, 2)
	d.writeOld("n0", l, l.last()-1, l.last())
	dir := filepath.Join(d.dir, "n0")

	s, err := consensus.OpenStopped(raftlog.Options{Dir: dir, Log: slog.New(slog.DiscardHandler)})
	d.must(err)
	if !s.Orderly {
		t.Error("a clean stop is not orderly")
	}

	database, err := os.ReadFile(filepath.Join(dir, store.File))
	d.must(err)
	tx, err := s.Store.Begin()
	d.must(err)
	tx.SetApplied(l.last(), s.Store.Applied().Term)
	d.must(tx.Commit())
	reached, err := os.ReadFile(filepath.Join(dir, store.ReachedFile))
	d.must(errors.Join(err, s.Close()))
	d.must(os.WriteFile(filepath.Join(dir, store.File), database, 0o600))
	d.must(os.WriteFile(filepath.Join(dir, store.ReachedFile), reached, 0o600))

	s, err = consensus.OpenStopped(raftlog.Options{Dir: dir, Log: slog.New(slog.DiscardHandler)})
	d.must(err)
	defer s.Close()
	if s.Orderly {
		t.Error("a kill with pending changes is orderly")
	}
}

func TestFailedFlushStopsIdleNode(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	c := d.nodes["n0"]
	delete(d.nodes, "n0")

	db, err := sql.Open("sqlite", filepath.Join(d.dir, "n0", store.File)+"?_pragma=busy_timeout(60000)")
	d.must(err)
	defer db.Close()
	_, err = db.Exec("CREATE TRIGGER broken BEFORE INSERT ON r_setting BEGIN SELECT RAISE(FAIL, 'bad sector'); END")
	d.must(err)

	_, _ = c.Do(t.Context(), setting("acknowledged", "x")) // fails only if it happens to flush
	if err := c.Run(t.Context()); err == nil || !strings.Contains(err.Error(), "bad sector") {
		t.Errorf("the node stopped with %v, want the flush's error", err)
	}

	_, err = db.Exec("DROP TRIGGER broken")
	d.must(err)
	_ = c.Close() // repeats the error
	d.open("n0")
	d.waitReady()
	if !d.hasSetting("n0", "acknowledged") {
		t.Error("the setting is lost")
	}
}
