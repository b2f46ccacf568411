// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/internal/seal"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/store"
)

// sealedMagic is how a sealed entry begins.
const sealedMagic = "\xe5rds"

// segmentOf returns the file of the log that is written to, and its content.
func segmentOf(t *testing.T, dir string) (string, []byte) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "log", "*.wal"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no log in %s: %v", dir, err)
	}

	slices.Sort(files)
	data, err := os.ReadFile(files[len(files)-1])
	if err != nil {
		t.Fatal(err)
	}
	return files[len(files)-1], data
}

// flip changes one bit of an entry, counted from the end of the log. raft-wal itself checks the
// last append only.
func flip(t *testing.T, dir string, fromEnd int) {
	t.Helper()
	file, data := segmentOf(t, dir)
	at := len(data)
	for range fromEnd + 1 {
		at = bytes.LastIndex(data[:at], []byte(sealedMagic))
		if at < 0 {
			t.Fatal("the log has too few entries")
		}
	}

	data[at+40] ^= 1
	if err := os.WriteFile(file, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

// markUnclean makes a directory look as if its process had been killed.
func markUnclean(t *testing.T, dir string) {
	t.Helper()
	if err := os.Remove(filepath.Join(dir, "epochs", "clean.json")); err != nil {
		t.Fatal(err)
	}
}

// newStoppedDesk returns a cleanly stopped single node with some log entries.
func newStoppedDesk(t *testing.T, n int) (*testDesk, string) {
	t.Helper()
	d := startDesk(t, 1, nil)
	for i := range n {
		d.do("n0", setting(fmt.Sprint("s", i), "needle"))
	}
	d.kill("n0")
	return d, filepath.Join(d.dir, "n0")
}

func TestSealedLog(t *testing.T) {
	t.Parallel()
	d, dir := newStoppedDesk(t, 8)
	whole := copyTree(t, dir)
	again := func(t *testing.T) {
		t.Helper()
		if err := errors.Join(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(whole))); err != nil {
			t.Fatal(err)
		}
	}

	t.Run("no text lies in it", func(t *testing.T) {
		if _, data := segmentOf(t, dir); bytes.Contains(data, []byte("needle")) {
			t.Error("the log holds what was written in clear")
		}
	})

	t.Run("after an unclean stop a flipped bit in what is applied already is found", func(t *testing.T) {
		again(t)
		flip(t, dir, 4)
		markUnclean(t, dir)
		d.assertOpenFails("is damaged")
	})

	t.Run("after an orderly stop a flipped bit is found where raft begins to read", func(t *testing.T) {
		again(t)
		flip(t, dir, 4)
		d.assertOpenFails("is damaged")
	})

	t.Run("after an orderly stop, an end that went missing is not put down to a power cut", func(t *testing.T) {
		again(t)
		w, err := wal.Open(filepath.Join(dir, "log"))
		if err != nil {
			t.Fatal(err)
		}

		last, err := w.LastIndex()
		if err := errors.Join(err, w.DeleteRange(last, last), w.Close()); err != nil {
			t.Fatal(err)
		}
		d.assertOpenFails("truncated")
	})

	t.Run("the keys are lost", func(t *testing.T) {
		again(t)
		if err := os.RemoveAll(filepath.Join(dir, "epochs")); err != nil {
			t.Fatal(err)
		}
		d.assertOpenFails("its epoch key is missing")
	})

	t.Run("another desk.key", func(t *testing.T) {
		again(t)
		d.tune = func(c *Config) { c.Key = bytes.Repeat([]byte{7}, 32) }
		defer func() { d.tune = nil }()
		d.assertOpenFails("desk.key this node's original key?")
	})

	t.Run("an entry under another's index", func(t *testing.T) {
		again(t)
		w, err := wal.Open(filepath.Join(dir, "log"))
		if err != nil {
			t.Fatal(err)
		}

		last, err := w.LastIndex()
		var l raft.Log
		if err = errors.Join(err, w.GetLog(last-1, &l)); err != nil {
			t.Fatal(err)
		}

		l.Index = last + 1
		if err := errors.Join(w.StoreLog(&l), w.Close()); err != nil {
			t.Fatal(err)
		}
		d.assertOpenFails("is damaged")
	})

	t.Run("an entry in clear among sealed ones", func(t *testing.T) {
		again(t)
		w, err := wal.Open(filepath.Join(dir, "log"))
		if err != nil {
			t.Fatal(err)
		}

		last, err := w.LastIndex()
		if err = errors.Join(err, w.StoreLog(&raft.Log{Index: last + 1, Term: 9, Data: []byte("RD")}), w.Close()); err != nil {
			t.Fatal(err)
		}
		d.assertOpenFails("is damaged")
	})

	t.Run("whole", func(t *testing.T) {
		again(t)
		markUnclean(t, dir)
		d.open("n0")
		d.waitReady()
		if got := d.countSettingChanges("n0"); len(got) != 8 {
			t.Errorf("%d settings", len(got))
		}
	})
}

// A log from before entries were sealed goes on: old entries are read as they are, new ones are sealed.
func TestLogFromBeforeSealing(t *testing.T) {
	t.Parallel()
	d, dir := newStoppedDesk(t, 5)
	w, err := wal.Open(filepath.Join(dir, "log"))
	if err != nil {
		t.Fatal(err)
	}

	first, _ := w.FirstIndex()
	last, err := w.LastIndex()
	if err != nil {
		t.Fatal(err)
	}

	keys, err := seal.OpenEpochs(filepath.Join(dir, "epochs"), nil, last)
	if err != nil {
		t.Fatal(err)
	}

	var plain []*raft.Log
	for i := first; i <= last; i++ {
		var l raft.Log
		if err := errors.Join(w.GetLog(i, &l), keys.Open(&l)); err != nil {
			t.Fatal(err)
		}
		plain = append(plain, &l)
	}

	if err := errors.Join(w.DeleteRange(first, last), w.StoreLogs(plain), w.Close(), os.RemoveAll(filepath.Join(dir, "epochs"))); err != nil {
		t.Fatal(err)
	}

	for range 2 {
		d.open("n0")
		d.waitReady()
		d.do("n0", setting("later", "x"))
		d.kill("n0")
	}

	if _, data := segmentOf(t, dir); !bytes.Contains(data, []byte("needle")) || !bytes.Contains(data, []byte(sealedMagic)) {
		t.Error("the log doesn't hold both kinds of entries")
	}

	markUnclean(t, dir)
	d.open("n0")
	d.waitReady()
	if got := d.countSettingChanges("n0"); len(got) != 6 {
		t.Errorf("the settings are %v", got)
	}
}

// When the log is cut, the keys that only cut entries had are destroyed, and what raft-wal still
// finds of those is gone.
func TestLogTruncationDestroysKeys(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	c := d.nodes["n0"]
	d.do("n0", setting("old", "needle"))
	old := c.Consensus.Raft().LastIndex()
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()

	if err := c.Consensus.Purge(ctx); err != nil {
		t.Fatal(err)
	}
	if keys, err := filepath.Glob(filepath.Join(c.cfg.Dir, "epochs", "*.key")); err != nil || len(keys) > 1 { // one, if something was written since
		t.Errorf("these keys are left: %q, %v", keys, err)
	}

	var l raft.Log
	if err := c.wal.GetLog(old, &l); !errors.Is(err, raft.ErrLogNotFound) || c.life.HasFailed() {
		t.Errorf("a cut entry reads %v", err)
	}

	for i := range 5 {
		d.do("n0", setting(fmt.Sprint("s", i), "x"))
	}

	d.kill("n0")
	d.open("n0")
	d.waitReady()
	if got := d.countSettingChanges("n0"); len(got) != 6 {
		t.Errorf("the settings are %v", got)
	}
}

// A follower that was away while the log was purged gets a copy.
func TestPurgeWhileANodeIsAway(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	leader := d.leader()
	away := d.other(leader)
	d.do(leader, setting("first", "x"))
	d.waitConverged()
	d.kill(away)
	for i := range 5 {
		d.do(leader, setting(fmt.Sprint("s", i), "x"))
	}

	for _, id := range d.ids {
		if c := d.nodes[id]; c != nil {
			d.waitUntil("the log of "+id+" is purged", func() bool { // a busy machine has no leader now and then
				err := c.Consensus.Purge(t.Context())
				if err != nil && !consensus.HasCode(err, desk.NoQuorum) {
					t.Fatalf("Purge on %s returned %v, want nil or NoQuorum", id, err)
				}
				return err == nil
			})
		}
	}

	c := d.open(away)
	d.waitReady()
	d.waitConverged()
	if c.Consensus.InstalledSnapshotCount() == 0 {
		t.Error("the node that was away was not sent a copy")
	}

	d.do(away, setting("after", "x"))
	d.waitConverged()
}

// The end of the log, torn or garbled as a power cut may leave it. Where the database shows that an
// entry was there, the node refuses. Where the database went back too, raft-wal drops appends from
// the first bad one on, or refuses: what is left is a beginning of what was written.
func TestTornEnd(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := startDesk(t, 1, nil)
	dir := filepath.Join(d.dir, "n0")
	d.kill("n0")
	early := copyTree(t, dir)
	d.open("n0")
	for i := range 30 {
		d.do("n0", setting(fmt.Sprint("s", i), "x"))
	}

	d.kill("n0")
	whole := copyTree(t, dir)
	_, data := segmentOf(t, dir)
	used := len(bytes.TrimRight(data, "\x00"))
	outcomes := map[string][]string{}

	for _, n := range []int{1, 64, 700, 4096} {
		for how, change := range map[string]func([]byte){
			"zeroed":  func(b []byte) { clear(b) },
			"garbled": func(b []byte) { flipAll(b) },
		} {
			for _, from := range []string{whole, early} {
				if err := errors.Join(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(whole))); err != nil {
					t.Fatal(err)
				}

				replace(t, filepath.Join(dir, store.File), filepath.Join(from, store.File))
				file, data := segmentOf(t, dir)
				change(data[max(0, used-n):used])
				if err := os.WriteFile(file, data, 0o600); err != nil {
					t.Fatal(err)
				}

				markUnclean(t, dir)
				if from == whole {
					outcomes[how+", the database is whole"] = append(outcomes[how+", the database is whole"], d.tornRefusal(n))
				} else {
					outcomes[how+", the database is old"] = append(outcomes[how+", the database is old"], d.tornStart(n))
				}
			}
		}
	}

	for what, came := range outcomes {
		t.Logf("%s: %q", what, came)
	}
}

