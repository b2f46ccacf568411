// SPDX-License-Identifier: Apache-2.0

package consensus

import "sync"

// logNotifier wakes the replication pipelines when an entry is appended or committed.
type logNotifier struct {
	mu     sync.Mutex
	count  uint64
	closed bool
	next   chan struct{} // closed by the next notify; nil without waiters
}

// notify wakes all waiters.
func (n *logNotifier) notify() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.count++
	if n.next != nil {
		close(n.next)
		n.next = nil
	}
}

// close wakes all waiters at shutdown and prevents further waiting.
func (n *logNotifier) close() {
	n.mu.Lock()
	n.closed = true
	n.mu.Unlock()
	n.notify()
}

// since returns the notification count and a channel that the next notify closes. The channel is
// nil if the count differs from seen or the notifier is closed.
func (n *logNotifier) since(seen uint64) (count uint64, next <-chan struct{}) {
	n.mu.Lock()
	defer n.mu.Unlock()

	if n.count != seen || n.closed {
		return n.count, nil
	}
	if n.next == nil {
		n.next = make(chan struct{})
	}
	return n.count, n.next
}
