// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

// This file follows a command through the leader, from top to bottom. Three goroutines take turns:
// the caller's queues it and waits (propose), the leader's appends it to the log (appendBatches),
// and raft's applies it and wakes the caller (answer).

// proposal is a command waiting to be committed and applied.
type proposal struct {
	request desk.Request
	applied chan struct{} // closed when result is set
	result  result
}

func newProposal(r desk.Request) *proposal {
	return &proposal{request: r, applied: make(chan struct{})}
}

// proposals tracks the commands in flight. Each is first queued and then appended.
type proposals struct {
	nonce   [8]byte       // distinguishes this process's log entries
	arrived lifetime.Flag // something was queued

	mu       sync.Mutex
	queued   []*proposal
	appended map[string]*proposal // by proposal ID
	lastID   uint64
}

func newProposals() *proposals {
	ps := &proposals{arrived: lifetime.NewFlag(), appended: map[string]*proposal{}}
	_, _ = rand.Read(ps.nonce[:]) // never fails
	return ps
}

// propose queues a command and waits until it is applied here.
func (n *Node) propose(ctx context.Context, l *Leadership, r desk.Request) (result, wire.Outcome) {
	if refuse, wait := n.blockedByReserve(r.Command); wait {
		return result{}, wire.NotInLog
	} else if refuse {
		return result{refusal: diskFull()}, wire.Done
	}

	if desk.RequiredLevel(r.Command) > n.level.Load() {
		return result{refusal: olderNodes()}, wire.Done
	}

	p := n.proposals.queue(r)
	select {
	case <-p.applied:
		return p.result, wire.Done
	case <-l.ctx.Done():
	case <-ctx.Done():
	case <-n.life.Failed():
	}

	if n.proposals.withdraw(p) {
		return result{}, wire.NotInLog
	}
	return result{}, wire.Unknown
}

// queue adds a command to the next batch.
func (ps *proposals) queue(r desk.Request) *proposal {
	p := newProposal(r)
	ps.mu.Lock()
	ps.queued = append(ps.queued, p)
	ps.mu.Unlock()
	ps.arrived.Set()
	return p
}

// withdraw removes a command that is still queued, and reports whether it was. If not, the command
// may be in the log.
func (ps *proposals) withdraw(p *proposal) bool {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	i := slices.Index(ps.queued, p)
	if i >= 0 {
		ps.queued = slices.Delete(ps.queued, i, i+1)
	}
	return i >= 0
}

// Commands are appended in batches (group commit), because each append costs an fsync, a round trip
// and a transaction on every node regardless of its size. Commands that arrive while a batch is in
// flight wait until it is applied. An idle cluster adds no delay; under load, batches grow until
// the nodes keep up.
const (
	batchInterval = 8 * time.Millisecond  // minimum spacing after a batch of several commands
	maxBatchWait  = 25 * time.Millisecond // longest wait for the previous batch
)

// appendBatches stamps the queued commands and appends them to the log, batch by batch, as long as
// this node leads. Time never goes back in the log, except at a desk.JumpTime.
func (n *Node) appendBatches(l *Leadership) {
	for l.ctx.Err() == nil {
		batch := n.proposals.nextBatch(l.ctx)
		if len(batch) == 0 {
			continue
		}

		began := time.Now()
		n.stamping.Lock()
		for _, p := range batch {
			frame := wire.AppendEnvelope(nil, desk.Envelope{Request: p.request, Stamp: l.Now()})
			n.raft.ApplyLog(raft.Log{Data: frame, Extensions: n.proposals.register(p)}, 0)
		}
		n.stamping.Unlock()

		select {
		case <-batch[len(batch)-1].applied:
		case <-time.After(maxBatchWait):
		case <-l.ctx.Done():
		}

		if len(batch) > 1 {
			lifetime.Sleep(l.ctx, batchInterval-time.Since(began))
		}
	}
}

// nextBatch waits for proposals and drains the queue. The batch is empty if they were withdrawn or
// ctx is done.
func (ps *proposals) nextBatch(ctx context.Context) (batch []*proposal) {
	if !lifetime.Wait(ctx, ps.arrived) {
		return nil
	}
	ps.mu.Lock()
	defer ps.mu.Unlock()
	batch = ps.queued
	ps.queued = nil
	return batch
}

// register returns an ID to store in the proposal's log entry, by which answer finds it. Raft's
// futures cannot be used, because those queued at shutdown never resolve.
func (ps *proposals) register(p *proposal) []byte {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.lastID++
	id := binary.BigEndian.AppendUint64(ps.nonce[:], ps.lastID)
	ps.appended[string(id)] = p
	return id
}

// answer delivers the result of an applied entry to its proposer, if that is in this process.
func (ps *proposals) answer(id []byte, r result) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	if p := ps.appended[string(id)]; p != nil {
		delete(ps.appended, string(id))
		p.result = r
		close(p.applied)
	}
}

// abandon drops the unanswered proposals when leadership changes, since the next leader may discard
// their entries.
func (ps *proposals) abandon() {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	clear(ps.appended)
}
