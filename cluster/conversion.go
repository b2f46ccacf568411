// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"context"
	"path/filepath"

	"refdesk/cluster/consensus"
	"refdesk/cluster/convert"
)

// Convert brings data from below desk.Floor to that level, which Open requires. It may have to wait
// for other nodes, until ctx ends. derived and report are as in convert.Config. It closes
// cfg.Listener.
func Convert(ctx context.Context, cfg Config, derived []string, report func(status string)) error {
	if cfg.Listener != nil {
		defer cfg.Listener.Close()
	}

	if err := cfg.check(); err != nil {
		return err
	}
	if err := checkNotRestoring(cfg.Dir); err != nil {
		return err
	}

	return convert.Run(ctx, convert.Config{
		Node:     cfg.consensus(),
		RaftLog:  cfg.raftLog(),
		Members:  cfg.membership(cfg.maxLevel(), nil),
		Listener: cfg.Listener,
		Identity: cfg.Identity,
		TempDir:  filepath.Join(cfg.Dir, SavingDir),
		Derived:  derived,
		Report:   report,
	})
}

// position returns what this node tells nodes that wait for converted data.
func (c *Cluster) position() convert.Position {
	applied := c.store.Applied()
	return convert.Position{
		Level:   c.Consensus.Level(),
		Applied: consensus.EntryID{Term: applied.Term, Index: applied.Index},
		Hold:    c.cfg.Hold,
		Running: true,
	}
}

// purgeOldHistory schedules a purge if a conversion has just replaced the database, or if the log
// begins with commands that a joining node could not replay.
func (c *Cluster) purgeOldHistory() error {
	if convert.Installed(c.Consensus.Snapshots().Newest()) {
		host{c}.Replaced()
	}

	old, err := consensus.BeginsBelowFloor(c.wal)
	if old {
		c.erased.Set()
	}
	return err
}
