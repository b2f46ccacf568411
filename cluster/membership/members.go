// SPDX-License-Identifier: Apache-2.0

// Package membership manages the nodes of a desk: how they join and leave, which ones are alive,
// and which ones vote.
package membership

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/internal/blobsync"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/peer"
)

// retryPause is how long to wait before something is checked or tried again.
const retryPause = 100 * time.Millisecond

// ErrLeft is the error with which a node stops after it was removed from its desk on purpose.
var ErrLeft = errors.New("this node has left the cluster; its data directory can no longer be used")

// Config is the configuration of Members.
type Config struct {
	ID      string
	Dir     string               // data directory
	Address string               // advertised host:port
	URL     string               // public URL for the chat widget; optional
	Peers   map[string]string    // host:port by id, from the configuration; takes precedence over the records
	Joined  map[string]string    // host:port by ID in the cluster that this node joined; nil if it bootstrapped
	Level   uint64               // feature level to advertise
	Lapse   func() time.Duration // how long until an admitted node that never served is removed
	Log     *slog.Logger
	Now     func() time.Time

	// Live returns the sessions and patrons' chats that this node's front ends have open.
	Live func() (sessions []string, chats []uint64)
	// Changed is called when the desk's nodes may have changed. It must not block. May be nil.
	Changed func()
	// Problem describes a local problem that needs an admin's attention, or returns "".
	Problem func() string
	// SearchModel returns the state of this node's search model. It must not block. May be nil.
	SearchModel func() string
	// Version is the release that this node runs, and Hold whether it keeps the feature level down.
	Version string
	Hold    bool
	// Unicode is the version of Go's Unicode tables in this binary, on which desk.Apply depends.
	Unicode string
	// BeforeReady runs after the first NodeUp is applied and before Ready is closed. It returns
	// false if the node is stopping.
	BeforeReady func() bool
}

// Members tracks the cluster's nodes and manages this node's own membership.
type Members struct {
	cfg      Config
	log      *slog.Logger
	life     *lifetime.Lifetime
	ctx      context.Context // ends with the node
	node     *consensus.Node
	files    *blobsync.Files
	port     *peer.Port // nil on a standalone node
	tracker  *peerTracker
	progress progressTracker

	changed        lifetime.Flag // the desk's nodes may have changed
	down           lifetime.Flag // the desk may have declared this node down
	up             chan struct{} // closed when this node's first NodeUp is committed
	leaveRequested atomic.Bool   // this node has asked to be removed; its records may not show that yet
}

// New returns the Members of a node. Call Connect next if there can be other nodes, then Run.
func New(cfg Config, life *lifetime.Lifetime, node *consensus.Node, files *blobsync.Files) *Members {
	return &Members{
		cfg: cfg, log: cfg.Log, life: life, ctx: life.Context(), node: node, files: files, tracker: newPeerTracker(),
		changed: lifetime.NewFlag(), down: lifetime.NewFlag(), up: make(chan struct{}),
	}
}

// Peers returns the addresses of the desk's nodes by id, including this one's.
func (m *Members) Peers() (map[string]string, error) {
	b, err := m.addressBook()
	return b.peers, err
}

// Connect sets the port to the other nodes. It fails if another process runs with this node's id,
// because both would vote. It checks the address that the desk knows for this node and the one in
// its configuration.
func (m *Members) Connect(port *peer.Port, peers map[string]string) error {
	m.port = port
	m.files.SetNodes(maps.Keys(peers))
	for _, at := range slices.Compact([]string{peers[m.cfg.ID], m.cfg.Address}) {
		if at != "" && port.HasDuplicate(m.ctx, at) {
			return fmt.Errorf("another machine is already running as %s, at %s; stop it if this one replaces it, or join with a different ID", m.cfg.ID, at)
		}
	}
	return nil
}

// Run starts the goroutines that manage the members. With learning, this node only catches up,
// without announcing that it is up.
func (m *Members) Run(learning bool) {
	if !learning {
		m.life.Go(m.announceUp)
	}
	if m.port != nil {
		m.life.Go(m.ping)
		m.life.Go(m.watchMembers)
	}
}

