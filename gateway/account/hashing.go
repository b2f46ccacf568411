// SPDX-License-Identifier: Apache-2.0

package account

import (
	"context"
	"errors"
	"net/netip"
	"slices"
	"sync"

	"refdesk/cluster/lifetime"
)

// Web passwords are hashed a few at a time, which bounds memory. Each network may hash one at a time, so that a flood of
// guesses from one leaves room for the others. Known browsers come first and aren't counted.
const (
	maxHashes           = 2
	maxQueuedPerNetwork = 16 // of one network
	maxQueued           = 64
)

var errBusy = errors.New("too many passwords are waiting to be checked")

// hashing limits how many passwords are hashed at the same time.
type hashing struct {
	mu      sync.Mutex
	running []*waiting
	queue   []*waiting // in the order of arrival
}

type waiting struct {
	network netip.Prefix
	known   bool
	turn    chan struct{} // closed when it has a place
}

// take waits for a slot, which the caller returns with release. If too many are waiting it returns errBusy at once.
func (h *hashing) take(ctx context.Context, network netip.Prefix, known bool) (release func(), err error) {
	w := &waiting{network: network, known: known, turn: make(chan struct{})}
	h.mu.Lock()
	if !known && (len(h.queue) >= maxQueued || count(h.queue, network) >= maxQueuedPerNetwork) {
		h.mu.Unlock()
		return nil, errBusy
	}
	h.queue = append(h.queue, w)
	h.next()
	h.mu.Unlock()
	if !lifetime.Wait(ctx, w.turn) {
		h.leave(w)
		return nil, ctx.Err()
	}
	return func() { h.leave(w) }, nil
}

// count counts those of a list who come from a network in browsers that aren't known.
func count(list []*waiting, network netip.Prefix) (n int) {
	for _, w := range list {
		if w.network == network && !w.known {
			n++
		}
	}
	return n
}

// leave takes w out of the queue, or frees its slot.
func (h *hashing) leave(w *waiting) {
	h.mu.Lock()
	defer h.mu.Unlock()
	same := func(o *waiting) bool { return o == w }
	h.queue, h.running = slices.DeleteFunc(h.queue, same), slices.DeleteFunc(h.running, same)
	h.next()
}

// next gives free slots to those that wait. The caller holds mu.
func (h *hashing) next() {
	for len(h.running) < maxHashes {
		i := slices.IndexFunc(h.queue, func(w *waiting) bool { return w.known })
		if i < 0 {
			i = slices.IndexFunc(h.queue, func(w *waiting) bool { return count(h.running, w.network) == 0 })
		}
		if i < 0 {
			return
		}
		w := h.queue[i]
		h.queue = slices.Delete(h.queue, i, i+1)
		h.running = append(h.running, w)
		close(w.turn)
	}
}
