// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"time"

	"refdesk/cluster/desk"
)

// invalidateSelf forces a reload of the user's own status. It is needed because extending a duty
// emits no event.
func (feed *eventFeed) invalidateSelf() {
	feed.selfStale.Store(true)
	feed.wake.Set()
}

// invalidateOpenChats makes the next refresh send the state of all open chats.
func (feed *eventFeed) invalidateOpenChats() {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	for _, c := range feed.open {
		c.stale = true
	}
}

func (feed *eventFeed) staleChats() (chats []uint64) {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	for chat, c := range feed.open {
		if c.stale {
			chats = append(chats, chat)
		}
	}
	return chats
}

// refresh sends the board, and the state of open chats that have changed.
func (feed *eventFeed) refresh(ctx context.Context) error {
	if feed.dirty {
		if err := feed.sendBoard(ctx); err != nil {
			return err
		}
	}

	feed.sentAt = time.Now()
	for _, chat := range feed.staleChats() {
		if err := feed.sendChat(ctx, chat); err != nil {
			return err
		}
	}
	return nil
}

// sendBoard sends the full board the first time, then diffs against the last one sent. A slow page
// therefore skips intermediate states.
func (feed *eventFeed) sendBoard(ctx context.Context) error {
	feed.boardSeq = feed.client.board.overview.tracker.seq()
	b, err := feed.readBoard(ctx)
	if err != nil {
		return feed.closeOnReadError(ctx, err)
	}

	previous := feed.board
	feed.dirty = false
	feed.sentAt = time.Now()
	feed.board = b
	if previous == nil {
		for _, x := range b.Waiting {
			if x.Rings > 0 {
				feed.ringing[x.Chat] = true
			}
		}
	} else if err := feed.sendWithdrawnOffers(ctx, previous.Offered, b.Offered); err != nil {
		return err
	}

	if previous == nil {
		return feed.client.conn.Write(ctx, serverFrame{Type: "board", Board: b})
	}
	if c := diffBoards(previous, b); c != nil {
		return feed.client.conn.Write(ctx, serverFrame{Type: "changes", Changes: c})
	}
	return nil
}

// readBoard returns the user's board, reloading their own status if it has expired.
func (feed *eventFeed) readBoard(ctx context.Context) (*board, error) {
	if now := feed.client.board.Now(); now >= feed.meExpires {
		me, err := read(ctx, feed, func(r desk.Reader) (selfStatus, error) {
			return readSelf(r, feed.client.who.Account, now)
		})
		if err != nil {
			return nil, err
		}
		feed.me = me
		feed.meExpires = (now/selfTTL + 1) * selfTTL
		if me.hoursChange != 0 {
			feed.meExpires = min(feed.meExpires, me.hoursChange)
		}
	}
	return feed.client.board.overview.board(ctx, feed.me)
}

// selfTTL is how long the user's status and shift summary are cached, unless an event invalidates
// them. Expiry is aligned to the quarter hour, which includes midnight in every time zone.
const selfTTL = desk.Time(15 * time.Minute / time.Millisecond)

// changesSelf reports whether an event may change the user's own status.
func (feed *eventFeed) changesSelf(e *desk.Event) bool {
	switch e.Kind {
	case desk.SessionOpened, desk.SessionClosed, desk.ShowChanged, desk.DutyChanged, desk.StaffChanged:
		return e.Staff == feed.client.who.Account
	case desk.CalendarSet, desk.RotaChanged, desk.DepartmentChanged:
		return true
	}
	return false
}
