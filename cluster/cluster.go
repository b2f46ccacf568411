// SPDX-License-Identifier: Apache-2.0

// Package cluster implements desk.Store as a replicated state machine.
//
// It opens a node's data directory and wires up the subpackages: consensus (Raft log and records),
// files (file replication) and membership. It also implements the operations that span them:
// backup, restore, erasure and verification. See DESIGN.md.
package cluster

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/convert"
	"refdesk/cluster/desk"
	"refdesk/cluster/internal/blobsync"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/membership"
	"refdesk/cluster/peer"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
	"refdesk/cluster/wire"
)

// Cluster is this node's part of a desk. It implements desk.Store.
type Cluster struct {
	desk.Store // same value as Consensus

	cfg  Config
	log  *slog.Logger
	life *lifetime.Lifetime

	// On-disk state.
	store *store.Store
	blobs *blob.Store
	wal   *raftlog.Log

	Consensus *consensus.Node // Raft log and state machine
	Files     *blobsync.Files // implements desk.Blobs
	Members   *membership.Members
	port      *peer.Port // nil if Config.Listener is nil

	erased   lifetime.Flag // something was erased from the records
	staleLog lifetime.Flag // the log may hold expired data or a rejected command
	erasing  lifetime.Flag // an erasure has begun

	forks atomic.Pointer[[]desk.Fork] // loaded by beforeReady

	closed    chan struct{} // closed when Close has finished
	closeOnce sync.Once
	closeErr  error
}

// Open opens the data directory, creating a new desk if it is empty, and starts the node. Its
// errors are worded for administrators. Old data must go through Convert first. The caller must call
// Run or Close.
func Open(cfg Config) (_ *Cluster, err error) {
	if err := cfg.check(); err != nil {
		return nil, err
	}

	c := &Cluster{
		cfg:      cfg,
		log:      cfg.Log,
		life:     lifetime.New(cfg.Log),
		erased:   lifetime.NewFlag(),
		staleLog: lifetime.NewFlag(),
		erasing:  lifetime.NewFlag(),
		closed:   make(chan struct{}),
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.release())
		}
	}()

	if err := c.openDisk(); err != nil {
		return nil, err
	}

	level, err := c.advertisedLevel()
	if err != nil {
		return nil, err
	}

	raftConfig := cfg.consensus()
	raftConfig.ClocksAgree = func() bool { return c.Members.ClocksAgree() }
	c.Consensus = consensus.New(raftConfig, c.life, c.store, c.wal, host{c})
	c.Store = c.Consensus
	c.Files = blobsync.New(cfg.ID, cfg.Log, c.life, c.Consensus, c.blobs)
	c.Members = membership.New(cfg.membership(level, c.beforeReady), c.life, c.Consensus, c.Files)
	if err := c.Consensus.Prepare(); err != nil {
		return nil, err
	}
	if err := c.purgeOldHistory(); err != nil {
		return nil, err
	}
	if err := c.openPeerPort(); err != nil {
		return nil, err
	}

	if err := c.Consensus.Start(); err != nil {
		return nil, err
	}

	c.Consensus.Run()
	c.Members.Run(cfg.Learning)
	c.Files.Run(c.Members.Ready())
	if cfg.Learning { // it never becomes ready, and can fetch any file again
		c.Files.StartRemovals()
	}

	c.life.Go(c.purgeErased)
	c.staleLog.Set() // the previous process may have exited with a purge pending
	c.life.Go(c.purgeStaleLog)
	return c, nil
}

// advertisedLevel returns the feature level that this node reports to the others.
func (c *Cluster) advertisedLevel() (level uint64, err error) {
	if !c.cfg.Hold {
		return c.cfg.maxLevel(), nil
	}

	err = c.store.View(context.Background(), func(src desk.ReadTx) error {
		level = desk.FeatureLevel(src)
		return nil
	})

	if level == 0 { // a new desk
		level = c.cfg.maxLevel()
	}
	return level, err
}

