// SPDX-License-Identifier: Apache-2.0

// Package consensus gives the nodes of a desk one order of commands and the same records.
//
// Commands are appended to a raft log; every node applies them with desk.Apply to its SQLite file (cluster/store); and they are
// answered when the leader has applied them. Other nodes forward commands to the leader (cluster/peer). Only the leader stamps
// commands with the time and fires timers. To follow a command, read do.go, propose.go and state_machine.go.
//
// The packages above, for the desk's files and the membership of its nodes, are reached through Host.
package consensus

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/peer"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/snapshot"
	"refdesk/cluster/store"
	"refdesk/cluster/wire"
)

// Host is what a node needs from the packages above this one. Only Secure may block.
type Host interface {
	// Secure makes sure that a majority has the files that a command refers to, and protects them until it is committed.
	Secure(ctx context.Context, hashes []string) error
	// ClockOffset returns how far the median of the nodes' wall clocks is ahead of this node's.
	ClockOffset() time.Duration
	// Applied is called with each event, in the order of the log, before followers are woken.
	Applied(e desk.Event)
	// Refused is called after a command was refused: the log contains the command, but the records nothing of it.
	Refused()
	// Replaced is called when a received copy has replaced the records, any of which may have changed.
	Replaced()
	// LeaderTasks returns functions that run in goroutines of their own while this node leads. They must return soon after the
	// leadership's context ends.
	LeaderTasks() []func(*Leadership)
}

// Node is this node's part of the desk's log and records.
type Node struct {
	cfg    Config
	log    *slog.Logger
	host   Host
	life   *lifetime.Lifetime
	ctx    context.Context // ends with the node
	store  *store.Store
	wal    *raftlog.Log
	snaps  *snapshot.Store
	raft   *raft.Raft         // nil before Start
	end    func() raft.Future // shuts raft down; every call returns the future that waits for its goroutines
	trans  io.Closer
	news   news
	cached *cachedLog // wal, for raft
	recent recent
	port   *peer.Port // nil on a single node that can't grow

	leadership    atomic.Pointer[Leadership] // nil when this node doesn't lead
	leaderChanges *lifetime.Changes
	leader        knownLeader
	elections     *elections
	reloading     sync.Mutex // held while raft's configuration is changed
	proposals     *proposals
	topics        *topicHub
	reserve       diskReserve
	purging       sync.Mutex // held by a purge
	digests       digestReports
	checkNow      lifetime.Flag // a digest check was requested

	copies  atomic.Uint64 // copies of the database installed since the start
	entries atomic.Uint64 // commands applied since the start
	seq     atomic.Uint64 // of the last event applied here
	level   atomic.Uint64 // feature level of the desk, as applied here
}

// New returns a node with its open records and log. Call Prepare, Connect if there are other nodes, Start and Run next; and
// Shutdown, Disconnect and Close at the end.
func New(cfg Config, life *lifetime.Lifetime, records *store.Store, log *raftlog.Log, host Host) *Node {
	n := &Node{
		cfg: cfg, log: cfg.Log, host: host, life: life, ctx: life.Context(), store: records, wal: log, elections: newElections(cfg),
		leaderChanges: lifetime.NewChanges(), proposals: newProposals(), topics: newTopicHub(), checkNow: lifetime.NewFlag(),
	}
	n.cached = newCachedLog(log, &n.news)
	return n
}

// Prepare checks that log, database and snapshot marker fit together, and that this node may serve the desk.
func (n *Node) Prepare() (err error) {
	if n.snaps, err = snapshot.Open(n.cfg.Dir, n.store); err != nil {
		return err
	}
	if err := n.beginRestored(); err != nil {
		return err
	}
	return errors.Join(n.checkFit(n.snaps.Newest()), n.checkMembers(), n.checkLevel())
}

// Connect sets the port to the other nodes.
func (n *Node) Connect(port *peer.Port) { n.port = port }

// Start starts raft.
func (n *Node) Start() error {
	newest := n.snaps.Newest()
	conf := n.cfg.raft(n.Alone())
	conf.NoSnapshotRestoreOnStart = newest == nil || n.store.Applied().Index >= newest.Applied
	trans := n.transport(conf)
	if err := n.noteSeq(n.Read); err != nil {
		return err
	}
	exists, err := raft.HasExistingState(n.cached, n.wal, n.snaps)
	if err == nil && !exists && !n.cfg.Joined {
		err = raft.BootstrapCluster(conf, n.cached, n.wal, n.snaps, trans, n.cfg.servers())
	}
	if err != nil {
		return fmt.Errorf("the log in %s: %w", n.cfg.Dir, err)
	}
	n.raft, err = raft.NewRaft(conf, &stateMachine{n}, n.cached, n.wal, n.snaps, trans)
	if err != nil {
		return fmt.Errorf("start from the log in %s: %w", n.cfg.Dir, err)
	}
	n.end = sync.OnceValue(n.raft.Shutdown) // raft's own second call waits for nothing
	n.elections.raft, n.elections.trans, n.elections.send, n.elections.reload = n.raft, trans, n.Hint, n.reload
	return nil
}

