// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/wire"
)

const usualTimeout = 500 * time.Millisecond

// trio is three rafts with their elections, in a bubble's time.
type trio struct {
	t     *testing.T
	nodes []*Node
	trans []*raft.InmemTransport

	mu      sync.Mutex
	away    *Node    // cut off from the others
	delayed []func() // hints from and to it
}

func withTrio(t *testing.T, f func(t *testing.T, d *trio)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		d := &trio{t: t}
		ids := []string{"n0", "n1", "n2"}
		for _, id := range ids {
			cfg := Config{ID: id, Members: ids, Election: usualTimeout, Log: slog.New(slog.DiscardHandler)}
			conf := cfg.raft(false)
			store := raft.NewInmemStore()
			snaps := raft.NewInmemSnapshotStore()
			conf.CommitTimeout = time.Hour // only heartbeats keep the lease, as on a quiet desk
			_, trans := raft.NewInmemTransport(raft.ServerAddress(id))
			if err := raft.BootstrapCluster(conf, store, store, snaps, trans, cfg.servers()); err != nil {
				t.Fatal(err)
			}

			r, err := raft.NewRaft(conf, &raft.MockFSM{}, store, store, snaps, trans)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = r.Shutdown().Error() }()

			n := &Node{cfg: cfg, raft: r, elections: newElections(cfg)}
			n.elections.raft = r
			n.elections.trans = trans
			n.elections.reload = n.reload
			n.elections.send = func(h wire.Hint) error { return d.send(n, h) }
			d.nodes, d.trans = append(d.nodes, n), append(d.trans, trans)
		}

		d.cutOff(nil)
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		defer running.Wait()
		defer stop()

		for _, n := range d.nodes {
			running.Go(func() { n.elections.run(ctx) })
		}
		f(t, d)
	})
}

func (d *trio) send(from *Node, h wire.Hint) error {
	d.mu.Lock()
	defer d.mu.Unlock()

	for _, to := range d.nodes {
		deliver := func() { to.HandleHint(from.cfg.ID, h) }
		switch {
		case to == from:
		case to == d.away || from == d.away:
			d.delayed = append(d.delayed, deliver)
		default:
			deliver()
		}
	}

	return nil
}

// cutOff parts one node from the others; nil joins all again.
func (d *trio) cutOff(away *Node) {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.away = away
	for i, from := range d.nodes {
		for j, to := range d.nodes {
			if i != j && (from == away || to == away) {
				d.trans[i].Disconnect(d.trans[j].LocalAddr())
			} else {
				d.trans[i].Connect(d.trans[j].LocalAddr(), d.trans[j])
			}
		}
	}

	for _, deliver := range d.delayed {
		deliver()
	}
	d.delayed = nil
}

// leader returns the node that leads once things have settled.
func (d *trio) leader() *Node {
	d.t.Helper()
	time.Sleep(10 * time.Second)
	i := slices.IndexFunc(d.nodes, func(n *Node) bool { return n.raft.State() == raft.Leader })
	if i < 0 {
		d.t.Fatal("nobody leads")
	}
	return d.nodes[i]
}

// stall silences the leader for a while, and returns it.
func (d *trio) stall(length time.Duration) *Node {
	leader := d.leader()
	d.cutOff(leader)
	time.Sleep(length)
	d.cutOff(nil)
	synctest.Wait()
	return leader
}

// assertFactor checks the factor that the nodes report, and the timeouts that the followers' rafts have.
func (d *trio) assertFactor(when string, factor int) {
	d.t.Helper()
	leader := d.leader()
	for _, n := range d.nodes {
		timeout := n.raft.ReloadableConfig().HeartbeatTimeout
		if n.TimeoutFactor() != factor || (n != leader && timeout != time.Duration(factor)*usualTimeout) {
			d.t.Fatalf("%s: %s has the factor %d and the timeout %s, want the factor %d", when, n.cfg.ID, n.TimeoutFactor(), timeout, factor)
		}
	}
}

func TestSlowLeaderRaisesTimeoutsTemporarily(t *testing.T) {
	withTrio(t, func(t *testing.T, d *trio) {
		for _, factor := range []int{1, 2, 4} {
			d.stall(time.Second)
			d.assertFactor("after a stall", factor)
		}

		slow := d.stall(800 * time.Millisecond) // longer than its lease
		if slow.raft.State() != raft.Leader {
			t.Error("the others have waited for the slow leader, but it doesn't lead again at once")
		}

		term := slow.raft.CurrentTerm()
		d.assertFactor("after yet another stall", 4)
		for _, factor := range []int{2, 1} {
			time.Sleep(decayInterval)
			d.assertFactor("a minute later", factor)
		}

		if now := slow.raft.CurrentTerm(); now != term {
			t.Errorf("a calm desk went from term %d to %d", term, now)
		}
	})
}

func TestLongAbsentLeaderCountsAsDead(t *testing.T) {
	withTrio(t, func(t *testing.T, d *trio) {
		for range 3 {
			d.stall(10 * time.Second)
		}
		d.assertFactor("after three absences", 1)
	})
}

func TestResigningIsNoFalseAlarm(t *testing.T) {
	withTrio(t, func(t *testing.T, d *trio) {
		for range 3 {
			if err := d.leader().Resign(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		d.assertFactor("after three transfers", 1)
	})
}

func TestADeadLeaderIsReplacedDespiteLongTimeouts(t *testing.T) {
	withTrio(t, func(t *testing.T, d *trio) {
		for range 3 {
			d.stall(time.Second)
		}
		dead := d.leader()
		d.cutOff(dead)
		if d.leader() == dead {
			t.Error("it still leads")
		}
	})
}
