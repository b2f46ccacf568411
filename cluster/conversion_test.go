// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/internal/snapshot"
	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
	"refdesk/cluster/wire"
)

const oldLevel = desk.Floor - 1

// oldLog is the Raft log of a desk at oldLevel.
type oldLog struct {
	entries []*raft.Log
	now     time.Time
}

// newOldLog returns a log with the members of d and the settings s0, s1 and so on.
func newOldLog(d *testDesk, settings int) *oldLog {
	var members raft.Configuration
	for _, id := range d.ids {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)})
	}

	l := &oldLog{now: time.Now().Add(-time.Minute)}
	l.entries = []*raft.Log{{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(members)}}
	l.add(desk.Request{Actor: admin(), Command: &desk.RaiseLevel{Level: oldLevel}})
	for i := range settings {
		l.add(setting(fmt.Sprint("s", i), "x"))
	}
	return l
}

func (l *oldLog) last() uint64 { return uint64(len(l.entries)) }

func (l *oldLog) add(r desk.Request) {
	data := wire.AppendEnvelope(nil, desk.Envelope{Request: r, Stamp: desk.TimeOf(l.now)})
	l.entries = append(l.entries, &raft.Log{Index: l.last() + 1, Term: 2, Type: raft.LogCommand, Data: data})
}

// writeOld gives a node the log up to last, and a database that has applied it up to applied.
func (d *testDesk) writeOld(id string, l *oldLog, applied, last uint64) {
	d.t.Helper()
	dir := filepath.Join(d.dir, id)
	seedDatabase(d.t, dir)

	s, err := consensus.OpenStopped(raftlog.Options{Dir: dir, Log: slog.New(slog.DiscardHandler), Segment: 1 << 20})
	d.must(err)
	d.must(errors.Join(s.Log.SetTerm(2), s.Log.StoreLogs(l.entries[:last]), s.ForgetInterruption()))

	tx, err := s.Store.Begin()
	d.must(err)
	for _, e := range l.entries[:applied] {
		tx.SetApplied(e.Index, e.Term)
		if e.Type == raft.LogConfiguration {
			tx.SetConfig(e.Index, e.Data)
			continue
		}

		env, err := wire.ParseEnvelope(e.Data)
		d.must(err)
		_, _, err = desk.Apply(tx, env)
		d.must(err)
	}
	d.must(errors.Join(tx.Commit(), s.Close()))
}

func (d *testDesk) must(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}

// cutPower makes a stopped node look as if it had been running when the machine last lost power.
func (d *testDesk) cutPower(id string) {
	d.t.Helper()
	beforeBoot := time.Unix(1, 0)
	d.must(os.Remove(filepath.Join(d.dir, id, "clean")))
	d.must(os.Chtimes(filepath.Join(d.dir, id, "lock"), beforeBoot, beforeBoot))
}

// storedLevel returns the feature level of a node's database.
func (d *testDesk) storedLevel(id string) (level uint64) {
	d.t.Helper()
	d.must(store.Peek(filepath.Join(d.dir, id, store.File), func(src desk.ReadTx) error {
		level = desk.FeatureLevel(src)
		return nil
	}))
	return level
}

func (d *testDesk) assertUnconverted(id string) {
	d.t.Helper()
	if marker, err := snapshot.ReadMarker(filepath.Join(d.dir, id)); err != nil || marker != nil || d.storedLevel(id) >= desk.Floor {
		d.t.Errorf("%s: got level %d and marker %+v (%v), want unchanged data", id, d.storedLevel(id), marker, err)
	}
}

// testConversion is a call of Convert in the background.
type testConversion struct {
	d      *testDesk
	status atomic.Value
	cancel context.CancelFunc
	done   chan struct{}
	err    error
}

func (d *testDesk) startConversion(id string) *testConversion {
	cfg := d.config(id)
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	c := &testConversion{d: d, cancel: cancel, done: make(chan struct{})}
	c.status.Store("")
	go func() {
		defer close(c.done)
		c.err = Convert(ctx, cfg, []string{"derived"}, func(status string) { c.status.Store(status) })
	}()

	d.t.Cleanup(func() { _ = c.stop() })
	return c
}

