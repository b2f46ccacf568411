// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/store"
)

// Status is the state of a node.
type Status struct {
	ID        string
	Ready     bool   // the desk has a leader and knows that this node is up
	Leader    string // id; "" if none is known
	Term      uint64
	Applied   uint64 // last log entry applied
	Last      uint64 // last log entry
	Seq       uint64 // last event
	Epoch     uint64
	Level     uint64 // feature level of the desk
	Digest    []byte // of all records at Seq
	Members   []string
	Full      bool      // the disk has less free space than the reserve, so this node accepts no commands
	Contacted time.Time // when this node last heard from the leader; zero if it leads
	// TimeoutFactor is the current multiplier of the election timeout. It exceeds 1 while nodes are
	// slow.
	TimeoutFactor int
}

// Status returns the state of this node.
func (c *Cluster) Status(ctx context.Context) (Status, error) {
	raft := c.Consensus.Raft()
	s := Status{
		ID:      c.cfg.ID,
		Members: c.Consensus.Members(),
		Last:    raft.LastIndex(),
		Term:    raft.CurrentTerm(),
		Full:    c.Consensus.IsDiskFull(),
	}

	s.TimeoutFactor = c.Consensus.TimeoutFactor()
	s.Leader, _ = c.Consensus.Leader()
	select {
	case <-c.Ready():
		s.Ready = s.Leader != "" && (s.Leader != c.cfg.ID || c.Consensus.IsLeader())
	default:
	}

	if s.Leader != c.cfg.ID {
		s.Contacted = raft.LastContact()
	}

	err := c.Consensus.Read(ctx, func(src desk.ReadTx) error {
		at := desk.CurrentCursor(src)
		s.Seq = at.Seq
		s.Epoch = at.Epoch
		s.Applied = store.Index(src)
		s.Digest = desk.Digest(src)
		s.Level = desk.FeatureLevel(src)
		return nil
	})
	return s, err
}
