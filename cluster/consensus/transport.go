// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// transport wraps raft.NetworkTransport to work around three bugs in Raft: those in heartbeat.go
// and stale_tail.go, and a pipeline deadlock.
//
// In raft v1.7.3, responses are no longer consumed after an unsuccessful one, so
// netPipeline.AppendEntries blocks once the pipeline is full. Replication to that follower then
// stops, and the leader cannot shut down.
type transport struct {
	*raft.NetworkTransport
	log *cachedLog

	lastIndexes sync.Map      // the last log index that each follower reported, by raft.ServerID
	staleTails  chan<- uint64 // see padLog

	incoming   chan raft.RPC // read by Raft's main loop
	contact    chan raft.RPC // a heartbeat that has already been answered
	ctx        context.Context
	cancel     context.CancelFunc
	forwarding sync.WaitGroup
}

func newTransport(log *cachedLog, staleTails chan<- uint64, network *raft.NetworkTransport) *transport {
	t := &transport{
		NetworkTransport: network,
		log:              log,
		staleTails:       staleTails,
		incoming:         make(chan raft.RPC),
		contact:          make(chan raft.RPC, 1),
	}

	t.ctx, t.cancel = context.WithCancel(context.Background())
	t.forwarding.Go(t.forwardRPCs)
	return t
}

// Close implements raft.WithClose.
func (t *transport) Close() error {
	t.cancel()
	t.forwarding.Wait()
	return t.NetworkTransport.Close()
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	return &pipeline{AppendPipeline: p, notifier: t.log.notifier}, nil
}

// pipeline closes itself if a send blocks for transportTimeout, and Raft then falls back to
// unpipelined replication.
//
// It also drops the empty appends that Raft sends every commitTimeout if the commit index is
// unchanged; heartbeats already show that the leader is alive. It blocks until the log changes, so
// that an idle cluster does not wake a thousand times a second.
type pipeline struct {
	raft.AppendPipeline
	notifier  *logNotifier
	seen      uint64 // notification count at the last append
	committed uint64 // the commit index that was sent last
	lastSent  time.Time
}

// idleAppendInterval is how often an empty append is sent anyway.
const idleAppendInterval = time.Second

// AppendEntries implements raft.AppendPipeline. Raft calls it from one goroutine and ignores the future.
func (p *pipeline) AppendEntries(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	now := time.Now()
	seen, next := p.notifier.since(p.seen)
	p.seen = seen
	remaining := idleAppendInterval - now.Sub(p.lastSent)
	redundant := len(args.Entries) == 0 && args.LeaderCommitIndex == p.committed
	if redundant && remaining > 0 {
		if next != nil {
			select {
			case <-next:
			case <-time.After(remaining):
			}
		}
		return nil, nil
	}

	p.committed = args.LeaderCommitIndex
	p.lastSent = now
	stuck := time.AfterFunc(transportTimeout, func() { _ = p.Close() })
	defer stuck.Stop()
	return p.AppendPipeline.AppendEntries(args, resp)
}
