// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/lib/lifetime"
)

const (
	pushersPerNode = 4    // files that are sent to a node at the same time
	maxTransfers   = 4096 // queue limit per node
	pushTimeout    = 10 * time.Minute
	minPushBackoff = 50 * time.Millisecond
	maxPushBackoff = time.Second
)

// replicator copies files to another node, retrying each until it is stored or no longer needed
// there. Every node has its own replicator, so that one that hangs doesn't delay the others.
type replicator struct {
	fs     *Files
	ctx    context.Context // ends when the node is no longer part of the desk
	cancel context.CancelFunc
	to     string
	push   func(context.Context, blob.Hash) error
	wake   chan struct{}

	mu        sync.Mutex
	transfers map[blob.Hash]*transfer
	queue     []*transfer // transfers that haven't started
}

// transfer is a file on its way to a node.
type transfer struct {
	hash     blob.Hash
	waiting  []chan<- struct{} // notified when the node has stored the file
	required bool              // a majority has it, so deliver it even without waiters
	active   bool
}

func newReplicator(fs *Files, to string) *replicator {
	ctx, cancel := context.WithCancel(fs.ctx)
	return &replicator{
		fs:        fs,
		ctx:       ctx,
		cancel:    cancel,
		to:        to,
		wake:      make(chan struct{}, pushersPerNode),
		transfers: map[blob.Hash]*transfer{},
		push:      func(ctx context.Context, h blob.Hash) error { return fs.port.PushBlob(ctx, to, h) },
	}
}

// add queues a file. When the node has it, one value is sent on stored, which must have buffer
// space. add returns false if the queue is full.
func (r *replicator) add(h blob.Hash, stored chan<- struct{}) bool {
	r.mu.Lock()
	defer r.mu.Unlock()

	t := r.transfers[h]
	if t == nil {
		if len(r.transfers) >= maxTransfers && !r.evict() {
			return false
		}
		t = &transfer{hash: h}
		r.transfers[h] = t
		r.queue = append(r.queue, t)
	}

	t.waiting = append(t.waiting, stored)
	select {
	case r.wake <- struct{}{}:
	default:
	}
	return true
}

// evict drops the oldest file that nobody is waiting for. The node will fetch it when it needs it.
func (r *replicator) evict() bool {
	i := slices.IndexFunc(r.queue, func(t *transfer) bool { return len(t.waiting) == 0 })
	if i < 0 {
		return false
	}
	r.fs.log.Warn("file replication queue is full", "node", r.to, "file", r.queue[i].hash.String())
	r.forget(r.queue[i])
	return true
}

// release removes a waiter. If required is true, the file is still delivered.
func (r *replicator) release(h blob.Hash, stored chan<- struct{}, required bool) {
	r.mu.Lock()
	defer r.mu.Unlock()

	t := r.transfers[h]
	if t == nil {
		return
	}

	t.required = t.required || required
	if i := slices.Index(t.waiting, stored); i >= 0 {
		t.waiting = slices.Delete(t.waiting, i, i+1)
	}
	if !t.active && !t.required && len(t.waiting) == 0 {
		r.forget(t)
	}
}

func (r *replicator) forget(t *transfer) {
	delete(r.transfers, t.hash)
	if i := slices.Index(r.queue, t); i >= 0 {
		r.queue = slices.Delete(r.queue, i, i+1)
	}
}

// run copies one file after another until the node stops.
func (r *replicator) run() {
	pause := minPushBackoff
	for {
		t := r.next()
		if t == nil {
			return
		}

		ctx, cancel := context.WithTimeout(r.ctx, pushTimeout)
		err := r.push(ctx, t.hash)
		cancel()
		if errors.Is(err, blob.ErrDamaged) {
			// The peer saw a hash mismatch. Check quarantines the local copy if that is the cause.
			localErr := r.fs.store.Check(r.ctx, t.hash)
			r.fs.log.Error("peer received a corrupt file", "node", r.to, "file", t.hash.String(), "here", localErr)
		}
		if r.finish(t, err) {
			replicationJob(r.to).Report(r.ctx, r.fs.log, nil)
			pause = minPushBackoff
			continue
		}

		replicationJob(r.to).Report(r.ctx, r.fs.log, err)
		if !r.backoff(pause) {
			return
		}
		pause = min(2*pause, maxPushBackoff)
	}
}

// PendingCopies returns how many files this node still has to copy to another one.
func (fs *Files) PendingCopies(to string) int {
	r := fs.replicator(to)
	if r == nil {
		return 0
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.transfers)
}

// next dequeues a transfer, preferring those with waiters. It returns nil when the replicator
// stops.
func (r *replicator) next() *transfer {
	for {
		r.mu.Lock()
		if len(r.queue) > 0 {
			i := max(0, slices.IndexFunc(r.queue, func(t *transfer) bool { return len(t.waiting) > 0 }))
			t := r.queue[i]
			r.queue = slices.Delete(r.queue, i, i+1)
			t.active = true
			r.mu.Unlock()
			return t
		}
		r.mu.Unlock()
		if !lifetime.Wait(r.ctx, r.wake) {
			return nil
		}
	}
}

// finish ends an attempt and reports whether no further one is needed.
func (r *replicator) finish(t *transfer, err error) bool {
	r.mu.Lock()
	defer r.mu.Unlock()

	t.active = false
	// Retrying does not help if the file was removed or corrupted.
	permanent := errors.Is(err, blob.ErrNotFound) || errors.Is(err, blob.ErrDamaged)
	if err != nil && !permanent && (t.required || len(t.waiting) > 0) {
		r.queue = append(r.queue, t)
		return false
	}

	if err == nil {
		for _, w := range t.waiting {
			w <- struct{}{}
		}
	}

	r.forget(t)
	return true
}

// backoff waits before the next attempt, or until a file is added. It returns false when the node stops.
func (r *replicator) backoff(d time.Duration) bool {
	select {
	case <-time.After(d):
	case <-r.wake:
	case <-r.ctx.Done():
		return false
	}
	return true
}