func (c *testConversion) wait() error {
	<-c.done
	return c.err
}

func (c *testConversion) stop() error {
	c.cancel()
	return c.wait()
}

func (c *testConversion) waitForStatus(part string) {
	c.d.t.Helper()
	c.d.waitUntil("the status has "+part, func() bool { return strings.Contains(c.status.Load().(string), part) })
}

// openConverted opens each node as soon as its conversion ends, as the nodes depend on each other.
func (d *testDesk) openConverted(conversions map[string]*testConversion) {
	d.t.Helper()
	ended := make(chan string, len(conversions))
	for id, c := range conversions {
		go func() {
			<-c.done
			ended <- id
		}()
	}

	for range conversions {
		id := <-ended
		d.must(conversions[id].err)
		d.open(id)
	}
	d.waitReady()
}

func (d *testDesk) convertAndOpen(ids ...string) {
	d.t.Helper()
	conversions := map[string]*testConversion{}
	for _, id := range ids {
		conversions[id] = d.startConversion(id)
	}
	d.openConverted(conversions)
}

// assertSettings checks that every running node has applied the first n settings, each once.
func (d *testDesk) assertSettings(n int) {
	d.t.Helper()
	d.waitConverged()
	for id := range d.nodes {
		changes := d.countSettingChanges(id)
		for i := range n {
			if name := fmt.Sprint("s", i); changes[name] != 1 || !d.hasSetting(id, name) {
				d.t.Errorf("%s: setting %s was applied %d times, want 1", id, name, changes[name])
			}
		}
		d.assertVerifies(id)
	}
}

func assertErrorContains(t *testing.T, err error, part string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), part) {
		t.Fatalf("got error %v, want one with %q", err, part)
	}
}

func TestConvertSingleNode(t *testing.T) {
	t.Parallel()
	for _, applied := range []uint64{0, 5, 12} {
		d := newDesk(t, 1, nil)
		l := newOldLog(d, 10)
		d.writeOld("n0", l, applied, l.last())
		derived := filepath.Join(d.dir, "n0", "derived")
		d.must(os.Mkdir(derived, 0o700))

		for range 2 {
			d.convertAndOpen("n0")
			d.waitUntil("the level rises", func() bool { return d.level("n0") == desk.Level })
			d.assertSettings(10)
			d.kill("n0")
		}

		if _, err := os.Stat(derived); err == nil {
			t.Error("the derived data was kept")
		}
	}
}

func TestRaftNeverRunsBelowFloor(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 1, nil)
	l := newOldLog(d, 3)
	d.writeOld("n0", l, 3, l.last())
	if _, err := Open(d.config("n0")); !errors.Is(err, consensus.ErrBelowFloor) {
		t.Errorf("an old database: got %v, want ErrBelowFloor", err)
	}

	d = newDesk(t, 1, nil)
	d.writeOld("n0", l, 0, l.last())
	c, err := Open(d.config("n0"))
	d.must(err)
	if err := c.Run(timeoutContext(t)); !errors.Is(err, consensus.ErrBelowFloor) {
		t.Errorf("a blank database with an old log: got %v, want ErrBelowFloor", err)
	}
	d.assertUnconverted("n0")
}

func TestNewDeskBeginsAtFloor(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 1, nil)
	if old, err := consensus.BeginsBelowFloor(d.nodes["n0"].wal); old || err != nil {
		t.Errorf("the log begins below the floor: %v, %v", old, err)
	}

	// A power cut can take the database back to before the first command.
	d.do("n0", setting("s0", "x"))
	d.kill("n0")
	seedDatabase(t, filepath.Join(d.dir, "n0"))
	d.convertAndOpen("n0")
	d.assertSettings(1)
	if marker := d.nodes["n0"].Consensus.Snapshots().Newest(); marker != nil {
		t.Errorf("a new desk was converted: %+v", marker)
	}
}

