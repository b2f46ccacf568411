// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"io"

	"github.com/hashicorp/raft"
)

// A follower that installs a snapshot drops its log, but Raft still remembers the last entry. If
// that stale tail reaches the snapshot's index, the follower rejects every append and is sent one
// snapshot after another (hashicorp/raft#697). The leader ends the loop by padding its own log, so
// that the next snapshot lies beyond the tail.

// IsMonotonic implements raft.MonotonicLogStore. Raft calls it after installing a snapshot, and drops
// the whole log if it returns true. Entries that continue the snapshot must stay: a leader that has
// them too would commit the stale tail, and Raft would panic when it applies what it has dropped.
func (l *cachedLog) IsMonotonic() bool {
	snapshots, err := l.snapshots.List()
	return err != nil || len(snapshots) == 0 || !l.continues(snapshots[0])
}

// continues reports whether the log has entries that follow a snapshot, without a gap or a conflict.
func (l *cachedLog) continues(snapshot *raft.SnapshotMeta) bool {
	first, last, err := l.Bounds()
	if err != nil || last <= snapshot.Index || first > snapshot.Index+1 {
		return false
	}
	if first == snapshot.Index+1 { // this node's own snapshot ended at the same entry
		return true
	}

	var entry raft.Log
	return l.GetLog(snapshot.Index, &entry) == nil && entry.Term == snapshot.Term
}

// AppendEntries implements raft.Transport. It records where the log of a rejecting follower ends.
func (t *transport) AppendEntries(
	id raft.ServerID, to raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	err := t.NetworkTransport.AppendEntries(id, to, args, resp)
	if err == nil && !resp.Success {
		t.lastIndexes.Store(id, resp.LastLog)
	}
	return err
}

// InstallSnapshot implements raft.Transport. It requests padding if the snapshot will leave a stale
// tail.
func (t *transport) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress, args *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader,
) error {
	reported, _ := t.lastIndexes.Load(id)
	if last, ok := reported.(uint64); ok && last >= args.LastLogIndex {
		select {
		case t.staleTails <- last:
		default: // the next snapshot repeats the request
		}
	}
	return t.NetworkTransport.InstallSnapshot(id, to, args, resp, data)
}

// padLog appends empty entries until the log is longer than each reported stale tail.
func (n *Node) padLog(l *Leadership) {
	for {
		select {
		case tail := <-n.staleTails:
			n.log.Info("padding the log past a follower's uncommitted entries", "index", tail)
			for i := n.raft.LastIndex(); i <= tail && l.ctx.Err() == nil; i++ {
				n.raft.ApplyLog(raft.Log{}, 0)
			}
		case <-l.ctx.Done():
			return
		}
	}
}
