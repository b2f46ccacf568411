// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"time"

	"refdesk/cluster/desk"
)

// changedSelf has the person's own state read again: no event says that somebody who is on duty stays so for two hours.
func (u *updates) changedSelf() {
	u.mine.Store(true)
	u.wake.Set()
}

// refresh sends the board, and the state of open chats that have changed.
func (u *updates) refresh(ctx context.Context) error {
	if u.dirty {
		if err := u.sendBoard(ctx); err != nil {
			return err
		}
	}
	u.sent = time.Now()
	for chat := range u.heads {
		delete(u.heads, chat)
		if err := u.sendChat(ctx, chat); err != nil {
			return err
		}
	}
	return nil
}

// sendBoard sends the board: the whole of it at first, then the differences from what the page has. A slow page catches up with
// the next one.
func (u *updates) sendBoard(ctx context.Context) error {
	u.boardSeq = u.client.board.overview.tracker.seq()
	b, err := u.readBoard(ctx)
	if err != nil {
		return u.readFailed(ctx, err)
	}
	was := u.board
	u.dirty, u.sent, u.board = false, time.Now(), b
	if was == nil {
		for _, x := range b.Waiting {
			if x.Rings > 0 {
				u.ringing[x.Chat] = true
			}
		}
	}
	if was == nil || !u.client.merges {
		return u.client.conn.Write(ctx, serverFrame{Type: "board", Board: b})
	}
	if c := changesOf(was, b); c != nil {
		return u.client.conn.Write(ctx, serverFrame{Type: "changes", Changes: c})
	}
	return nil
}

// readBoard reads the person's board.
func (u *updates) readBoard(ctx context.Context) (*board, error) {
	if now := u.client.board.Now(); now >= u.meUntil {
		me, err := read(ctx, u, func(r desk.Reader) (self, error) { return readSelf(r, u.client.who.Account, now) })
		if err != nil {
			return nil, err
		}
		u.me, u.meUntil = me, (now/selfFresh+1)*selfFresh
	}
	return u.client.board.overview.board(ctx, u.me)
}

// selfFresh is how long the sentence about somebody's shifts stays right if no event says otherwise: in every time zone, days
// begin at a full quarter of an hour.
const selfFresh = desk.Time(15 * time.Minute / time.Millisecond)

// changesSelf reports whether an event may change what the person is shown about themselves.
func (u *updates) changesSelf(e *desk.Event) bool {
	switch e.Kind {
	case desk.SessionOpened, desk.SessionClosed, desk.ShowChanged, desk.DutyChanged, desk.StaffChanged:
		return e.Staff == u.client.who.Account
	case desk.CalendarSet, desk.RotaChanged, desk.DepartmentChanged:
		return true
	}
	return false
}