func TestOldHistoryIsPurgedAtOnce(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 1, nil)
	l := newOldLog(d, 3)
	l.add(desk.Request{Actor: admin(), Command: &desk.RaiseLevel{Level: desk.Floor}})
	d.writeOld("n0", l, l.last(), l.last())

	c := d.open("n0")
	d.waitUntil("the old commands have left the log", func() bool {
		old, err := consensus.BeginsBelowFloor(c.wal)
		return err == nil && !old
	})
}

func TestConversionRefusalsChangeNothing(t *testing.T) {
	t.Parallel()
	refused := desk.Request{Actor: admin(), Command: &desk.SetTicketState{Ticket: 7, State: desk.TicketClosed}}
	numbered := desk.Request{Actor: admin(), Command: &desk.AskQuestion{ID: "q", Department: "ref", Question: "Why?", Email: "ada@example.org"}}

	for _, x := range []struct {
		name     string
		tune     func(*Config)
		last     desk.Request
		span     time.Duration
		powerCut bool
		want     string // in the error; "" = it converts
	}{
		{name: "hold", tune: func(c *Config) { c.Hold = true }, last: setting("a", "x"), want: "hold on n0"},
		{name: "wrong ID", tune: func(c *Config) { c.ID = "n7" }, last: setting("a", "x"), want: "cluster.id"},
		{
			name: "full disk", tune: func(c *Config) { c.freeSpace = func(string) (int64, error) { return 1000, nil } },
			last: setting("a", "x"), want: "MB of free space",
		},
		{name: "refused command", last: refused},
		{name: "refused command in a long tail", last: refused, span: 6 * time.Second, want: "SetTicketState"},
		{name: "refused command after a power cut", last: refused, powerCut: true, want: "SetTicketState"},
		{name: "number", last: numbered},
		{name: "number in a long tail", last: numbered, span: 6 * time.Second, want: "renumber"},
		{name: "number after a power cut", last: numbered, powerCut: true, want: "renumber"},
		{name: "long tail after a power cut", last: setting("a", "x"), span: 6 * time.Second, powerCut: true},
	} {
		t.Run(x.name, func(t *testing.T) {
			d := newDesk(t, 1, x.tune)
			l := newOldLog(d, 0)
			l.add(desk.Request{Actor: admin(), Command: &desk.SetDepartment{Department: desk.Department{ID: "ref", Name: "Reference"}}})
			l.add(setting("s0", "x"))
			l.now = l.now.Add(x.span)
			l.add(x.last)
			d.writeOld("n0", l, l.last()-2, l.last())
			if x.powerCut {
				d.cutPower("n0")
			}

			if x.want == "" {
				d.convertAndOpen("n0")
				d.assertSettings(1)
				return
			}

			for range 2 { // the first attempt closes the database, which must not make the stop look orderly
				assertErrorContains(t, d.startConversion("n0").wait(), x.want)
				d.assertUnconverted("n0")
			}
		})
	}
}

func TestPowerCutIsForgottenOnceTheOldReleaseHasRun(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 1, nil)
	l := newOldLog(d, 1)
	l.add(desk.Request{Actor: admin(), Command: &desk.SetTicketState{Ticket: 7, State: desk.TicketClosed}})
	d.writeOld("n0", l, l.last()-1, l.last())
	d.cutPower("n0")
	if err := d.startConversion("n0").wait(); !errors.Is(err, consensus.ErrDoubtfulTail) {
		t.Fatalf("got %v, want ErrDoubtfulTail", err)
	}

	cfg := d.config("n0")
	w, err := raftlog.Open(cfg.raftLog(), func(error) {})
	d.must(err)
	d.must(errors.Join(w.StoreLog(&raft.Log{Index: l.last() + 1, Term: 2, Type: raft.LogNoop}), w.Close(false)))

	d.convertAndOpen("n0")
	d.assertSettings(1)
}

