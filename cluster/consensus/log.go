// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"github.com/hashicorp/raft"

	"refdesk/cluster/raftlog"
)

// cachedEntries is how many of the log's newest entries are kept in memory.
const cachedEntries = 1024

// cachedLog is the raft.LogStore. It caches the newest entries and wakes the replication pipelines
// after each append.
type cachedLog struct {
	*raftlog.Log
	notifier  *logNotifier
	cache     *raft.LogCache
	snapshots raft.SnapshotStore // set before Raft starts
	fail      func(error)        // stops the node
}

func newCachedLog(log *raftlog.Log, notifier *logNotifier, fail func(error)) *cachedLog {
	cache, _ := raft.NewLogCache(cachedEntries, log) // fails only for a size below 1
	return &cachedLog{Log: log, notifier: notifier, cache: cache, fail: fail}
}

// GetLog implements raft.LogStore.
func (l *cachedLog) GetLog(index uint64, e *raft.Log) error { return l.cache.GetLog(index, e) }

// DeleteRange implements raft.LogStore.
func (l *cachedLog) DeleteRange(first, last uint64) error {
	return l.cache.DeleteRange(first, last)
}

// StoreLog implements raft.LogStore.
func (l *cachedLog) StoreLog(e *raft.Log) error { return l.StoreLogs([]*raft.Log{e}) }

// StoreLogs implements raft.LogStore.
func (l *cachedLog) StoreLogs(all []*raft.Log) error {
	defer l.notifier.notify()
	return l.cache.StoreLogs(all)
}
