// SPDX-License-Identifier: Apache-2.0

// Package convert brings a node's data from below desk.Floor to that level, before Raft starts.
//
// One voter converts a copy of the best database, and every node installs the result as a snapshot.
// decide chooses each node's next step, and Run carries it out. See DESIGN.md.
package convert

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/internal/snapshot"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/membership"
	"refdesk/cluster/peer"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
)

const (
	askInterval = time.Second
	// majorityInterval replaces askInterval once the data is converted. A node that starts after the
	// others have elected a leader must fetch the database again.
	majorityInterval = 100 * time.Millisecond
	askTimeout       = 3 * time.Second
)

// The prefixes of the IDs of the snapshot markers that this package writes.
const (
	convertedPrefix = "converted-" // a conversion on which Raft may not have run yet
	fetchedPrefix   = "fetched-"   // the database of a node that runs Raft
)

// Config is the configuration of Run.
type Config struct {
	Node     consensus.Config
	RaftLog  raftlog.Options
	Members  membership.Config // for the other nodes' addresses and the hold
	Listener net.Listener      // peer port, which the caller closes; nil for a standalone node
	Identity *peer.Identity

	// TempDir is a directory beside the database that every start empties.
	TempDir string
	// Derived names the subdirectories of the data directory that are built from the records. They
	// are removed, because they may be ahead of the converted database.
	Derived []string
	// Report is called with what the node is doing or waiting for, whenever that changes. The data
	// directory is locked by then.
	Report func(status string)
}

// Needed reports whether Run may have anything to do in a data directory. It changes nothing.
func Needed(dir string) bool {
	var level uint64
	err := store.Peek(filepath.Join(dir, store.File), func(src desk.ReadTx) error {
		level = desk.FeatureLevel(src)
		return nil
	})
	if errors.Is(err, fs.ErrNotExist) {
		return false
	}

	marker, errMarker := snapshot.ReadMarker(dir)
	return err != nil || errMarker != nil || level < desk.Floor || hasPrefix(marker, convertedPrefix)
}

// Installed reports whether Run has written a snapshot marker.
func Installed(m *snapshot.Marker) bool {
	return hasPrefix(m, convertedPrefix) || hasPrefix(m, fetchedPrefix)
}

func hasPrefix(m *snapshot.Marker, prefix string) bool {
	return m != nil && strings.HasPrefix(m.ID, prefix)
}

// node is the state of one Run.
type node struct {
	cfg  Config
	log  *slog.Logger
	data *consensus.StoppedNode
	port *peer.Port // nil if there is no other voter

	state    consensus.RaftState
	peers    []string                 // the other nodes whose addresses are known
	position atomic.Pointer[Position] // also read by the port
	seen     map[string]Position      // see view
	failures map[string]string        // why each node last failed to answer
	status   string                   // the last one reported
}

// Run returns nil once Raft may run on the node's data. If that needs other nodes, it waits for them
// until ctx ends. Its errors are worded for administrators.
func Run(ctx context.Context, cfg Config) (err error) {
	data, err := consensus.OpenStopped(cfg.RaftLog)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, data.Close()) }()

	n := &node{cfg: cfg, log: cfg.Node.Log, data: data, seen: map[string]Position{}, failures: map[string]string{}}
	if err := errors.Join(data.Log.WarnTorn(n.log), n.resetWorkDir(), data.Prepare(cfg.Node)); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.removeWorkDir()) }()

	if done, err := n.load(); done || err != nil {
		return err
	}
	if err := n.openPort(); err != nil {
		return err
	}
	if n.port != nil {
		defer func() { err = errors.Join(err, n.port.Close()) }()
	}

	for {
		if done, err := n.advance(ctx); done || err != nil {
			return err
		}
	}
}

// load reads the node's position, and reports whether Raft may run regardless of the other nodes.
func (n *node) load() (done bool, err error) {
	n.state, err = n.data.State()
	if err != nil {
		return false, fmt.Errorf("%w; %s", err, raftlog.ReplaceAdvice)
	}

	below, err := n.data.BelowFloor()
	if err != nil {
		return false, err
	}

	marker := n.data.Snapshots.Newest()
	awaitsMajority := hasPrefix(marker, convertedPrefix) && n.state.Last.Index == marker.Index
	if !below && !awaitsMajority {
		return true, n.data.ForgetInterruption()
	}

	n.position.Store(&Position{
		Level:   n.state.Level,
		Applied: n.state.Applied,
		Last:    n.state.Last,
		Voters:  n.voters(),
		Hold:    n.cfg.Members.Hold,
		Orderly: n.data.Orderly && below,
	})
	return false, n.updatePeers()
}