// openDisk opens the database, the files and the log.
func (c *Cluster) openDisk() (err error) {
	if err := c.cleanTempFiles(); err != nil {
		return err
	}
	c.store, err = store.Open(c.cfg.Dir)
	if err != nil {
		return err
	}
	return errors.Join(c.openBlobs(), c.openLog())
}

func (c *Cluster) openBlobs() (err error) {
	c.blobs, err = blob.Open(filepath.Join(c.cfg.Dir, filesDir))
	if err != nil {
		return err
	}
	c.blobs.SetReserve(c.cfg.Reserve)
	return nil
}

func (c *Cluster) openLog() (err error) {
	c.wal, err = raftlog.Open(c.cfg.raftLog(), c.life.Fail)
	if err != nil {
		return err
	}
	return c.wal.WarnTorn(c.log)
}

// openPeerPort starts serving other nodes, if a listener is configured.
func (c *Cluster) openPeerPort() error {
	if c.cfg.Listener == nil {
		return nil
	}

	peers, err := c.Members.Peers()
	if err != nil {
		return err
	}

	c.port = peer.Open(peer.Config{
		ID:        c.cfg.ID,
		Listener:  c.cfg.Listener,
		Peers:     peers,
		Identity:  c.cfg.Identity,
		Log:       c.log,
		Forwarded: c.Consensus.ProposeForwarded,
		Hinted:    c.handleHint,
		Asked:     c.cfg.Asked,
		Blobs:     c.blobs,
		Removed:   c.Members.Removed,
		Joining:   c.cfg.Joining,
		Key:       c.cfg.DeskKey,

		Conversion: convert.Responder{Current: c.position, Snapshots: c.Consensus.Snapshots()},
	})

	c.Consensus.Connect(c.port)
	c.Files.Connect(c.port)
	return c.Members.Connect(c.port, peers)
}

// handleHint handles a hint from another node.
func (c *Cluster) handleHint(from string, h wire.Hint) {
	if !c.Members.HandleHint(from, h) && !c.Consensus.HandleHint(from, h) {
		c.cfg.Hinted(from, h)
	}
}

// host implements consensus.Host.
type host struct{ c *Cluster }

func (h host) Secure(ctx context.Context, hashes []string) error {
	return h.c.Files.ReplicateAndPin(ctx, hashes)
}
func (h host) ClockOffset() time.Duration { return h.c.Members.ClockOffset() }
func (h host) UnicodeDifference() string  { return h.c.Members.UnicodeDifference() }

func (h host) LeaderTasks() []func(*consensus.Leadership) {
	return append(h.c.Members.LeaderTasks(), h.c.continueErasures)
}

func (h host) Applied(e desk.Event) {
	h.c.Members.Applied(e)
	if needsPurge(e) {
		h.c.erased.Set()
	}

	switch e.Kind {
	case desk.FileGone:
		h.c.Files.Remove(e.Value)
	case desk.LevelRaised:
		h.c.Files.RecordsChanged()
	case desk.ChatMasked, desk.TicketChanged, desk.ConversationImported, desk.ConversationGone:
		expired := e.Value == desk.ValueMasked || e.Value == desk.ValuePurged
		if expired || e.Kind == desk.ConversationImported || e.Kind == desk.ConversationGone {
			h.c.staleLog.Set()
		}
	case desk.ErasureBegun:
		h.c.erasing.Set()
	}
}

func (h host) Refused() { h.c.staleLog.Set() }

func (h host) Replaced() {
	h.c.Members.Replaced()
	h.c.erased.Set() // a snapshot delivers no events, so assume an erasure
	h.c.Files.RecordsChanged()
}

// Ready returns a channel that is closed once the cluster has a leader and has recorded this node
// as up. Front ends wait for it before they start.
func (c *Cluster) Ready() <-chan struct{} { return c.Members.Ready() }