// TestConversionResumesAfterTheMarker puts the old database back, as if the node had crashed just
// after it wrote the marker.
func TestConversionResumesAfterTheMarker(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 1, nil)
	l := newOldLog(d, 10)
	d.writeOld("n0", l, 5, l.last())
	database := filepath.Join(d.dir, "n0", store.File)
	before, err := os.ReadFile(database)
	d.must(err)

	d.must(d.startConversion("n0").wait())
	marker, err := snapshot.ReadMarker(filepath.Join(d.dir, "n0"))
	d.must(err)
	d.must(os.Rename(database, filepath.Join(d.dir, "n0", "snapshot", marker.Copy)))
	d.must(os.WriteFile(database, before, 0o600))

	d.convertAndOpen("n0")
	d.assertSettings(10)
}

func TestConvertCluster(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 3, nil)
	l := newOldLog(d, 20)
	d.writeOld("n0", l, 8, l.last()) // the best log
	d.writeOld("n1", l, 15, 18)      // the best database
	d.writeOld("n2", l, 3, 4)

	first := d.startConversion("n0")
	first.waitForStatus("Waiting for n1, n2")
	if err := first.stop(); !errors.Is(err, context.Canceled) {
		t.Fatalf("a wait that is cancelled: got %v", err)
	}
	d.assertUnconverted("n0")

	conversions := map[string]*testConversion{"n0": d.startConversion("n0"), "n1": d.startConversion("n1")}
	conversions["n0"].waitForStatus("Waiting for n2.")

	d.tune = func(c *Config) { c.Hold = true }
	held := d.startConversion("n2")
	conversions["n0"].waitForStatus("hold on n2")
	_ = held.stop()
	d.assertUnconverted("n2")

	d.tune = nil
	conversions["n2"] = d.startConversion("n2")
	d.openConverted(conversions)
	d.do("n2", setting("s20", "x"))
	d.assertSettings(21)
}

// TestConvertedNodeWaitsForMajority gives the other nodes no room for the copy.
func TestConvertedNodeWaitsForMajority(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 3, func(c *Config) {
		if c.ID != "n2" {
			c.freeSpace = func(string) (int64, error) { return 1000, nil }
		}
	})
	l := newOldLog(d, 10)
	for _, id := range d.ids {
		d.writeOld(id, l, l.last(), l.last())
	}

	converter := d.startConversion("n2")
	for _, c := range []*testConversion{d.startConversion("n0"), d.startConversion("n1")} {
		assertErrorContains(t, c.wait(), "MB of free space")
	}

	for range 2 { // also after a restart
		converter.waitForStatus("This node's data is converted. Waiting for n0, n1")
		_ = converter.stop()
		converter = d.startConversion("n2")
	}

	// The other two are rolled back, and commit another setting.
	l.add(setting("s10", "x"))
	l.entries[l.last()-1].Term = 3
	for _, id := range []string{"n0", "n1"} {
		d.must(os.RemoveAll(filepath.Join(d.dir, id)))
		d.writeOld(id, l, l.last(), l.last())
	}

	d.tune = nil
	d.openConverted(map[string]*testConversion{"n0": d.startConversion("n0"), "n1": d.startConversion("n1"), "n2": converter})
	d.assertSettings(11)
}

// TestNodeThatMissedTheRaiseFetches has a majority that reached desk.Floor under the previous release.
func TestNodeThatMissedTheRaiseFetches(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 3, func(c *Config) { c.Hold = c.ID == "n2" })
	l := newOldLog(d, 10)
	d.writeOld("n2", l, 5, 8)
	l.add(desk.Request{Actor: admin(), Command: &desk.RaiseLevel{Level: desk.Floor}})
	d.writeOld("n0", l, l.last(), l.last())
	d.writeOld("n1", l, l.last(), l.last())

	d.convertAndOpen("n0", "n1", "n2")
	d.assertSettings(10)
	if got := d.level("n2"); got != desk.Floor {
		t.Errorf("level with a hold: got %d, want %d", got, desk.Floor)
	}
}

