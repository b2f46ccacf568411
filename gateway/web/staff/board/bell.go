// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
)

const (
	minReadRows = 30      // read messages in the bell, and read notifications, until the page asks for more
	maxReadRows = 1 << 30 // prevents overflow
	maxRecalled = 100     // see clientFrame.Recall
)

// noticeCache holds a session's result of notice.Inbox.Events, so that loading a page does not scan a
// week of events.
type noticeCache struct {
	mu     sync.Mutex
	at     desk.Cursor
	events []desk.Event
}

// update adds the new events, drops the expired ones, and returns the result.
func (c *noticeCache) update(r desk.Reader, inbox *notice.Inbox) []desk.Event {
	c.mu.Lock()
	defer c.mu.Unlock()

	at := r.Cursor()
	if at.Epoch != c.at.Epoch || at.Seq < c.at.Seq { // restored, or r is older than another page's
		c.at = desk.Cursor{}
		c.events = nil
	}

	c.events = append(c.events, inbox.Events(c.at.Seq)...)
	c.at = at
	for len(c.events) > 0 && r.OwnEvent(c.events[0].Seq) == nil {
		c.events = c.events[1:]
	}
	return slices.Clone(c.events)
}

// reset empties the cache, which a failed read may have left incomplete.
func (c *noticeCache) reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.at = desk.Cursor{}
	c.events = nil
}

// sendBell sends the notifications and messages that have waited for the user, with the recalled ones,
// and then the Team chat count.
func (feed *eventFeed) sendBell(ctx context.Context, recall []uint64) error {
	feed.bellStale = false
	me := feed.client.who.Account
	cache := &feed.client.session.notices
	readRows := int(min(max(feed.readRows.Load(), minReadRows), maxReadRows))
	bell := serverFrame{Type: "bell"}
	err := feed.view(ctx, func(r desk.Reader) error {
		inbox := notice.Open(r, me)
		events := inbox.Recent(cache.update(r, inbox), feed.client.board.Now(), readRows+1)
		events = append(events, inbox.Recalled(recall[max(0, len(recall)-maxRecalled):])...)

		for _, e := range events {
			if frame := noticeFrame(r, me, e); frame.Text != "" {
				frame.Unread = frame.Waits && inbox.Unread(e)
				bell.Notices = append(bell.Notices, frame)
			}
		}
		return nil
	})
	if err != nil {
		cache.reset()
		return feed.closeOnReadError(ctx, err)
	}

	bell.Notices, bell.Older = newestRead(bell.Notices, readRows)
	clear(feed.askedAbout)
	clear(feed.failedTransfers)
	for i := range bell.Notices {
		feed.trackNotice(ctx, &bell.Notices[i])
	}

	if err := feed.client.conn.Write(ctx, bell); err != nil {
		return err
	}
	return feed.sendTeamCount(ctx, "")
}

// newestRead removes all but the newest read messages and read notifications, up to limit of each. rows
// are sorted oldest first.
func newestRead(rows []serverFrame, limit int) (kept []serverFrame, hasOlder bool) {
	read := map[string]int{}
	for _, row := range slices.Backward(rows) {
		if row.Waits && !row.Unread {
			read[row.Type]++
			if read[row.Type] > limit {
				hasOlder = true
				continue
			}
		}
		kept = append(kept, row)
	}

	slices.Reverse(kept)
	return kept, hasOlder
}

// handleOlder sets how many read rows the page's bell lists, and has it sent again.
func (c *client) handleOlder(_ context.Context, f clientFrame) error {
	c.feed.readRows.Store(f.Rows)
	c.feed.bellWanted.Store(true)
	c.feed.wake.Set()
	return nil
}

// sendTeamCount tells the page that Team chat has changed, and how much of it is unread. If the change
// is in a room, only those who may use that room are told.
func (feed *eventFeed) sendTeamCount(ctx context.Context, room string) error {
	count, err := read(ctx, feed, func(r desk.Reader) (int, error) {
		if room != "" {
			if _, err := r.Room(room); err != nil {
				return 0, err
			}
		}
		return notice.Open(r, feed.client.who.Account).UnreadInTeamChat(), nil
	})
	if err != nil {
		return desk.IgnoreHidden(err)
	}
	return feed.client.conn.Write(ctx, serverFrame{Type: "team", Count: count})
}

// markNoticesRead handles a "mark" frame.
func (c *client) markNoticesRead(ctx context.Context, f clientFrame) (*answer, error) {
	scope := desk.ReadScope{Colleague: f.To, Chat: f.Chat}
	_, err := c.board.Do(ctx, c.actor(), desk.IdempotencyKey{}, &desk.MoveReadMarker{Seq: f.Seq, Scope: scope})
	return &answer{}, err
}