// reload changes some of raft's settings. Raft replaces all of them at once, so two changes must not overlap.
func (n *Node) reload(change func(*raft.ReloadableConfig)) error {
	n.reloading.Lock()
	defer n.reloading.Unlock()
	c := n.raft.ReloadableConfig()
	change(&c)
	return n.raft.ReloadConfig(c)
}

// Run starts the goroutines that run beside raft.
func (n *Node) Run() {
	n.life.Go(n.trackLeader)
	n.life.Go(func() { n.elections.run(n.ctx) })
	n.life.Go(n.leadWhenElected)
	n.life.Go(func() { n.wal.Watch(n.ctx) })
	n.life.Go(n.watchReserve)
}

// transportTimeout is the time limit for an exchange between the rafts of two nodes.
const transportTimeout = 5 * time.Second

// transport returns raft's transport to the other nodes. On a single node without a port, it reaches nobody.
func (n *Node) transport(conf *raft.Config) raft.Transport {
	if n.port == nil {
		_, t := raft.NewInmemTransport(raft.ServerAddress(n.cfg.ID))
		n.trans = t
		return t
	}
	t := &transport{news: &n.news, NetworkTransport: raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: n.port.Raft(), MaxPool: 3, Timeout: transportTimeout, Logger: conf.Logger, MsgpackUseNewTimeFormat: true,
	})}
	n.trans = t
	return t
}

// Commands returns how many commands this node has applied since its start.
func (n *Node) Commands() uint64 { return n.entries.Load() }

// noteSeq reads the seq of the last event in the records.
func (n *Node) noteSeq(view func(context.Context, func(desk.Source) error) error) error {
	return view(context.Background(), func(src desk.Source) error {
		at := desk.CurrentCursor(src)
		n.seq.Store(at.Seq)
		n.recent.reset(at)
		return nil
	})
}

// Silence shuts raft down without waiting for it. Proposals that it doesn't get to are returned. A leader whose disk hangs can't be
// shut down and keeps sending heartbeats, so its port has to be closed as well.
func (n *Node) Silence() {
	n.news.end()
	n.end()
}

// Shutdown shuts raft down. It doesn't wait for ever, because a hanging disk could block raft. Pipelines that are stuck end sooner.
func (n *Node) Shutdown() error {
	if n.raft == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), transportTimeout+2*time.Second)
	defer cancel()
	n.news.end()
	err := Await(ctx, n.end())
	if ctx.Err() != nil {
		n.log.Warn("raft does not end; it is left")
		return nil
	}
	return err
}

// Disconnect closes raft's transport. Call it after Shutdown and after closing the port.
func (n *Node) Disconnect() error {
	if n.trans == nil {
		return nil
	}
	return n.trans.Close()
}

// Close releases what is left after all goroutines have ended. It reports whether raft ran, in which case the log was closed
// cleanly.
func (n *Node) Close() (ran bool) {
	if n.snaps != nil {
		n.snaps.Close()
	}
	return n.raft != nil
}

// Raft returns raft itself, for changing its members. It is nil before Start.
func (n *Node) Raft() *raft.Raft { return n.raft }

// Snapshots returns this node's snapshots.
func (n *Node) Snapshots() *snapshot.Store { return n.snaps }

// Level returns the desk's feature level, as applied here.
func (n *Node) Level() uint64 { return n.level.Load() }

// Copies returns how many copies of the database this node has installed since its start.
func (n *Node) Copies() uint64 { return n.copies.Load() }

// Hint sends a message to all other nodes, which may not arrive. It never blocks.
func (n *Node) Hint(h wire.Hint) error {
	if n.port == nil {
		return wire.CheckHint(h)
	}
	return n.port.Hint(h)
}

// HandleHint handles a hint from another node if it is about digests or elections, and reports whether it was.
func (n *Node) HandleHint(from string, h wire.Hint) bool {
	switch h.Kind {
	case digestQuestion:
		n.reportDigest(h.Data)
	case digestAnswer:
		n.digests.receive(from, h.Data)
	case deposedHint, falseAlarmHint:
		n.elections.receive(from, h)
	default:
		return false
	}
	return true
}
