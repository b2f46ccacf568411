// SPDX-License-Identifier: Apache-2.0

// Package cluster is one replicated desk as its front ends see it: a desk.Store.
//
// It opens the data on this node's disk and connects the packages below: consensus has the log of commands and the records, files
// has the desk's files, and membership the nodes. This package adds what concerns more than one of them: backup and restore,
// erasure, and checking a node.
//
// DESIGN.md says how, and why not otherwise.
package cluster

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"sync"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/files"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/membership"
	"refdesk/cluster/peer"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
	"refdesk/cluster/wire"
)

// Cluster is this node's part of a desk. It implements desk.Store.
type Cluster struct {
	desk.Store // it is Consensus

	cfg  Config
	log  *slog.Logger
	life *lifetime.Lifetime

	// The data on the disk.
	store *store.Store
	blobs *blob.Store
	wal   *raftlog.Log

	Consensus *consensus.Node     // the order of commands, and the records that they have made
	Files     *files.Files        // of the desk; a desk.Blobs
	Members   *membership.Members // the nodes
	port      *peer.Port          // nil on a desk of one that can't grow

	erased   lifetime.Flag // something was erased from the records
	leftOver lifetime.Flag // the log may contain what the records don't: something expired, or a command was refused
	erasing  lifetime.Flag // an erasure has begun

	closed chan struct{} // Close is done
	once   sync.Once     // of Close
	endErr error
}

// Open opens the node's data, or creates a new desk if there is none, and starts the node. Errors are sentences that say what to
// do. The caller must call Run or Close.
func Open(cfg Config) (_ *Cluster, err error) {
	if err := cfg.check(); err != nil {
		return nil, err
	}
	c := &Cluster{
		cfg: cfg, log: cfg.Log, life: lifetime.New(cfg.Log),
		erased: lifetime.NewFlag(), leftOver: lifetime.NewFlag(), erasing: lifetime.NewFlag(), closed: make(chan struct{}),
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.release())
		}
	}()
	if err := c.openDisk(); err != nil {
		return nil, err
	}
	level, err := c.toldLevel()
	if err != nil {
		return nil, err
	}
	c.Consensus = consensus.New(cfg.consensus(), c.life, c.store, c.wal, host{c})
	c.Store = c.Consensus
	c.Files = files.New(cfg.ID, cfg.Log, c.life, c.Consensus, c.blobs)
	c.Members = membership.New(cfg.membership(level, c.finishErasures), c.life, c.Consensus, c.Files)
	if err := c.Consensus.Prepare(); err != nil {
		return nil, err
	}
	if err := c.connect(); err != nil {
		return nil, err
	}
	if err := c.Consensus.Start(); err != nil {
		return nil, err
	}
	c.Consensus.Run()
	c.Members.Run(cfg.Learning)
	c.Files.Run(c.Members.Ready())
	c.life.Go(c.purgeErased)
	c.leftOver.Set() // the last time it ran may have ended before that
	c.life.Go(c.purgeLeftOver)
	return c, nil
}

// toldLevel returns the feature level that this node reports to the others.
func (c *Cluster) toldLevel() (level uint64, err error) {
	if !c.cfg.Hold {
		return c.cfg.level(), nil
	}
	err = c.store.View(context.Background(), func(src desk.Source) error {
		level = desk.FeatureLevel(src)
		return nil
	})
	if level == 0 { // a desk that is only being made
		level = c.cfg.level()
	}
	return level, err
}

// openDisk opens the database, the files and the log.
func (c *Cluster) openDisk() (err error) {
	if err := c.tidy(); err != nil {
		return err
	}
	if c.store, err = store.Open(c.cfg.Dir); err != nil {
		return err
	}
	return errors.Join(c.openBlobs(), c.openLog())
}

func (c *Cluster) openBlobs() (err error) {
	if c.blobs, err = blob.Open(filepath.Join(c.cfg.Dir, filesDir)); err != nil {
		return err
	}
	c.blobs.SetReserve(c.cfg.Reserve)
	return nil
}

func (c *Cluster) openLog() (err error) {
	c.wal, err = raftlog.Open(raftlog.Options{
		Dir: c.cfg.Dir, Key: c.cfg.Key, Older: c.cfg.Older, Log: c.cfg.Log, Files: c.cfg.files, Segment: c.cfg.segment,
	}, c.life.Fail)
	if err != nil {
		return err
	}
	return c.wal.WarnTorn(c.log)
}