// LeaderTasks returns the membership tasks that run on the leader.
func (m *Members) LeaderTasks() []func(*consensus.Leadership) {
	return []func(*consensus.Leadership){m.watchNodes, m.reconcileMembers}
}

// Ready is closed when the desk has a leader and knows that this node is up.
func (m *Members) Ready() <-chan struct{} { return m.up }

// ClockOffset returns how far the median of the nodes' wall clocks is ahead of this node's.
func (m *Members) ClockOffset() time.Duration {
	median, _ := m.tracker.clockOffset()
	return median
}

// ClocksAgree reports whether the wall clocks of a majority of the nodes are close to the median.
func (m *Members) ClocksAgree() bool {
	_, agreeing := m.tracker.clockOffset()
	return agreeing > len(m.node.Voters())/2
}

// Applied handles each event as it is applied here.
func (m *Members) Applied(e desk.Event) {
	switch e.Kind {
	case desk.NodeIsDown:
		if e.Node == m.cfg.ID {
			m.down.Set()
		}
	case desk.NodeIsUp, desk.NodeAdmitted, desk.NodeRemoved, desk.DeskKeyChanged:
		m.changed.Set()
	}
}

// Replaced must be called after a snapshot was installed.
func (m *Members) Replaced() {
	m.down.Set()
	m.changed.Set()
}

// addressBook lists the other nodes.
type addressBook struct {
	peers   map[string]string // host:port by id, this node's included
	removed []string          // removed from both the records and the Raft configuration
	leaving bool              // this node is being removed
	// This node was admitted and doesn't know the others yet, so any leader may connect.
	learning bool
}

// addressBook combines what configuration and records say about the nodes.
func (m *Members) addressBook() (addressBook, error) {
	nodes, removed, err := m.node.RecordedNodes(m.ctx)
	if err != nil {
		return addressBook{peers: maps.Clone(m.cfg.Joined)}, fmt.Errorf("read cluster membership: %w", err)
	}

	var b addressBook
	servers := m.node.Servers()
	b.peers, b.removed = m.cfg.Addresses(nodes, removed, servers)
	b.leaving = slices.ContainsFunc(removed, func(n *desk.Node) bool { return n.ID == m.cfg.ID })

	_, isMember := servers[m.cfg.ID]
	b.learning = m.cfg.Joined != nil && !isMember
	return b, nil
}

// Addresses returns host:port by ID for the recorded and configured nodes, and the IDs of those that
// are gone. A removed node keeps its address as long as it is among Raft's servers, because a leader
// has to hand over first, and followers have to learn about the removal.
func (c *Config) Addresses(nodes, removed []*desk.Node, servers map[string]bool) (peers map[string]string, gone []string) {
	peers = map[string]string{}
	maps.Copy(peers, c.Joined)
	for _, n := range slices.Concat(nodes, removed) {
		if n.Address != "" {
			peers[n.ID] = n.Address
		}
	}

	maps.Copy(peers, c.Peers)
	for _, n := range removed {
		if _, ok := servers[n.ID]; !ok {
			gone = append(gone, n.ID)
			delete(peers, n.ID)
		}
	}
	return peers, gone
}

// watchMembers updates the connections to the other nodes when the records change.
func (m *Members) watchMembers() {
	warned := false // that this node is being removed
	for {
		b, err := m.addressBook()
		switch {
		case err != nil:
			if m.ctx.Err() == nil {
				m.log.Warn("read cluster membership", "err", err)
			}
		default:
			m.port.SetPeers(b.peers, b.removed)
			m.port.AcceptUnknown(b.learning)
			m.files.SetNodes(maps.Keys(b.peers))
			if m.cfg.Changed != nil {
				m.cfg.Changed()
			}
			if b.leaving && !warned {
				warned = true
				m.log.Warn("this node is being removed from the cluster", "node", m.cfg.ID)
			}

			if _, isMember := m.node.Servers()[m.cfg.ID]; b.leaving && !isMember {
				m.life.End(ErrLeft)
				return
			}
		}

		select {
		case <-m.changed:
		case <-lifetime.Tick(time.Second): // Raft configuration changes produce no events
		case <-m.ctx.Done():
			return
		}
	}
}

