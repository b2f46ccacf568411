// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"slices"
	"sync"

	"refdesk/cluster/desk"
)

// chatChanges tells pages that a chat which they have open has changed. It gets all events, because
// staff can read chats whose events are not addressed to them. The zero value is ready for concurrent use.
type chatChanges struct {
	mu    sync.Mutex
	feeds map[uint64]map[*eventFeed]int // by chat, the number of watches
}

// watch reports a chat's changes to a feed until stop is called.
func (c *chatChanges) watch(chat uint64, feed *eventFeed) (stop func()) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.feeds == nil {
		c.feeds = map[uint64]map[*eventFeed]int{}
	}
	if c.feeds[chat] == nil {
		c.feeds[chat] = map[*eventFeed]int{}
	}
	c.feeds[chat][feed]++

	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()

		c.feeds[chat][feed]--
		if c.feeds[chat][feed] == 0 {
			delete(c.feeds[chat], feed)
		}
		if len(c.feeds[chat]) == 0 {
			delete(c.feeds, chat)
		}
	}
}

// add skips the feeds in the event's audience, which get the event itself.
func (c *chatChanges) add(e *desk.Event) {
	c.mu.Lock()
	feeds := slices.Collect(maps.Keys(c.feeds[e.Chat]))
	c.mu.Unlock() // feeds call watch with their own lock held

	for _, feed := range feeds {
		if !feed.inAudience(*e) {
			feed.invalidateChat(e)
			feed.wake.Set()
		}
	}
}