// connect opens the port to the other nodes, if this node has one.
func (c *Cluster) connect() error {
	if c.cfg.Listener == nil {
		return nil
	}
	peers, err := c.Members.Peers()
	if err != nil {
		return err
	}
	c.port = peer.Open(peer.Config{
		ID: c.cfg.ID, Listener: c.cfg.Listener, Peers: peers, Identity: c.cfg.Identity, Log: c.log,
		Forwarded: c.Consensus.Forwarded, Hinted: c.hinted, Asked: c.cfg.Asked, Blobs: c.blobs, Removed: c.Members.Removed, Joining: c.cfg.Joining, Key: c.cfg.DeskKey,
	})
	c.Consensus.Connect(c.port)
	c.Files.Connect(c.port)
	return c.Members.Connect(c.port, peers)
}

// hinted handles a hint from another node.
func (c *Cluster) hinted(from string, h wire.Hint) {
	if !c.Members.HandleHint(from, h) && !c.Consensus.HandleHint(from, h) {
		c.cfg.Hinted(from, h)
	}
}

// host is what the log of commands needs from the files and the members.
type host struct{ c *Cluster }

func (h host) Secure(ctx context.Context, hashes []string) error {
	return h.c.Files.Secure(ctx, hashes)
}
func (h host) ClockOffset() time.Duration { return h.c.Members.ClockOffset() }

func (h host) LeaderTasks() []func(*consensus.Leadership) {
	return append(h.c.Members.LeaderTasks(), h.c.continueErasures)
}

func (h host) Applied(e desk.Event) {
	h.c.Members.Applied(e)
	switch e.Kind {
	case desk.FileGone:
		h.c.Files.Remove(e.Value)
	case desk.LevelRaised:
		h.c.Files.RecordsChanged()
	case desk.LineRedacted, desk.ErasureDone:
		if e.Value != desk.Corrected { // a slip of the pen may stay in the log for its time
			h.c.erased.Set()
		}
	case desk.ChatMasked, desk.TicketChanged, desk.ConversationImported, desk.ConversationGone:
		if e.Value == "masked" || e.Value == "purged" || e.Kind == desk.ConversationImported || e.Kind == desk.ConversationGone {
			h.c.leftOver.Set()
		}
	case desk.ErasureBegun:
		h.c.erasing.Set()
	}
}

func (h host) Refused() { h.c.leftOver.Set() }

func (h host) Replaced() {
	h.c.Members.Replaced()
	h.c.erased.Set() // a copy comes without the events that Applied looks for
	h.c.Files.RecordsChanged()
}

// Ready is closed when this node takes part: the desk has a leader and knows that this node is up. Front ends start then.
func (c *Cluster) Ready() <-chan struct{} { return c.Members.Ready() }

// stopTime limits how long a failed node may take to stop, because a hanging disk would block it for ever.
const stopTime = 5 * time.Second

// Run waits until ctx ends or the node can't continue, and closes it. The error is a sentence.
func (c *Cluster) Run(ctx context.Context) error {
	select {
	case <-ctx.Done():
		if !c.life.HasFailed() {
			c.Consensus.HandOver()
			return c.Close()
		}
	case <-c.life.Failed():
	case <-c.closed:
		return c.endErr
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		c.silence()
		if err := c.Close(); err != nil {
			c.log.Debug("close after a failure", "err", err)
		}
	}()
	select {
	case <-done:
	case <-time.After(stopTime):
	}
	return c.life.Err()
}

// silence ends all traffic with the other nodes. A leader whose disk hangs can't be shut down and keeps sending heartbeats, so the
// others would wait for it for ever.
func (c *Cluster) silence() {
	if c.port == nil {
		return
	}
	c.Consensus.Silence()
	if err := c.port.Close(); err != nil {
		c.log.Debug("end the traffic with the other nodes", "err", err)
	}
}

// Close stops the node and closes its data. It can be called at any time, and more than once.
func (c *Cluster) Close() error {
	c.once.Do(func() {
		c.endErr = c.release()
		close(c.closed)
	})
	return c.endErr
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

// ReleaseMemory does nothing.
//
// Deprecated: Caches are bounded and are no longer dropped.
func (c *Cluster) ReleaseMemory() error { return nil }

// Hint sends a message to all other nodes, which may not arrive. It never blocks.
func (c *Cluster) Hint(h wire.Hint) error { return c.Consensus.Hint(h) }

// Ask sends a query from a session on this node to a session on another node. It returns at once; the returned function waits for
// the answer. Queries don't enter the log and aren't retried.
func (c *Cluster) Ask(node string, s wire.Stanza) peer.Waiter {
	if c.port == nil {
		return func(context.Context) ([]byte, error) { return nil, peer.ErrUnsent }
	}
	return c.port.Ask(node, s)
}
