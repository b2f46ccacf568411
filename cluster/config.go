// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"slices"
	"time"
	"unicode"

	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/membership"
	"refdesk/cluster/peer"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/wire"
)

// Profile selects the election timeouts.
type Profile string

// The profiles.
const (
	Fast     Profile = "fast"      // a new leader within about a second
	SlowDisk Profile = "slow-disk" // for disks where an fsync can take that long
)

// DefaultReserve is how many bytes of the disk a node keeps free for its log.
const DefaultReserve = blob.DefaultDiskReserve

// defaultJoinTimeout is how long an admitted node has to come up for the first time.
const defaultJoinTimeout = 24 * time.Hour

// Config is the configuration of a node. Open copies it.
type Config struct {
	ID      string   // node ID; must never change
	Dir     string   // data directory; created if needed
	Profile Profile  // "" = Fast
	Key     []byte   // contents of desk.key, which wraps the log's keys; nil only in tests
	Older   [][]byte // the desk's previous keys

	// Peers maps the IDs of a new desk's initial nodes, including this one, to host:port. After
	// bootstrap, membership comes from the records, but addresses given here take precedence. Empty
	// means a single node.
	Peers map[string]string
	// Joined maps node IDs to addresses for the existing cluster that admitted this node. If it is
	// set, the node waits to be replicated to and never bootstraps.
	Joined   map[string]string
	Learning bool // only catch up, without announcing that this node is up
	// Hold keeps the desk at its current feature level, so that an upgrade can be rolled back. The
	// node advertises no higher level.
	Hold     bool
	Address  string         // advertised host:port; defaults to Peers[ID]
	URL      string         // public URL for the chat widget; optional
	Listener net.Listener   // peer port, closed by Close; nil for a standalone node
	Identity *peer.Identity // the node's certificate for that port

	// Reserve is how many bytes of the disk stay free for the log; with less than that the node
	// accepts no commands. 0 = DefaultReserve, negative = none.
	Reserve int64

	Log *slog.Logger
	// Now is the wall clock; nil = time.Now. Desk time follows the median of the nodes' clocks.
	Now func() time.Time
	// Live returns the sessions and chats that are open or opening on this node. It is called at
	// startup and whenever the cluster has marked this node down. Optional.
	Live func() (sessions []string, chats []uint64)
	// Calendars returns the commands that update the calendars. It is called daily on the leader.
	// nil = none.
	Calendars func(ctx context.Context, now time.Time) ([]desk.Command, error)
	// Hinted receives ephemeral messages from other nodes. It must not block. Optional.
	Hinted func(from string, h wire.Hint)
	// Asked delivers an IQ request relayed by another node; see peer.Config. If it is nil, requests
	// are rejected.
	Asked func(ctx context.Context, from string, s wire.Stanza) (answer func() (xml []byte))
	// DeskKey looks up a desk key by its hex SHA-256 on behalf of a peer. It returns nil if the key
	// is unknown.
	DeskKey func(hash string) []byte
	// Changed is called when the desk's nodes, or the key that they share, may have changed. It
	// must not block. May be nil.
	Changed func()
	// Problem describes a local problem that needs an admin's attention, for display on all nodes.
	// It must not block. Optional.
	Problem func() string
	// SearchModel returns the state of this node's search model, for display on all nodes. It must not
	// block.
	SearchModel func() string
	// StaticDir names a subdirectory of Dir that has none of the desk's data. FindOnDisk skips it.
	StaticDir string
	// Version is the release that this node runs, for display on all nodes.
	Version string
	// Forget removes erased data from the front ends' own storage, such as the search index. It is
	// called after the records are deleted, possibly before Ready. Optional.
	Forget func(ctx context.Context) error
	// Joining handles a join request. If it is nil, nodes cannot join through this one.
	Joining func(ctx context.Context, r peer.JoinRequest) (peer.JoinReply, error)

	// Test hooks. Zero values select the production behaviour.
	purgeDelay   time.Duration // overrides the delays in erasure.go
	levelsBehind uint64        // simulates an older release
	unicode      string        // simulates a build with another Go release
	tune         func(*raft.Config)
	freeSpace    func(dir string) (int64, error)
	joinTimeout  func() time.Duration
	segment      int // log segment size in bytes
	logFS        types.VFS
}

