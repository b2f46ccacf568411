// SPDX-License-Identifier: Apache-2.0

package consensus

import "sync"

// news notifies raft's senders when there is something new for the followers: another log entry, or one that was committed.
type news struct {
	mu    sync.Mutex
	count uint64
	over  bool
	told  chan struct{} // closed with the next news; nil = nobody waits
}

// announce wakes those who wait for news.
func (n *news) announce() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.count++
	if n.told != nil {
		close(n.told)
		n.told = nil
	}
}

// end wakes everybody for good, because the node is shutting down.
func (n *news) end() {
	n.mu.Lock()
	n.over = true
	n.mu.Unlock()
	n.announce()
}

// since returns the current count and a channel that is closed with the next news. The channel is nil if there has been news since
// seen, or if the node is shutting down.
func (n *news) since(seen uint64) (count uint64, next <-chan struct{}) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.count != seen || n.over {
		return n.count, nil
	}
	if n.told == nil {
		n.told = make(chan struct{})
	}
	return n.count, n.told
}
