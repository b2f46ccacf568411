// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/hashicorp/raft"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/internal/snapshot"
	"refdesk/cluster/peer"
	"refdesk/cluster/store"
)

// silent is a listener that nobody reaches.
type silent struct{ net.Listener }

func (silent) Close() error { return nil }

// copyTree copies a node's directory, but for its lock.
func copyTree(t *testing.T, from string) string {
	t.Helper()
	to := t.TempDir()
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		t.Fatal(err)
	}
	return to
}

func replace(t *testing.T, to, from string) {
	t.Helper()
	data, err := os.ReadFile(from)
	if err == nil {
		err = os.WriteFile(to, data, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// assertOpenFails opens a node that must not start.
func (d *testDesk) assertOpenFails(want string) {
	d.t.Helper()
	c, err := Open(d.config("n0"))
	if err == nil {
		c.Close()
		d.t.Fatal("the node starts")
	}
	if !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
		d.t.Errorf("got %q, want a sentence with %q", err, want)
	}
}

// After a power cut the database may be older than the log; what is missing is applied again, once.
func TestOlderDatabaseCatchesUp(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	dir := filepath.Join(d.dir, "n0")
	d.do("n0", setting("a", "x"))
	d.kill("n0")
	old := copyTree(t, dir)
	d.open("n0")
	for i := range 20 {
		d.do("n0", setting(fmt.Sprint("s", i), "x"))
	}

	want := d.status("n0")
	d.kill("n0")
	replace(t, filepath.Join(dir, store.File), filepath.Join(old, store.File))
	d.open("n0")
	d.waitReady()
	got := d.countSettingChanges("n0")
	if got["a"] != 1 || got["s19"] != 1 || len(got) != 21 {
		t.Errorf("the settings are %v", got)
	}
	if s := d.status("n0"); s.Seq < want.Seq {
		t.Errorf("seq %d, before %d", s.Seq, want.Seq)
	}
}

func quick(c *Config) {
	c.tune = func(r *raft.Config) {
		r.TrailingLogs = 10
		r.SnapshotThreshold = 10
		r.SnapshotInterval = 10 * time.Millisecond
	}
}

// Data that isn't of one piece is refused with a sentence.
func TestRefusedData(t *testing.T) {
	t.Parallel()
	whole := func(t *testing.T) (d *testDesk, dir, old string) {
		t.Parallel()
		d = newDesk(t, 1, quick)
		dir = filepath.Join(d.dir, "n0")
		d.open("n0")
		d.waitReady()
		d.do("n0", setting("a", "x"))
		d.kill("n0")
		old = copyTree(t, dir)
		d.open("n0")
		for i := range 30 {
			d.do("n0", setting(fmt.Sprint("s", i), "needle"))
		}

		d.waitUntil("there is a marker", func() bool {
			_, err := os.Stat(filepath.Join(dir, "snapshot", "marker.json"))
			return err == nil
		})

		d.kill("n0")
		return d, dir, old
	}

	t.Run("the database is lost", func(t *testing.T) {
		d, dir, _ := whole(t)
		if err := os.Remove(filepath.Join(dir, store.File)); err != nil {
			t.Fatal(err)
		}
		d.assertOpenFails("is missing or out of date")
	})

	t.Run("the database is older than the marker", func(t *testing.T) {
		d, dir, old := whole(t)
		replace(t, filepath.Join(dir, store.File), filepath.Join(old, store.File))
		d.assertOpenFails("is missing or out of date")
	})

	t.Run("the log is lost", func(t *testing.T) {
		d, dir, _ := whole(t)
		if err := errors.Join(os.RemoveAll(filepath.Join(dir, "log")), os.RemoveAll(filepath.Join(dir, "snapshot"))); err != nil {
			t.Fatal(err)
		}
		d.assertOpenFails("is missing or truncated")
	})

	t.Run("the log is lost, and the vote with it, but not the marker", func(t *testing.T) {
		d, dir, _ := whole(t)
		data, err := os.ReadFile(filepath.Join(dir, "snapshot", "marker.json"))
		if err != nil {
			t.Fatal(err)
		}

		var k snapshot.Marker
		if err := json.Unmarshal(data, &k); err != nil {
			t.Fatal(err)
		}

		k.Index += 1000 // as after a copy was received
		data, err = json.Marshal(&k)
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(os.RemoveAll(filepath.Join(dir, "log")), os.WriteFile(filepath.Join(dir, "snapshot", "marker.json"), data, 0o600)); err != nil {
			t.Fatal(err)
		}

		d.assertOpenFails("is missing or truncated")
	})

	t.Run("the log is older than the database", func(t *testing.T) {
		d, dir, old := whole(t)
		if err := errors.Join(os.RemoveAll(filepath.Join(dir, "log")), os.RemoveAll(filepath.Join(dir, "snapshot")), os.CopyFS(filepath.Join(dir, "log"), os.DirFS(filepath.Join(old, "log")))); err != nil {
			t.Fatal(err)
		}
		d.assertOpenFails("is missing or truncated")
	})

	t.Run("a flipped bit in an entry still to be applied", func(t *testing.T) {
		d := newDesk(t, 1, nil)
		dir := filepath.Join(d.dir, "n0")
		d.open("n0")
		d.waitReady()
		d.kill("n0")
		old := copyTree(t, dir)
		d.open("n0")
		d.waitReady()
		d.do("n0", setting("a", "needle"))
		d.do("n0", setting("b", "x")) // raft-wal itself checks the end of the log, and only that
		d.kill("n0")
		replace(t, filepath.Join(dir, store.File), filepath.Join(old, store.File))
		flip(t, dir, 2)
		d.assertOpenFails("is damaged")
	})

	t.Run("a configuration with other nodes", func(t *testing.T) {
		d, _, _ := whole(t)
		d.tune = func(c *Config) {
			c.Peers = map[string]string{"n0": "", "n1": ""}
			c.Listener = silent{}
			c.Identity = &peer.Identity{}
		}
		d.assertOpenFails("has the nodes [n0], but the configuration lists [n0 n1]")
	})

	t.Run("in use", func(t *testing.T) {
		d := startDesk(t, 1, nil)
		d.assertOpenFails("is in use by another refdesk")
	})
}

// A node that was interrupted between the receipt of a copy and its installation installs it at its
// next start.
func TestInterruptedInstallIsFinished(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 1, nil)
	dir := filepath.Join(d.dir, "n0")
	d.open("n0")
	d.waitReady()
	d.do("n0", setting("a", "x"))
	d.kill("n0")
	old := copyTree(t, dir)
	c := d.open("n0")
	for i := range 30 {
		d.do("n0", setting(fmt.Sprint("s", i), "x"))
	}

	if err := os.MkdirAll(filepath.Join(old, "snapshot"), 0o700); err != nil {
		t.Fatal(err)
	}

	a, err := c.store.Copy(filepath.Join(old, "snapshot", "received-x.db"))
	if err != nil {
		t.Fatal(err)
	}

	marker, err := json.Marshal(&snapshot.Marker{
		Version: snapshot.Version, ID: "x", Index: a.Index, Term: a.Term, Applied: a.Index,
		Config: c.Consensus.Raft().GetConfiguration().Configuration(), ConfigIndex: 1, Copy: "received-x.db",
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(old, "snapshot", "marker.json"), marker, 0o600); err != nil {
		t.Fatal(err)
	}

	d.kill("n0")
	if err := errors.Join(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(old))); err != nil {
		t.Fatal(err)
	}

	again := d.open("n0")
	d.waitReady()
	if again.Consensus.InstalledSnapshotCount() != 1 {
		t.Error("the copy was not installed")
	}
	if got := d.countSettingChanges("n0"); got["s29"] != 1 || len(got) != 31 {
		t.Errorf("the settings are %v", got)
	}

	d.do("n0", setting("after", "x"))
	d.kill("n0")
	d.open("n0")
	d.waitReady()
	if got := d.countSettingChanges("n0"); got["after"] != 1 {
		t.Errorf("the settings are %v", got)
	}
}

// What a later program wrote stops the node; it isn't skipped.
func TestUnknownCommandStopsTheNode(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	c := d.nodes["n0"]
	payload := desk.EncodeEnvelope(nil, desk.Envelope{Request: desk.Request{Actor: admin(), Command: &desk.Expire{}}})
	payload = bytes.Replace(payload, []byte("Expire"), []byte("Future"), 1)
	frame := []byte{'R', 'D', 1, 1, 0, 0, 0, 0}
	binary.BigEndian.PutUint32(frame[4:], uint32(len(payload)))
	frame = append(frame, payload...)
	frame = binary.BigEndian.AppendUint32(frame, crc32.Checksum(frame, crc32.MakeTable(crc32.Castagnoli)))
	entry := c.Consensus.Raft().ApplyLog(raft.Log{Data: frame}, 0)
	if err := entry.Error(); err != nil {
		t.Fatal(err)
	}

	err := c.Run(context.Background())
	if !errors.Is(err, desk.ErrUnknownCommand) {
		t.Errorf("Run: %v", err)
	}
	if _, err := c.Do(context.Background(), setting("a", "x")); !consensus.HasCode(err, desk.Stopping) {
		t.Errorf("Do after that: %v", err)
	}

	delete(d.nodes, "n0")
	if s := open(t, c.cfg.Dir); s.Applied().Index >= entry.Index() {
		t.Errorf("applied index = %d, want it before the unknown command at %d", s.Applied().Index, entry.Index())
	}
}

func open(t *testing.T, dir string) *store.Store {
	t.Helper()
	s, err := store.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// A node whose records differ from the leader's stops, and the others go on.
func TestDivergedNodeStops(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	if err := d.diverge(d.other(d.leader())); !errors.Is(err, desk.ErrDiverged) || strings.Contains(err.Error(), "Unicode") {
		t.Errorf("got %v, want ErrDiverged without a word about Unicode", err)
	}

	d.do(d.leader(), setting("the others", "go on"))
	d.waitConverged()
}

func TestDivergedNodeNamesUnicodeVersions(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	victim := d.other(d.leader())

	// The difference alone stops no node.
	d.kill(victim)
	d.tune = func(c *Config) { c.unicode = "99.0.0" }
	d.open(victim)
	d.waitReady()

	assertExplained := func(when string, err error) {
		t.Helper()
		want := "Unicode versions differ too (99.0.0 on this node, " + unicode.Version + " on n"
		if !errors.Is(err, desk.ErrDiverged) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want ErrDiverged with %q", when, err, want)
		}
	}
	assertExplained("while running", d.diverge(victim))

	// After a restart, the failed check can be applied before any peer has announced its release.
	restarted := d.open(victim)
	delete(d.nodes, victim)
	assertExplained("after a restart", restarted.Run(timeoutContext(t)))
}

// diverge changes a follower's records, has them compared, and returns the error with which it stops.
func (d *testDesk) diverge(victim string) error {
	t := d.t
	t.Helper()
	leader := d.leader()
	d.waitConverged()
	c := d.nodes[victim]
	delete(d.nodes, victim)

	// A change that is in no log. Nothing is being applied now, so that the writing connection is free.
	tx, err := c.store.Begin()
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := desk.Apply(tx, desk.Envelope{Request: setting("only", "here")}); err != nil {
		t.Fatal(err)
	}
	if err := tx.Commit(); err != nil {
		t.Fatal(err)
	}

	for range 2 { // each node notes its digest at the first check, and the second carries the leader's
		var check *desk.CheckDigest
		err := d.nodes[leader].Consensus.Read(context.Background(), func(src desk.ReadTx) error {
			check = desk.NextDigestCheck(src)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}

		d.do(leader, desk.Request{Actor: d.nodes[leader].Consensus.Self(), Command: check})
	}

	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()

	return c.Run(ctx)
}

func TestBadConfigurations(t *testing.T) {
	for want, cfg := range map[string]Config{
		"needs an id":             {Dir: "x"},
		"unknown profile":         {ID: "n0", Dir: "x", Profile: "slow"},
		"is not a cluster member": {ID: "n0", Dir: "x", Peers: map[string]string{"n1": "", "n2": ""}},
		"needs a peer port":       {ID: "n0", Dir: "x", Peers: map[string]string{"n0": "", "n1": ""}},
	} {
		if _, err := Open(cfg); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
