// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// transport is raft's network transport, with pipelines that always end.
//
// In raft v1.7.3 the sender of a pipeline and the reader of its answers can deadlock: after an unsuccessful answer nobody reads the
// next one, and a full pipeline accepts nothing more (netPipeline.AppendEntries). The follower then gets nothing more from this
// leader, and the leader can't be shut down.
type transport struct {
	*raft.NetworkTransport
	news       *news
	heartbeats sync.RWMutex // read-locked while one is handled
}

// SetHeartbeatHandler implements raft.Transport.
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	t.NetworkTransport.SetHeartbeatHandler(func(rpc raft.RPC) {
		t.heartbeats.RLock()
		defer t.heartbeats.RUnlock()
		handle(rpc)
	})
}

// Close also waits for heartbeats that are being handled, unless a disk hangs. Raft's shutdown doesn't, and one that brings a new term
// panics if the log has been closed meanwhile.
func (t *transport) Close() error {
	err := t.NetworkTransport.Close()
	handled := make(chan struct{})
	go func() {
		t.heartbeats.Lock()
		defer t.heartbeats.Unlock()
		close(handled)
	}()
	select {
	case <-handled:
	case <-time.After(transportTimeout):
	}
	return err
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	return &pipeline{AppendPipeline: p, news: t.news}, nil
}

// pipeline closes itself if nothing can be sent for as long as an answer may take. Raft continues without it.
//
// A follower learns with the next append what is committed, so raft sends one every commitTimeout, although there is usually
// nothing new. The pipeline skips these, because heartbeats already show that the leader is there. Its sender sleeps until there is
// news, so that a quiet desk doesn't wake up a thousand times a second.
type pipeline struct {
	raft.AppendPipeline
	news      *news
	seen      uint64 // how much news there was at the last append
	committed uint64 // the commit index that was sent last
	told      time.Time
}

// tellAgain is how often an append is sent although there is nothing new.
const tellAgain = time.Second

// AppendEntries implements raft.AppendPipeline. Raft calls it from one goroutine and ignores the future.
func (p *pipeline) AppendEntries(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	now := time.Now()
	seen, next := p.news.since(p.seen)
	p.seen = seen
	if rest := tellAgain - now.Sub(p.told); len(args.Entries) == 0 && args.LeaderCommitIndex == p.committed && rest > 0 {
		if next != nil {
			select {
			case <-next:
			case <-time.After(rest):
			}
		}
		return nil, nil
	}
	p.committed, p.told = args.LeaderCommitIndex, now
	stuck := time.AfterFunc(transportTimeout, func() { _ = p.Close() })
	defer stuck.Stop()
	return p.AppendPipeline.AppendEntries(args, resp)
}
