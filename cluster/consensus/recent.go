// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"slices"
	"sort"
	"sync"

	"refdesk/cluster/desk"
)

// keptRecent is the least number of events kept in memory, once there have been that many.
const keptRecent = 2048

// recent keeps the newest events in memory, because every follower within this node reads each of them. Without it, all read them from the
// database: the desk carries a fifth fewer messages, and at 500 a second the slowest take twice as long.
type recent struct {
	mu     sync.RWMutex
	epoch  uint64 // 0 = nothing is known yet
	from   uint64 // every event after this seq is here
	last   uint64
	events []desk.Event
}

// reset forgets all events and starts at a cursor, for when the records have been replaced.
func (r *recent) reset(at desk.Cursor) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.epoch, r.from, r.last, r.events = at.Epoch, at.Seq, at.Seq, nil
}

// ReleaseMemory does nothing.
//
// Deprecated: Caches are bounded and are no longer dropped.
func (n *Node) ReleaseMemory() error { return nil }

// add appends events that have been applied.
func (r *recent) add(events []desk.Event) {
	if len(events) == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.events = append(r.events, events...)
	r.last = events[len(events)-1].Seq
	if over := len(r.events) - keptRecent; over > keptRecent {
		r.from = r.events[over-1].Seq
		r.events = slices.Clone(r.events[over:])
	}
}

// after returns up to limit events of a topic after a cursor. If full, there may be more. If not ok, the caller has to read them from the
// database.
func (r *recent) after(topic desk.Topic, at desk.Cursor, limit int) (b desk.Batch, full, ok bool) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if r.epoch == 0 || at.Epoch != r.epoch || at.Seq < r.from || at.Seq > r.last {
		return b, false, false
	}
	first := sort.Search(len(r.events), func(i int) bool { return r.events[i].Seq > at.Seq })
	b = desk.Batch{Cursor: desk.Cursor{Epoch: r.epoch, Seq: r.last}, Events: topic.Pick(r.events[first:], limit)}
	if full = len(b.Events) == limit; full {
		b.Cursor.Seq = b.Events[limit-1].Seq
	}
	return b, full, true
}
