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
	_ "unsafe" // for go:linkname

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

//go:linkname testHookApplied refdesk/cluster/desk.testHookApplied
var testHookApplied atomic.Pointer[func(desk.Tx, desk.Command)]

// plantPanic makes matching commands panic after their writes. Call it before starting the desk,
// in a test that is not parallel.
func plantPanic(t *testing.T, matches func(desk.Tx, desk.Command) bool) {
	testHookApplied.Store(new(func(tx desk.Tx, c desk.Command) {
		if matches(tx, c) {
			panic("a patron's words")
		}
	}))
	t.Cleanup(func() { testHookApplied.Store(nil) })
}

func isBadSetting(c desk.Command) bool {
	x, ok := c.(*desk.SetSetting)
	return ok && x.Setting.Name == "bad"
}

func isBadSettingOnVictim(tx desk.Tx, c desk.Command) bool {
	_, isVictim := tx.Get("meta", "victim")
	return isVictim && isBadSetting(c)
}

func markVictim(t *testing.T, c *Cluster) {
	t.Helper()
	tx, err := c.store.Begin()
	if err != nil {
		t.Fatal(err)
	}

	tx.Put("meta", "victim", []byte{1}, nil, nil) // outside the digest
	if err := tx.Commit(); err != nil {
		t.Fatal(err)
	}
}

func TestFailedNodeSkipsNoEntries(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	leader := d.leader()
	victim := d.other(leader)
	d.waitConverged()

	// Without Run, nothing shuts Raft down after the failure.
	c := d.nodes[victim]
	c.life.Fail(errors.New("disk error"))
	for i := range 3 {
		d.do(leader, setting(fmt.Sprint("write", i), "x"))
	}

	last := d.status(leader).Applied
	raft := c.Consensus.Raft()
	d.waitUntil("the entries are discarded", func() bool { return raft.AppliedIndex() >= last && raft.Stats()["fsm_pending"] == "0" })
	if err := raft.Snapshot().Error(); err == nil {
		t.Fatal("the failed node took a snapshot, want an error")
	}

	d.kill(victim)
	d.open(victim)
	d.waitReady()
	d.waitConverged()
}

func TestPanicOnEveryNodeRefusesCommand(t *testing.T) {
	var fixed atomic.Bool
	plantPanic(t, func(_ desk.Tx, c desk.Command) bool { return isBadSetting(c) && !fixed.Load() })

	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()

	d := startDesk(t, 3, func(c *Config) { c.Log = slog.New(slog.NewTextHandler(log, nil)) })
	late := d.other(d.leader())
	d.kill(late)
	follower := d.other(d.leader())

	ctx, cancel := context.WithTimeout(t.Context(), stepTimeout)
	defer cancel()
	for range 2 {
		if _, err := d.nodes[follower].Do(ctx, setting("bad", "x")); !consensus.HasCode(err, desk.Internal) {
			t.Fatalf("got %v, want Internal", err)
		}
	}

	d.open(late)
	d.waitReady()
	d.waitConverged()
	for _, c := range d.nodes {
		testenv.WaitJobFails(t, c.Jobs(), "apply", "SetSetting panicked")
	}

	logged, _ := os.ReadFile(log.Name())
	if text := string(logged); strings.Count(text, "stack=") != 3 || strings.Contains(text, "patron's words") {
		t.Errorf("want one stack per node and no patron text, got:\n%s", text)
	}

	fixed.Store(true)
	d.do(follower, setting("bad", "x")) // with the same key
	d.waitConverged()
	if got := d.countSettingChanges(late)["bad"]; got != 1 {
		t.Errorf("the command was applied %d times, want 1", got)
	}
}

func TestPanicOnOneNodeStopsOnlyThatNode(t *testing.T) {
	plantPanic(t, isBadSettingOnVictim)

	for _, role := range []string{"follower", "leader"} {
		t.Run(role, func(t *testing.T) {
			d := startDesk(t, 3, nil)
			victim := d.leader()
			if role == "follower" {
				victim = d.other(victim)
			}
			d.waitConverged()

			c := d.nodes[victim]
			markVictim(t, c)

			ctx, cancel := context.WithTimeout(t.Context(), stepTimeout)
			defer cancel()
			_, _ = c.Do(ctx, setting("bad", "x")) // the result is the leader's
			delete(d.nodes, victim)
			if err := c.Run(ctx); !errors.Is(err, desk.ErrDiverged) {
				t.Fatalf("Run = %v, want ErrDiverged", err)
			}

			if result := d.do(d.leader(), setting("bad", "x")); !result.Replayed {
				t.Errorf("retry = %+v, want the result that the other nodes recorded", result)
			}
			d.waitConverged()
		})
	}
}

// With one node down, no digest has a majority, so the leader's stops the follower.
func TestRecoverRefusesDivergedNode(t *testing.T) {
	plantPanic(t, isBadSettingOnVictim)
	d := startDesk(t, 3, nil)
	d.kill(d.other(d.leader()))
	d.waitConverged()

	leader := d.leader()
	diverged := d.other(leader)
	follower := d.nodes[diverged]
	markVictim(t, d.nodes[leader])
	_, _ = d.nodes[leader].Do(timeoutContext(t), setting("bad", "x"))
	delete(d.nodes, diverged)
	if err := follower.Run(timeoutContext(t)); !errors.Is(err, desk.ErrDiverged) {
		t.Fatalf("Run = %v, want ErrDiverged", err)
	}
	d.kill(leader)

	dir := filepath.Join(d.dir, diverged)
	for _, force := range []bool{false, true, false} {
		r, err := consensus.Recover(dir, diverged, nil, force)
		if !errors.Is(err, desk.ErrDiverged) || len(r.Lost) != 2 {
			t.Errorf("force = %t: got %+v, %v, want ErrDiverged and unchanged members", force, r, err)
		}
	}

	if _, err := consensus.Recover(filepath.Join(d.dir, leader), leader, nil, true); err != nil {
		t.Fatal(err)
	}
	d.open(leader)
	d.waitReady()
	d.do(leader, setting("good", "x"))
}

func TestNodeServesDespitePanicsAtStartup(t *testing.T) {
	var restarted atomic.Bool
	plantPanic(t, func(_ desk.Tx, c desk.Command) bool {
		switch c.(type) {
		case *desk.NodeUp, *desk.JumpTime, *desk.Expire:
			return restarted.Load()
		}
		return false
	})

	d := startDesk(t, 1, nil)
	d.kill("n0")
	restarted.Store(true)
	d.tune = func(c *Config) { c.Now = func() time.Time { return time.Now().Add(time.Hour) } }

	c := d.open("n0")
	d.waitReady()
	d.do("n0", setting("good", "x"))
	if err := c.Consensus.Purge(t.Context()); err != nil {
		t.Errorf("Purge = %v, want nil", err)
	}
}
