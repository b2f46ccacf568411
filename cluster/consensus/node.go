// SPDX-License-Identifier: Apache-2.0

// Package consensus replicates the desk's state machine with Raft.
//
// Followers forward commands to the leader (cluster/peer), which timestamps them and appends them
// to the log. Every node applies committed entries to its SQLite database (cluster/store) with
// desk.Apply. The caller gets its result once the leader has applied the command. Only the leader
// fires timers. To trace a command, read do.go, propose.go and state_machine.go.
//
// File replication and membership build on this package, which calls them through Host.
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
	"refdesk/cluster/internal/snapshot"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/peer"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
	"refdesk/cluster/wire"
)

// Host is what a node needs from the packages above this one. Only Secure and UnicodeDifference
// may block.
type Host interface {
	// Secure replicates a command's files to a majority and pins them until it is committed.
	Secure(ctx context.Context, hashes []string) error
	// ClockOffset returns how far the median of the nodes' wall clocks is ahead of this node's.
	ClockOffset() time.Duration
	// UnicodeDifference describes how the other nodes' Unicode versions differ from this node's, or
	// returns "". It is called when this node has diverged.
	UnicodeDifference() string
	// Applied is called for each event in log order, before subscribers are woken.
	Applied(e desk.Event)
	// Refused is called after the state machine rejected a command, whose data is then in the log
	// but not in the records.
	Refused()
	// Replaced is called after a snapshot was installed. Any record may have changed.
	Replaced()
	// LeaderTasks returns functions that run in goroutines of their own while this node leads. They
	// must return soon after the leadership's context ends.
	LeaderTasks() []func(*Leadership)
}

// Node is one member of the Raft cluster, with its log and state machine.
type Node struct {
	cfg          Config
	log          *slog.Logger
	host         Host
	life         *lifetime.Lifetime
	ctx          context.Context // ends with the node
	store        *store.Store
	wal          *raftlog.Log
	snaps        *snapshot.Store
	raft         *raft.Raft         // nil before Start
	shutdownRaft func() raft.Future // idempotent: always returns the first call's future
	trans        io.Closer
	notifier     logNotifier
	cached       *cachedLog // wraps wal
	recent       eventCache
	port         *peer.Port // nil on a standalone node

	leadership    atomic.Pointer[Leadership] // nil when this node doesn't lead
	leaderChanges *lifetime.Changes
	leader        knownLeader
	elections     *elections
	reloading     sync.Mutex // held while raft's configuration is changed
	proposals     *proposals
	stamping      sync.Mutex // held from stamping a command until it is appended
	leaderClock   clock      // desk time as last broadcast by the leader
	syncs         syncRequests
	staleTails    chan uint64 // see padLog
	topics        *topicHub
	reserve       diskReserve
	purging       sync.Mutex // held by a purge
	digests       digestReports
	checkNow      lifetime.Flag // a digest check was requested
	panics        *panicTracker

	installs atomic.Uint64 // snapshots installed since startup
	entries  atomic.Uint64 // commands applied since the start
	seq      atomic.Uint64 // sequence number of the last applied event
	level    atomic.Uint64 // feature level of the desk, as applied here
}

// New returns a node that uses the given open store and log. To start it, call Prepare, Connect (if
// it has a peer port), Start and Run. To stop it, call Shutdown, Disconnect and Close.
func New(cfg Config, life *lifetime.Lifetime, records *store.Store, log *raftlog.Log, host Host) *Node {
	n := &Node{
		cfg:           cfg,
		log:           cfg.Log,
		host:          host,
		life:          life,
		ctx:           life.Context(),
		store:         records,
		wal:           log,
		elections:     newElections(cfg),
		leaderChanges: lifetime.NewChanges(),
		proposals:     newProposals(),
		topics:        newTopicHub(),
		staleTails:    make(chan uint64, 1),
		checkNow:      lifetime.NewFlag(),
		panics:        newPanicTracker(life.Context(), cfg.Log),
	}

	n.cached = newCachedLog(log, &n.notifier, life.Fail)
	return n
}

// Prepare checks that the log, database and snapshot marker are consistent, validates
// membership and feature level, and applies again what a crash has taken out of the database.
func (n *Node) Prepare() (err error) {
	n.snaps, err = snapshot.Open(n.cfg.Dir, n.store)
	if err != nil {
		return err
	}
	if err := bootstrapRestored(&n.cfg, n.store, n.wal, n.snaps); err != nil {
		return err
	}
	if err := errors.Join(n.checkConsistency(n.snaps.Newest()), n.checkMembers(), n.checkLevel()); err != nil {
		return err
	}
	return n.replayPending()
}

// Connect sets the port to the other nodes.
func (n *Node) Connect(port *peer.Port) { n.port = port }

