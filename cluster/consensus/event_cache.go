// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"slices"
	"sort"
	"sync"

	"refdesk/cluster/desk"
)

// minCachedEvents is how many events remain after the cache is trimmed.
const minCachedEvents = 2048

// eventCache keeps the newest events in memory, because every subscriber on this node reads them.
// Reading them from the database costs a fifth of the throughput and doubles tail latency.
type eventCache struct {
	mu     sync.RWMutex
	epoch  uint64 // 0 until the first reset
	from   uint64 // every event after this seq is here
	last   uint64
	events []desk.Event
}

// reset empties the cache and restarts it at a cursor, at startup or after a snapshot install.
func (c *eventCache) reset(at desk.Cursor) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.epoch = at.Epoch
	c.from = at.Seq
	c.last = at.Seq
	c.events = nil
}

// add appends events that have been applied.
func (c *eventCache) add(events []desk.Event) {
	if len(events) == 0 {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	c.events = append(c.events, events...)
	c.last = events[len(events)-1].Seq
	if over := len(c.events) - minCachedEvents; over > minCachedEvents {
		c.from = c.events[over-1].Seq
		c.events = slices.Delete(c.events, 0, over)
	}
}

// after returns up to limit events of a topic after a cursor. If full, there may be more. If not
// ok, the caller has to read them from the database.
func (c *eventCache) after(topic desk.Topic, at desk.Cursor, limit int) (b desk.Batch, full, ok bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()

	if c.epoch == 0 || at.Epoch != c.epoch || at.Seq < c.from || at.Seq > c.last {
		return b, false, false
	}

	first := sort.Search(len(c.events), func(i int) bool { return c.events[i].Seq > at.Seq })
	b = desk.Batch{Cursor: desk.Cursor{Epoch: c.epoch, Seq: c.last}, Events: topic.Filter(c.events[first:], limit)}
	full = len(b.Events) == limit
	if full {
		b.Cursor.Seq = b.Events[limit-1].Seq
	}
	return b, full, true
}