// silenceTimeout is how long a node can be silent before List reports it as down.
const silenceTimeout = 3 * time.Second

// Removed handles a peer's claim that this node was removed. Raft itself gives no notice; the
// leader just stops sending. A force-recovered node makes this claim to all others, so it is
// trusted only if this node asked to leave, its records agree, or it has lost contact with the
// leader.
func (m *Members) Removed(by string) {
	b, err := m.addressBook()
	switch {
	case err != nil || m.node.IsLeader():
	case b.leaving || m.leaveRequested.Load():
		m.life.End(ErrLeft)
	case time.Since(m.node.Raft().LastContact()) > silenceTimeout:
		m.life.Fail(fmt.Errorf("this node, %s, was removed from the cluster (according to node %s); move its data aside and rejoin with a new ID", m.cfg.ID, by))
	}
}

// freeBytes returns the free space for dir. It is at least 1, because 0 means unknown.
func freeBytes(dir string) uint64 {
	free, err := disk.FreeSpace(dir)
	if err != nil {
		return 0
	}
	return uint64(max(free, 1))
}

// Member is this node's view of a cluster member.
type Member struct {
	ID       string
	Address  string // host:port between nodes
	URL      string // public URL for the chat widget
	Voter    bool   // false: it is still catching up, or about to leave
	Leads    bool
	Up       bool          // this node has heard from it recently
	Silent   time.Duration // how long it has been silent; 0 if it is up, -1 if it was never heard
	Applied  uint64        // applied index in its last ping
	Lag      uint64        // how many log entries it is behind the most advanced node
	Behind   time.Duration // how long it has been up without keeping up with the leader; 0 if it does
	Level    uint64        // advertised feature level
	DiskFree uint64        // bytes, at least 1; 0 = unknown
	Problem  string        // see Config.Problem
	Version  string        // see Config.Version; "" = unknown
	Hold     bool          // see Config.Hold

	SearchModel string // see Config.SearchModel; "" = unknown
}

// List returns the desk's nodes as this one knows them, by id. It needs no majority.
func (m *Members) List(ctx context.Context) ([]Member, error) {
	recorded, err := desk.Get(ctx, m.node, m.node.Self(), desk.Reader.Nodes)
	nodes := map[string]*desk.Node{}
	for _, n := range recorded {
		nodes[n.ID] = n
	}

	servers := m.node.Servers()
	now := time.Now()
	ids := slices.AppendSeq(slices.Collect(maps.Keys(servers)), maps.Keys(nodes))
	slices.Sort(ids)
	ids = slices.Compact(ids)
	leader, _ := m.node.Leader()
	own := m.ownStatus()
	furthest := own.applied
	releases := m.tracker.announcedReleases()
	out := make([]Member, 0, len(ids))

	for _, id := range ids {
		x := Member{ID: id, Voter: servers[id], Leads: id == leader, Address: m.cfg.Peers[id]}
		if n := nodes[id]; n != nil {
			x.Level = n.Level
			x.URL = n.URL
			x.Address = cmp.Or(x.Address, n.Address)
		}

		runs := releases[id]
		s, silent, heard := m.tracker.statusOf(id, now)
		switch {
		case id == m.cfg.ID:
			s = own
			runs = m.ownRelease()
			x.Up = true
		case !heard:
			x.Silent = -1
		case silent < silenceTimeout:
			x.Up = true
		default:
			x.Silent = silent
		}

		x.Applied = s.applied
		x.DiskFree = s.free
		x.Problem = s.problem
		x.Version = runs.Version
		x.Hold = runs.Hold
		if x.Up {
			x.Behind = m.progress.behind(id, now)
			x.SearchModel = runs.SearchModel
			furthest = max(furthest, s.applied)
		}
		out = append(out, x)
	}

	for i := range out {
		if out[i].Applied < furthest {
			out[i].Lag = furthest - out[i].Applied
		}
	}
	return out, err
}