// Start starts raft.
func (n *Node) Start() error {
	newest := n.snaps.Newest()
	conf := n.cfg.raft(n.IsSingleNode())
	conf.NoSnapshotRestoreOnStart = newest == nil || n.store.Applied().Index >= newest.Applied
	n.cached.snapshots = n.snaps
	trans := n.transport(conf)
	if err := n.loadCursor(n.Read); err != nil {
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

	if t, ok := trans.(*transport); ok {
		t.handleHeartbeats(func(term uint64) bool { return n.raft.State() == raft.Follower && n.raft.CurrentTerm() == term })
	}

	n.shutdownRaft = sync.OnceValue(n.raft.Shutdown) // a second raft.Shutdown would not wait
	n.elections.raft = n.raft
	n.elections.trans = trans
	n.elections.send = n.Hint
	n.elections.reload = n.reload
	return nil
}

// reload changes some of raft's settings. Raft replaces all of them at once, so two changes must
// not overlap.
func (n *Node) reload(change func(*raft.ReloadableConfig)) error {
	n.reloading.Lock()
	defer n.reloading.Unlock()
	c := n.raft.ReloadableConfig()
	change(&c)
	return n.raft.ReloadConfig(c)
}

// Run starts the node's background goroutines.
func (n *Node) Run() {
	n.life.Go(n.trackLeader)
	n.life.Go(func() { n.elections.run(n.ctx) })
	n.life.Go(n.leadWhenElected)
	n.life.Go(func() { n.wal.Watch(n.ctx) })
	n.life.Go(n.watchStore)
	n.life.Go(n.watchReserve)
	n.life.Go(n.watchPanics)
}

// transportTimeout is the timeout of a Raft RPC.
const transportTimeout = 5 * time.Second

// transport creates the Raft transport. A standalone node gets an unconnected in-memory one.
func (n *Node) transport(conf *raft.Config) raft.Transport {
	if n.port == nil {
		_, t := raft.NewInmemTransport(raft.ServerAddress(n.cfg.ID))
		n.trans = t
		return t
	}

	t := newTransport(n.cached, n.staleTails, raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream:                  n.port.Raft(),
		MaxPool:                 3,
		Timeout:                 transportTimeout,
		Logger:                  conf.Logger,
		MsgpackUseNewTimeFormat: true,
	}))

	n.trans = t
	return t
}

// AppliedCount returns how many commands this node has applied since its start.
func (n *Node) AppliedCount() uint64 { return n.entries.Load() }

// loadCursor initializes seq and the event cache from the database.
func (n *Node) loadCursor(view func(context.Context, func(desk.ReadTx) error) error) error {
	return view(context.Background(), func(src desk.ReadTx) error {
		at := desk.CurrentCursor(src)
		n.seq.Store(at.Seq)
		n.recent.reset(at)
		return nil
	})
}

// BeginShutdown starts Raft's shutdown without waiting for it. Pending proposals fail. A leader with a
// hung disk keeps sending heartbeats regardless, so the caller must also close the peer port.
func (n *Node) BeginShutdown() {
	n.notifier.close()
	n.shutdownRaft()
}

// Shutdown stops Raft. It gives up after a timeout, because a hung disk can block Raft forever. The
// timeout is long enough for stuck pipelines to close themselves.
func (n *Node) Shutdown() error {
	if n.raft == nil {
		return nil
	}

	ctx, cancel := context.WithTimeout(context.Background(), transportTimeout+2*time.Second)
	defer cancel()

	n.notifier.close()
	err := Await(ctx, n.shutdownRaft())
	if ctx.Err() != nil {
		n.log.Warn("timed out waiting for Raft to shut down")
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

// Close releases what is left after all goroutines have ended. It reports whether raft ran, in
// which case the log was closed cleanly.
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

// InstalledSnapshotCount returns the number of snapshots installed since startup.
func (n *Node) InstalledSnapshotCount() uint64 { return n.installs.Load() }

// Hint broadcasts an ephemeral message to the other nodes. Delivery is best effort, and it never
// blocks.
func (n *Node) Hint(h wire.Hint) error {
	if n.port == nil {
		return wire.CheckHint(h)
	}
	return n.port.Hint(h)
}

// HandleHint handles a hint from another node if it is meant for this package, and reports
// whether it was.
func (n *Node) HandleHint(from string, h wire.Hint) bool {
	switch h.Kind {
	case digestRequestHint:
		n.reportDigest(h.Data)
	case digestReportHint:
		n.digests.receive(from, h.Data)
	case clockHint:
		n.receiveClock(from, h.Data)
	case syncRequestHint:
		n.answerSync(h.Data)
	case syncReplyHint:
		n.syncs.receive(h.Data)
	case deposedHint, falseAlarmHint:
		n.elections.receive(from, h)
	default:
		return false
	}
	return true
}
