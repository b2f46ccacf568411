// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"log/slog"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/raftlog"
)

// Config is the configuration of a Node. All fields except Calendars and Tune have to be set.
type Config struct {
	ID      string
	Dir     string   // data directory
	Members []string // ids of the nodes with which a new desk starts, including this one, sorted
	Joined  bool     // this node was admitted to a desk: it waits for that desk's log and never creates a desk of its own
	CanGrow bool     // it has a port to other nodes
	Reserve int64    // bytes of the disk that stay free for the log; negative = none
	Level   uint64   // the newest feature level that this program knows
	Log     *slog.Logger
	Now     func() time.Time

	// Election is how long a follower doesn't hear from its leader before it starts an election, on a calm desk.
	Election time.Duration
	// Calendars returns the commands that update the calendars. It is called daily on the leader. nil = none.
	Calendars func(ctx context.Context, now time.Time) ([]desk.Command, error)
	// Free returns how many bytes are free on the disk of a directory.
	Free func(dir string) (int64, error)
	Tune func(*raft.Config) // tests; nil = leave raft's settings as they are
}

// commitTimeout is how long the leader waits for further entries before it sends the commit index to the followers. DESIGN.md
// says how it was chosen.
const commitTimeout = time.Millisecond

// servers returns the voters with which a new desk starts. Within raft, a node's address is its id.
func (c *Config) servers() raft.Configuration {
	var out raft.Configuration
	for _, id := range c.Members {
		out.Servers = append(out.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)})
	}
	return out
}

// raft returns raft's configuration. alone says that this node is the only one for now.
func (c *Config) raft(alone bool) *raft.Config {
	r := raft.DefaultConfig()
	r.LocalID = raft.ServerID(c.ID)
	r.Logger = raftlog.NewLogger(c.Log)
	r.HeartbeatTimeout, r.ElectionTimeout, r.LeaderLeaseTimeout = c.Election, c.Election, c.Election // raft allows no longer lease
	if alone {
		// There is nobody to wait for. When elections.run shortens these, raft looks for a leader at once, and elects this node.
		r.HeartbeatTimeout, r.ElectionTimeout = 2*c.Election, 2*c.Election
	}
	r.CommitTimeout = commitTimeout
	r.MaxAppendEntries = 128 // raft makes room for so many with every append, also an empty one
	r.BatchApplyCh = true
	r.ShutdownOnRemove = true
	r.TrailingLogs = 50000
	r.SnapshotThreshold = 10000
	r.NoLegacyTelemetry = true
	if c.Tune != nil {
		c.Tune(r)
	}
	return r
}