// voters returns the sorted IDs of the voters in the node's latest configuration.
func (n *node) voters() []string {
	servers := n.state.Servers()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(servers)), func(id string) bool { return !servers[id] })
}

// openPort starts to answer the other nodes, unless this is the only voter.
func (n *node) openPort() error {
	if err := n.cfg.Node.CheckMember(slices.Sorted(maps.Keys(n.state.Servers()))); err != nil {
		return err
	}
	if n.cfg.Listener == nil || slices.Equal(n.voters(), []string{n.cfg.Node.ID}) {
		return nil
	}

	n.port = peer.Open(peer.Config{
		ID:             n.cfg.Node.ID,
		Listener:       n.cfg.Listener,
		Identity:       n.cfg.Identity,
		Log:            n.log,
		Conversion:     Responder{Current: func() Position { return *n.position.Load() }, Snapshots: n.data.Snapshots},
		OnlyConversion: true,
	})
	if err := n.updatePeers(); err != nil {
		return errors.Join(err, n.port.Close())
	}

	n.port.AcceptUnknown(true) // a lagging node doesn't know the newer members
	return nil
}

// addresses returns the members' addresses by ID, and the nodes that were removed.
func (n *node) addresses() (peers map[string]string, removed []string, err error) {
	err = n.data.Store.View(context.Background(), func(src desk.ReadTx) error {
		return desk.View(src, desk.NodeActor(n.cfg.Node.ID), func(r desk.Reader) error {
			peers, removed = n.cfg.Members.Addresses(r.Nodes(), r.RemovedNodes(), n.state.Servers())
			return nil
		})
	})
	return peers, removed, err
}

func (n *node) updatePeers() error {
	if n.port == nil {
		return nil
	}

	peers, removed, err := n.addresses()
	if err != nil {
		return fmt.Errorf("read cluster membership: %w", err)
	}

	n.peers = slices.DeleteFunc(slices.Collect(maps.Keys(peers)), func(id string) bool { return id == n.cfg.Node.ID })
	n.port.SetPeers(peers, removed)
	return nil
}

// advance takes one step or waits for a moment, and reports whether Raft may run.
func (n *node) advance(ctx context.Context) (done bool, err error) {
	v := n.ask(ctx)
	s := decide(v)
	status := describe(s, n.state.Level, slices.Contains(v.voters, v.self))
	switch {
	case ctx.Err() != nil:
		return false, ctx.Err()
	case s.action == start:
		return true, nil
	case s.action == awaitHold && n.port == nil:
		return false, errors.New(status)
	}

	n.report(status)
	if s.action == fetch || s.action == convert {
		err := n.replaceData(ctx, v, s)
		if err == nil {
			return n.load()
		}
		if _, retry := errors.AsType[peerError](err); !retry || ctx.Err() != nil {
			return false, err
		}
		n.log.Info("the other node changed or stopped answering; trying again", "err", err)
	}

	if s.action == awaitMajority {
		lifetime.Sleep(ctx, majorityInterval)
	} else {
		lifetime.Sleep(ctx, askInterval)
	}
	return false, ctx.Err()
}

func (n *node) report(status string) {
	if status != n.status {
		n.status = status
		n.log.Warn("not serving yet", "why", status)
		n.cfg.Report(status)
	}
}

// ask asks all other nodes for their positions.
func (n *node) ask(ctx context.Context) view {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()

	answers := make([]Position, len(n.peers))
	errs := make([]error, len(n.peers))
	var asking sync.WaitGroup
	for i, id := range n.peers {
		asking.Go(func() {
			var data []byte
			if data, errs[i] = n.port.AskPosition(ctx, id); errs[i] == nil {
				answers[i], errs[i] = decodePosition(data)
			}
		})
	}
	asking.Wait()

	current := map[string]Position{n.cfg.Node.ID: *n.position.Load()}
	for i, id := range n.peers {
		if errs[i] == nil {
			current[id] = answers[i]
		} else if why := errs[i].Error(); why != n.failures[id] {
			n.failures[id] = why
			n.log.Info("a node doesn't answer, or runs an old release", "node", id, "err", why)
		}
	}

	maps.Copy(n.seen, current)
	return view{self: n.cfg.Node.ID, voters: n.voters(), current: current, seen: n.seen}
}
