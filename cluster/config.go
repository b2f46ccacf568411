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

	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/disk"
	"refdesk/cluster/membership"
	"refdesk/cluster/peer"
	"refdesk/cluster/wire"
)

// Profile is a set of timings.
type Profile string

// The profiles.
const (
	Fast     Profile = "fast"      // a new leader within about a second
	SlowDisk Profile = "slow-disk" // for disks whose syncs take longer than that
)

// DefaultReserve is how many bytes of the disk a node keeps free for its log.
const DefaultReserve = blob.Reserve

// joinLapse is how long an admitted node may take until it first serves.
const joinLapse = 24 * time.Hour

// Config is the configuration of a node. Open copies it.
type Config struct {
	ID      string   // of this node, the same for ever
	Dir     string   // data directory; created if needed
	Profile Profile  // "" = Fast
	Key     []byte   // desk.key, with which the log's keys are encrypted. Only tests have none
	Older   [][]byte // the desk's previous keys

	// Peers are the nodes with which a new desk starts, including this one: host:port by id. Later, the desk's own records say who
	// its nodes are; if both have an address, the one here is used. Empty means a desk with one node.
	Peers map[string]string
	// Joined are the addresses, by id, of the nodes of the desk that has admitted this node. If set, the node waits for that desk's
	// log and never creates a desk of its own.
	Joined   map[string]string
	Learning bool // only catch up, without announcing that this node is up
	// Hold keeps the desk at its current feature level, so that the previous program can be started again. The node reports that it
	// doesn't know a higher level.
	Hold     bool
	Address  string         // host:port, as the others reach this node; "" = as Peers says
	URL      string         // as patrons' pages reach this node; may be ""
	Listener net.Listener   // this node's port for the other nodes; closed by Close. nil = the desk has one node and can't grow
	Identity *peer.Identity // the node's certificate for that port

	// Reserve is how many bytes of the disk stay free for the log; with less than that the node accepts no commands. 0 =
	// DefaultReserve, negative = none.
	Reserve int64

	Log *slog.Logger
	// Now is the wall clock; nil = time.Now. It is only read when this node becomes the leader, and for pings.
	Now func() time.Time
	// Live returns the sessions and patrons' chats that this node's front ends have open, including those that are just being
	// opened. It is called at the start, and whenever the desk has declared this node down. nil = none.
	Live func() (sessions []string, chats []uint64)
	// Calendars returns the commands that update the calendars. It is called daily on the leader. nil = none.
	Calendars func(ctx context.Context, now time.Time) ([]desk.Command, error)
	// Hinted is called with hints from other nodes. It must not block. nil = hints are dropped.
	Hinted func(from string, h wire.Hint)
	// Asked delivers a query from a session on another node to one on this node; see peer.Config. nil = queries are refused.
	Asked func(ctx context.Context, from string, s wire.Stanza) (answer func() (xml []byte))
	// DeskKey returns a key of the desk by its SHA-256 in hex, for a node that lacks it; nil if this node doesn't have it.
	DeskKey func(hash string) []byte
	// Changed is called when the desk's nodes, or the key that they share, may have changed. It must not block. May be nil.
	Changed func()
	// Problem returns a sentence about what on this node needs somebody's attention, which the others show too. It must not block.
	// nil = nothing.
	Problem func() string
	// Forget removes erased data from what this node's front ends store on the disk, such as a search index. It is called after the
	// records are gone, perhaps before Ready. nil = they store nothing.
	Forget func(ctx context.Context) error
	// Joining answers a machine that wants to join the desk. nil = machines can't join through this node.
	Joining func(ctx context.Context, r peer.JoinRequest) (peer.JoinReply, error)

	forgetAfter time.Duration                   // how soon the log drops what the records don't contain; 0 = as erasure.go says. Tests
	older       uint64                          // how many feature levels this program is behind. Tests
	tune        func(*raft.Config)              // tests
	free        func(dir string) (int64, error) // returns the free bytes of a disk; nil = ask the system. Tests
	lapse       func() time.Duration            // how long until a node that never served is removed; nil = joinLapse. Tests
	segment     int                             // size of the log's files in bytes; 0 = raft-wal's default. Tests
	files       types.VFS                       // where the log's files are stored; nil = the file system. Tests
}

// InjectFaults is for tests in other packages: files is a disk that fails, tune changes raft's settings, and segment is the size of the
// log's files in bytes. nil and 0 change nothing.
func (c *Config) InjectFaults(files types.VFS, tune func(*raft.Config), segment int) {
	c.files, c.tune, c.segment = files, tune, segment
}

// check validates a configuration and sets defaults.
func (c *Config) check() error {
	if c.ID == "" || c.Dir == "" {
		return errors.New("a node needs an id and a data directory")
	}
	if c.Profile != "" && c.Profile != Fast && c.Profile != SlowDisk {
		return fmt.Errorf("there is no profile %q: fast or slow-disk", c.Profile)
	}
	if c.lapse == nil {
		c.lapse = func() time.Duration { return joinLapse }
	}
	c.Reserve = cmp.Or(c.Reserve, DefaultReserve)
	if c.free == nil {
		c.free = disk.Free
	}
	if len(c.Peers) > 0 {
		if _, ok := c.Peers[c.ID]; !ok {
			return fmt.Errorf("this node, %q, is not among the desk's nodes (%v)", c.ID, c.members())
		}
	}
	if len(c.Peers)+len(c.Joined) > 1 && c.Listener == nil || c.Listener != nil && c.Identity == nil {
		return errors.New("a node of several needs a port to the others and a certificate")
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

// level returns the newest feature level that this program knows.
func (c *Config) level() uint64 { return desk.Level - c.older }

// members returns the ids of the nodes with which a new desk starts, sorted.
func (c *Config) members() []string {
	if len(c.Peers) < 2 {
		return []string{c.ID}
	}
	return slices.Sorted(maps.Keys(c.Peers))
}

// consensus returns the configuration of package consensus.
func (c *Config) consensus() consensus.Config {
	election := 500 * time.Millisecond
	if c.Profile == SlowDisk {
		election = 1500 * time.Millisecond
	}
	return consensus.Config{
		ID: c.ID, Dir: c.Dir, Members: c.members(), Joined: c.Joined != nil, CanGrow: c.Listener != nil, Election: election,
		Reserve: c.Reserve, Level: c.level(), Log: c.Log, Now: c.Now, Calendars: c.Calendars, Free: c.free, Tune: c.tune,
	}
}

// membership returns the configuration of package membership. level is the feature level that this node reports, and beforeReady is
// called before the front ends start.
func (c *Config) membership(level uint64, beforeReady func() bool) membership.Config {
	return membership.Config{
		ID: c.ID, Dir: c.Dir, Address: c.Address, URL: c.URL, Peers: c.Peers, Joined: c.Joined, Level: level, Lapse: c.lapse,
		Log: c.Log, Now: c.Now, Live: c.Live, Changed: c.Changed, Problem: c.Problem, BeforeReady: beforeReady,
	}
}
