// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
)

// maxReadMarkers limits the number of read markers kept per session.
const maxReadMarkers = 200

// markRead advances the account's read marker for a chat to seq and notifies its other pages on
// this node. It reports whether the marker advanced.
func (s *presence) markRead(account string, chat, seq uint64) bool {
	s.mu.Lock()
	p := s.byAccount[account]
	s.mu.Unlock()
	if p == nil {
		return false
	}

	p.mu.Lock()
	defer p.mu.Unlock()

	if p.reads[chat] >= seq {
		return false
	}
	if len(p.reads) >= maxReadMarkers {
		clear(p.reads) // mostly stale, since no user has this many chats open
	}

	p.reads[chat] = seq
	for feed := range p.feeds {
		feed.queueReadMarker(chat, seq)
	}
	return true
}

// ApplyReadMarker applies a read marker received from another node.
func (b *Board) ApplyReadMarker(account string, chat, seq uint64) {
	b.presence.markRead(account, chat, seq)
}

// addFeed subscribes a feed to the session's read markers, starting with the existing ones, until
// stop is called.
func (p *pageSession) addFeed(feed *eventFeed) (stop func()) {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.feeds[feed] = true
	for chat, seq := range p.reads {
		feed.queueReadMarker(chat, seq)
	}

	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.feeds, feed)
	}
}

// queueReadMarker queues a read marker for the page, unless the page has already displayed seq.
func (feed *eventFeed) queueReadMarker(chat, seq uint64) {
	feed.mu.Lock()
	if feed.shownSeqs[chat] < seq {
		feed.readSeqs[chat] = seq
	}
	feed.mu.Unlock()
	feed.wake.Set()
}

// sendReadMarkers sends the queued read markers from the user's other pages.
func (feed *eventFeed) sendReadMarkers(ctx context.Context) error {
	feed.mu.Lock()
	reads := maps.Clone(feed.readSeqs)
	clear(feed.readSeqs)
	feed.mu.Unlock()

	for chat, seq := range reads {
		if err := feed.client.conn.Write(ctx, serverFrame{Type: "read", Chat: chat, Seq: seq}); err != nil {
			return err
		}
	}
	return nil
}
