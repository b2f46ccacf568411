// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"sync"
)

// receipts remembers the rings most recently confirmed on this node. One receipt per ring is
// enough, so only the first page sends one.
type receipts struct {
	mu   sync.Mutex
	seqs [64]uint64
	next int
}

// add records the ring with this seq and reports whether it is new.
func (r *receipts) add(seq uint64) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if slices.Contains(r.seqs[:], seq) {
		return false
	}
	r.seqs[r.next] = seq
	r.next = (r.next + 1) % len(r.seqs)
	return true
}
