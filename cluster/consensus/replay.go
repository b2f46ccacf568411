// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"fmt"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// replayBatchSize is how many entries replayPending applies in one transaction.
const replayBatchSize = 128

// replayPending applies the entries that a killed process had applied but not flushed. They are
// committed, so this needs no leader, and nothing that starts later sees the records go back in time.
func (n *Node) replayPending() error {
	applied := n.store.Applied().Index
	reached, term := n.store.Reached()
	if reached == applied || n.snaps.Pending() {
		return nil
	}

	// By Raft's log matching property, one entry with the right term vouches for all before it.
	var last raft.Log
	if err := n.wal.Read(reached, &last); err != nil || last.Term != term {
		n.log.Warn("the log no longer has the last entry that was applied; waiting for the leader", "index", reached, "err", err)
		return nil
	}

	first, err := n.wal.FirstIndex()
	if err != nil {
		return fmt.Errorf("the log in %s: %w", n.wal.Dir(), err)
	}

	var batch []*raft.Log
	for i := max(first, applied+1); i <= reached && !n.life.HasFailed(); i++ {
		l := new(raft.Log)
		if err := n.wal.Read(i, l); err != nil {
			return fmt.Errorf("the log in %s: entry %d: %w", n.wal.Dir(), i, err)
		}

		batch = append(batch, l)
		if len(batch) == replayBatchSize || i == reached {
			(&stateMachine{n}).ApplyBatch(batch)
			batch = nil
		}
	}

	if n.life.HasFailed() {
		return n.life.Err()
	}
	n.log.Info("replayed the end of the log", "entries", reached-applied)
	return nil
}

// needsFlush reports whether an event's transaction must reach SQLite at once. A start reads the
// feature level from the file, a file may be deleted only when no stored record refers to it, and
// pending changes keep the earlier versions of erased text in memory.
func needsFlush(e desk.Event) bool {
	switch e.Kind {
	case desk.LevelRaised, desk.FileGone, desk.ChatMessageRedacted, desk.ContentRemoved, desk.ErasureDone:
		return true
	}
	return false
}

// watchStore stops the node if a background flush or checkpoint fails.
func (n *Node) watchStore() {
	if lifetime.Wait(n.ctx, n.store.Failed()) {
		n.life.Fail(n.store.Err())
	}
}