func flipAll(b []byte) {
	for i := range b {
		b[i] ^= 0x5a
	}
}

// tornRefusal opens a node whose database has more than its log.
func (d *testDesk) tornRefusal(n int) string {
	d.t.Helper()
	c, err := Open(d.config("n0"))
	if err == nil {
		c.Close()
		d.t.Errorf("%d bytes: it starts", n)
		return ""
	}

	text := err.Error()
	if strings.Contains(text, "\n") || !strings.Contains(text, "restore a backup") {
		d.t.Errorf("%d bytes: %q", n, text)
	}
	return "refused"
}

// tornStart opens a node whose database and log were both set back, and counts the settings that
// are left of 30.
func (d *testDesk) tornStart(n int) string {
	d.t.Helper()
	c, err := Open(d.config("n0"))
	if err != nil {
		if !strings.Contains(err.Error(), "restore a backup") {
			d.t.Errorf("%d bytes: %q", n, err)
		}
		return "refused"
	}

	d.nodes["n0"] = c
	d.waitReady()
	got := d.countSettingChanges("n0")
	d.kill("n0")

	for i := range len(got) {
		if got[fmt.Sprint("s", i)] != 1 {
			d.t.Errorf("%d bytes: the settings %v are no beginning", n, got)
		}
	}
	return fmt.Sprint(len(got), " of 30")
}
