// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"errors"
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
	snapshot := l.newestSnapshot()
	if snapshot == nil || !l.continues(snapshot) {
		return true
	}

	if l.changesMembersAfter(snapshot.Index) {
		l.fail(errMembersBehind)
	}
	return false
}

// errMembersBehind means that Raft has gone back to a snapshot's members. It reads later changes from
// entries that it already has only at startup, so it would count the wrong voters.
var errMembersBehind = errors.New("this node received a snapshot that predates a change of the cluster's members; restart it")

// newestSnapshot returns nil if there is no snapshot.
func (l *cachedLog) newestSnapshot() *raft.SnapshotMeta {
	if all, err := l.snapshots.List(); err == nil && len(all) > 0 {
		return all[0]
	}
	return nil
}

// changesMembersAfter reports whether an entry after index changes the membership.
func (l *cachedLog) changesMembersAfter(index uint64) bool {
	last, _ := l.LastIndex()
	for i := index + 1; i <= last; i++ {
		var entry raft.Log
		if l.GetLog(i, &entry) == nil && entry.Type == raft.LogConfiguration {
			return true
		}
	}
	return false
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

// limitCommitIndex lets an append commit only the entries that it shows to match the leader's. Raft
// would commit up to the end of this node's log, which may be a stale tail.
func limitCommitIndex(request *raft.AppendEntriesRequest) {
	request.LeaderCommitIndex = min(request.LeaderCommitIndex, request.PrevLogEntry+uint64(len(request.Entries)))
}

// waivePreviousEntry lets Raft accept an append that directly follows this node's snapshot. Raft looks
// for PrevLogEntry only in the log, and rejects the append if it has been compacted. If the snapshot ends
// with that entry, the check is turned off by setting PrevLogEntry to 0.
func (l *cachedLog) waivePreviousEntry(request *raft.AppendEntriesRequest) {
	if first, err := l.FirstIndex(); err != nil || first != request.PrevLogEntry+1 {
		return
	}
	if s := l.newestSnapshot(); s != nil && s.Index == request.PrevLogEntry && s.Term == request.PrevLogTerm {
		request.PrevLogEntry = 0
	}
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