// withoutPeers is for a recovered node of an oldLog, whose records don't list the lost nodes.
func withoutPeers(c *Config) { c.Peers = nil }

func TestRecoverOldDirectory(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 3, withoutPeers)
	l := newOldLog(d, 10)
	d.writeOld("n0", l, 5, l.last())
	l.add(desk.Request{Actor: admin(), Command: &desk.SetTicketState{Ticket: 7, State: desk.TicketClosed}})
	d.writeOld("n1", l, 5, l.last())

	if _, err := consensus.Recover(filepath.Join(d.dir, "n1"), "n1", nil, true); !errors.Is(err, consensus.ErrDoubtfulTail) {
		t.Errorf("a refused command that a lost leader may have acknowledged: got %v, want ErrDoubtfulTail", err)
	}

	_, err := consensus.Recover(filepath.Join(d.dir, "n0"), "n0", nil, true)
	d.must(err)
	d.assertUnconverted("n0")

	d.convertAndOpen("n0")
	if !d.hasSetting("n0", "s9") || d.status("n0").Epoch != 2 {
		t.Errorf("got epoch %d, want 2 and the last setting", d.status("n0").Epoch)
	}
	for _, id := range []string{"n1", "n2"} {
		d.must(d.listen[id].Close())
	}
}

// TestRecoverAfterPurge covers an empty log, on a node at the current level and on an old one.
func TestRecoverAfterPurge(t *testing.T) {
	t.Parallel()
	recoverAndOpen := func(d *testDesk) {
		_, err := consensus.Recover(filepath.Join(d.dir, "n0"), "n0", nil, true)
		d.must(err)

		d.convertAndOpen("n0")
		d.do("n0", setting("after", "x"))
		if !d.hasSetting("n0", "s0") {
			t.Error("the setting from before the purge is missing")
		}
		d.assertVerifies("n0")
	}

	d := startDesk(t, 3, nil)
	d.do("n0", setting("s0", "x"))
	testenv.Eventually(t, "the log is empty", func() bool {
		err := d.nodes["n0"].Consensus.Purge(t.Context())
		last, errLast := d.nodes["n0"].wal.LastIndex()
		return err == nil && errLast == nil && last == 0
	})
	for _, id := range d.ids {
		d.kill(id)
	}
	recoverAndOpen(d)

	d = newDesk(t, 3, withoutPeers)
	l := newOldLog(d, 1)
	d.writeOld("n0", l, l.last(), l.last())
	s, err := consensus.OpenStopped(raftlog.Options{Dir: filepath.Join(d.dir, "n0"), Log: slog.New(slog.DiscardHandler)})
	d.must(err)
	marker := &snapshot.Marker{ // it also covers an entry of Raft's own, which the database never sees
		Version: snapshot.Version, ID: "purge", Index: l.last() + 1, Term: 2, Applied: l.last(),
		Config: raft.DecodeConfiguration(l.entries[0].Data), ConfigIndex: 1,
	}
	d.must(errors.Join(s.Snapshots.SaveMarker(marker), s.Log.Drop(l.last()), s.Close(), d.listen["n1"].Close(), d.listen["n2"].Close()))
	recoverAndOpen(d)
}

// TestConvertRestoredDesk covers a desk that an old release has restored, but never started.
func TestConvertRestoredDesk(t *testing.T) {
	t.Parallel()
	d := newDesk(t, 1, func(c *Config) { c.Key = deskKey() })
	dir := filepath.Join(d.dir, "n0")
	d.writeOld("n0", newOldLog(d, 1), 3, 3)
	d.must(errors.Join(os.RemoveAll(filepath.Join(dir, "log")), os.RemoveAll(filepath.Join(dir, "epochs"))))

	s, err := store.Open(dir)
	d.must(err)
	tx, err := s.Begin()
	d.must(err)
	tx.ResetApplied()
	d.must(errors.Join(tx.Commit(), s.Close()))

	d.convertAndOpen("n0")
	d.assertSettings(1)
}
