// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"errors"
	"net/netip"
	"slices"
	"sync"

	"refdesk/cluster/lib/lifetime"
)

// Concurrent password hashing is limited to bound memory. Each network gets one slot at a time, so
// that a flood from one cannot starve the others. Known browsers go first and are exempt from the
// network and queue limits.
const (
	maxHashes           = 2
	maxQueuedPerNetwork = 16
	maxQueued           = 64
)

var errBusy = errors.New("too many passwords are waiting to be checked")

// hashLimiter limits how many passwords are hashed at the same time.
type hashLimiter struct {
	mu      sync.Mutex
	running []*hashRequest
	queue   []*hashRequest // in the order of arrival
}

type hashRequest struct {
	network netip.Prefix
	known   bool
	ready   chan struct{} // closed when it gets a slot
}

// acquire waits for a slot, which the caller returns with release. If too many are waiting it returns
// errBusy at once.
func (h *hashLimiter) acquire(ctx context.Context, network netip.Prefix, known bool) (release func(), err error) {
	w := &hashRequest{network: network, known: known, ready: make(chan struct{})}
	h.mu.Lock()
	if !known && (len(h.queue) >= maxQueued || countUnknown(h.queue, network) >= maxQueuedPerNetwork) {
		h.mu.Unlock()
		return nil, errBusy
	}

	h.queue = append(h.queue, w)
	h.dispatch()
	h.mu.Unlock()

	if !lifetime.Wait(ctx, w.ready) {
		h.remove(w)
		return nil, ctx.Err()
	}
	return func() { h.remove(w) }, nil
}

// countUnknown counts the requests in list from unknown browsers on a network.
func countUnknown(list []*hashRequest, network netip.Prefix) (n int) {
	for _, w := range list {
		if w.network == network && !w.known {
			n++
		}
	}
	return n
}

// remove takes w out of the queue, or frees its slot.
func (h *hashLimiter) remove(w *hashRequest) {
	h.mu.Lock()
	defer h.mu.Unlock()

	same := func(o *hashRequest) bool { return o == w }
	h.queue = slices.DeleteFunc(h.queue, same)
	h.running = slices.DeleteFunc(h.running, same)
	h.dispatch()
}

// dispatch assigns free slots to queued requests. The caller must hold mu.
func (h *hashLimiter) dispatch() {
	for len(h.running) < maxHashes {
		i := slices.IndexFunc(h.queue, func(w *hashRequest) bool { return w.known })
		if i < 0 {
			i = slices.IndexFunc(h.queue, func(w *hashRequest) bool { return countUnknown(h.running, w.network) == 0 })
		}
		if i < 0 {
			return
		}

		w := h.queue[i]
		h.queue = slices.Delete(h.queue, i, i+1)
		h.running = append(h.running, w)
		close(w.ready)
	}
}