// InjectFaults lets tests in other packages replace the log's file system, adjust the Raft
// configuration and set the log segment size in bytes. Zero values keep the defaults.
func (c *Config) InjectFaults(files types.VFS, tune func(*raft.Config), segment int) {
	c.logFS = files
	c.tune = tune
	c.segment = segment
}

// check validates a configuration and sets defaults.
func (c *Config) check() error {
	if c.ID == "" || c.Dir == "" {
		return errors.New("a node needs an id and a data directory")
	}
	if c.Profile != "" && c.Profile != Fast && c.Profile != SlowDisk {
		return fmt.Errorf("unknown profile %q: use fast or slow-disk", c.Profile)
	}
	if c.joinTimeout == nil {
		c.joinTimeout = func() time.Duration { return defaultJoinTimeout }
	}

	c.Reserve = cmp.Or(c.Reserve, DefaultReserve)
	if c.freeSpace == nil {
		c.freeSpace = disk.FreeSpace
	}

	if len(c.Peers) > 0 {
		if _, ok := c.Peers[c.ID]; !ok {
			return fmt.Errorf("this node, %q, is not a cluster member (%v)", c.ID, c.initialMembers())
		}
	}

	lacksListener := len(c.Peers)+len(c.Joined) > 1 && c.Listener == nil
	lacksIdentity := c.Listener != nil && c.Identity == nil
	if lacksListener || lacksIdentity {
		return errors.New("a cluster node needs a peer port and a certificate")
	}

	c.Peers, c.Joined = maps.Clone(c.Peers), maps.Clone(c.Joined)
	c.Address = cmp.Or(c.Address, c.Peers[c.ID])
	c.Log = cmp.Or(c.Log, slog.New(slog.DiscardHandler))
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Live == nil {
		c.Live = func() ([]string, []uint64) { return nil, nil }
	}
	if c.Problem == nil {
		c.Problem = func() string { return "" }
	}

	if c.Forget == nil {
		c.Forget = func(context.Context) error { return nil }
	}
	if c.Hinted == nil {
		c.Hinted = func(string, wire.Hint) {}
	}
	return nil
}

// maxLevel returns the highest feature level that this binary supports.
func (c *Config) maxLevel() uint64 { return desk.Level - c.levelsBehind }

// initialMembers returns the sorted IDs of the nodes that bootstrap a new desk.
func (c *Config) initialMembers() []string {
	if len(c.Peers) < 2 {
		return []string{c.ID}
	}
	return slices.Sorted(maps.Keys(c.Peers))
}

// raftLog returns the options of the Raft log.
func (c *Config) raftLog() raftlog.Options {
	return raftlog.Options{Dir: c.Dir, Key: c.Key, Older: c.Older, Log: c.Log, Files: c.logFS, Segment: c.segment}
}

// consensus returns the configuration of package consensus.
func (c *Config) consensus() consensus.Config {
	election := 500 * time.Millisecond
	if c.Profile == SlowDisk {
		election = 1500 * time.Millisecond
	}

	return consensus.Config{
		ID:        c.ID,
		Dir:       c.Dir,
		Members:   c.initialMembers(),
		Joined:    c.Joined != nil,
		CanGrow:   c.Listener != nil,
		Election:  election,
		Reserve:   c.Reserve,
		Level:     c.maxLevel(),
		Log:       c.Log,
		Now:       c.Now,
		Calendars: c.Calendars,
		Free:      c.freeSpace,
		Tune:      c.tune,
	}
}

// membership returns the configuration of package membership. level is the feature level that this
// node reports, and beforeReady is called before the front ends start.
func (c *Config) membership(level uint64, beforeReady func() bool) membership.Config {
	return membership.Config{
		ID:          c.ID,
		Dir:         c.Dir,
		Address:     c.Address,
		URL:         c.URL,
		Peers:       c.Peers,
		Joined:      c.Joined,
		Level:       level,
		Lapse:       c.joinTimeout,
		Log:         c.Log,
		Now:         c.Now,
		Live:        c.Live,
		Changed:     c.Changed,
		Problem:     c.Problem,
		SearchModel: c.SearchModel,
		Version:     c.Version,
		Hold:        c.Hold,
		Unicode:     cmp.Or(c.unicode, unicode.Version),
		BeforeReady: beforeReady,
	}
}