// beforeReady runs once this node has caught up. It returns false if the node is stopping.
func (c *Cluster) beforeReady() bool {
	ctx := c.life.Context()
	forks, err := consensus.Get(ctx, c.Consensus, desk.Forks)
	if err != nil && ctx.Err() == nil {
		c.life.Fail(err)
	}

	c.forks.Store(&forks)
	c.Files.StartRemovals()
	return err == nil && c.finishErasures()
}

// Forks returns the desk's restores and forced recoveries, or nil before Ready. They cannot change
// while a node serves.
func (c *Cluster) Forks() []desk.Fork {
	if forks := c.forks.Load(); forks != nil {
		return *forks
	}
	return nil
}

// Now returns desk time; see consensus.Node.Now.
func (c *Cluster) Now() time.Time { return c.Consensus.Now() }

// Sync implements desk.Store.
func (c *Cluster) Sync(ctx context.Context) error { return c.Consensus.Sync(ctx) }

// failedStopTimeout bounds the shutdown of a failed node, which a hung disk could block forever.
const failedStopTimeout = 5 * time.Second

// Run blocks until ctx is done or the node fails, and then closes the node. It returns the failure,
// worded for administrators.
func (c *Cluster) Run(ctx context.Context) error {
	select {
	case <-ctx.Done():
		if !c.life.HasFailed() {
			c.Consensus.HandOver()
			return c.Close()
		}
	case <-c.life.Failed():
	case <-c.closed:
		return c.closeErr
	}

	done := make(chan struct{})
	go func() {
		defer close(done)
		c.isolate()
		if err := c.Close(); err != nil {
			c.log.Debug("close after a failure", "err", err)
		}
	}()

	select {
	case <-done:
	case <-time.After(failedStopTimeout):
	}
	return c.life.Err()
}

// isolate stops all peer traffic. A leader with a hung disk cannot shut Raft down and would keep
// sending heartbeats, preventing an election.
func (c *Cluster) isolate() {
	if c.port == nil {
		return
	}
	c.Consensus.BeginShutdown()
	if err := c.port.Close(); err != nil {
		c.log.Debug("close peer connections", "err", err)
	}
}

// Close stops the node and closes its data. It can be called at any time, and more than once.
func (c *Cluster) Close() error {
	c.closeOnce.Do(func() {
		c.closeErr = c.release()
		close(c.closed)
	})
	return c.closeErr
}

// release closes whatever Open has opened so far.
func (c *Cluster) release() error {
	c.life.Stop()
	if c.Files != nil {
		c.Files.Stop()
	}

	var errs []error
	if c.Consensus != nil {
		errs = append(errs, c.Consensus.Shutdown())
	}

	if c.port != nil {
		errs = append(errs, c.port.Close())
	} else if c.cfg.Listener != nil {
		_ = c.cfg.Listener.Close()
	}

	if c.Consensus != nil {
		errs = append(errs, c.Consensus.Disconnect())
	}

	c.life.Wait()
	ran := c.Consensus != nil && c.Consensus.Close()
	if c.wal != nil {
		errs = append(errs, c.wal.Close(ran && !c.life.HasFailed()))
	}
	if c.store != nil {
		errs = append(errs, c.store.Close())
	}

	return errors.Join(errs...)
}

// Lead calls f whenever this node becomes the leader, until ctx ends; see consensus.Node.Lead.
func (c *Cluster) Lead(ctx context.Context, f func(ctx context.Context, term desk.Term) error) error {
	return c.Consensus.Lead(ctx, f)
}

// Hint broadcasts an ephemeral message to the other nodes. Delivery is best effort, and it never
// blocks.
func (c *Cluster) Hint(h wire.Hint) error { return c.Consensus.Hint(h) }

// RelayIQ relays an XMPP IQ request to a session on another node without blocking. The returned
// function waits for the response. Requests bypass the Raft log and are not retried.
func (c *Cluster) RelayIQ(node string, s wire.Stanza) peer.Waiter {
	if c.port == nil {
		return func(context.Context) ([]byte, error) { return nil, peer.ErrUnsent }
	}
	return c.port.RelayIQ(node, s)
}
