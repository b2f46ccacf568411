// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway"
	"refdesk/gateway/console"
)

// Limits of what is kept for one board.
const (
	maxEvents = 4096 // beyond it the socket is closed; the page reconnects and resumes
	maxOpen   = 24   // chats that one page follows
	maxMissed = 2000 // events that are sent after a broken connection; beyond it the page starts afresh
)

// othersFresh is how often a board looks whose turn it is in colleagues' chats, whose lines aren't among the person's events. For every
// manyOthers of these chats it waits that much longer.
const (
	othersFresh = 2 * time.Second
	manyOthers  = 500
)

// nextLook tells when a board looks at so many chats again. Boards look at the same moment, so that what has changed is read in one go, and is
// still in the processor's cache for the last of them.
func nextLook(others int) <-chan time.Time {
	return lifetime.Tick(othersFresh * time.Duration(1+others/manyOthers))
}

// updates sends one page what happens on the desk. run is a single goroutine, so that events are sent in order.
type updates struct {
	client   *client
	wake     lifetime.Flag
	mine     atomic.Bool   // the person has done something that may extend their duty
	attached chan struct{} // closed once the subscription works: reads after it miss no event

	mu        sync.Mutex
	events    []desk.Event
	over      bool // the queue is too long, or events were missed
	open      map[uint64]*followedChat
	shownSeqs map[uint64]uint64 // by chat: the seq up to which its lines were shown
	readSeqs  map[uint64]uint64 // by chat: the seq up to which another page has shown it, still to be sent
	show      desk.Show         // as the page shows it
	work      sync.WaitGroup

	// Only run uses the following fields.
	dirty    bool
	heads    map[uint64]bool
	sent     time.Time       // when the board was last sent
	board    *board          // as the page has it; nil: it has none yet
	boardSeq uint64          // the last event before it was read
	me       self            // as last read
	meUntil  desk.Time       // when it has to be read again; 0: now
	ringing  map[uint64]bool // chats that the page was told to ring for
}

var _ gateway.Subscriber = (*updates)(nil)

func newUpdates(c *client) *updates {
	return &updates{
		client: c, wake: lifetime.NewFlag(), attached: make(chan struct{}), open: map[uint64]*followedChat{},
		shownSeqs: map[uint64]uint64{}, readSeqs: map[uint64]uint64{}, heads: map[uint64]bool{}, ringing: map[uint64]bool{},
	}
}

// HandleEvents takes events from the dispatcher.
func (u *updates) HandleEvents(events []desk.Event) {
	u.mu.Lock()
	if len(u.events)+len(events) > maxEvents {
		u.over, u.events = true, nil
	} else {
		u.events = append(u.events, events...)
	}
	u.mu.Unlock()
	u.wake.Set()
}

// HandleGap closes the socket: its page reconnects and learns whether it can resume from its cursor.
func (u *updates) HandleGap(desk.Cursor) {
	u.mu.Lock()
	u.over = true
	u.mu.Unlock()
	u.wake.Set()
}

func (u *updates) takeEvents() (events []desk.Event, over bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	events, u.events = u.events, nil
	return events, u.over
}

// view reads the desk with the person's rights.
func (u *updates) view(ctx context.Context, read func(desk.Reader) error) error {
	return u.client.board.View(ctx, u.client.actor(), read)
}

// get returns one value that is read with the rights of a page's person.
func get[T any](ctx context.Context, u *updates, f func(desk.Reader) T) (T, error) {
	return desk.Get(ctx, u.client.board.Store, u.client.actor(), f)
}

// read is get for what has an error of its own.
func read[T any](ctx context.Context, u *updates, f func(desk.Reader) (T, error)) (T, error) {
	return desk.Read(ctx, u.client.board.Store, u.client.actor(), f)
}

// publicName reads the name of a colleague.
func (u *updates) publicName(ctx context.Context, account string) (string, error) {
	return get(ctx, u, func(r desk.Reader) string { return console.Names(r)(account) })
}

// run sends the desk's cursor, the board, the events that the page missed, and then new ones as they happen.
func (u *updates) run(ctx context.Context, after desk.Cursor) {
	at, unsubscribe, err := u.client.board.deps.Events.Subscribe(ctx, u.client.who.Account, u)
	if err != nil {
		if ctx.Err() == nil {
			_ = u.client.fail(ctx, "", err)
			u.client.conn.Close(websocket.StatusTryAgainLater, "")
		}
		return
	}
	defer unsubscribe()
	close(u.attached)
	missed, ok := u.missed(ctx, after, at)
	show := u.client.session.currentShow()
	u.noteShow(show)
	if u.client.conn.Write(ctx, serverFrame{Type: "ready", Epoch: at.Epoch, Seq: at.Seq, Reset: !ok, Show: showName(show)}) != nil || u.sendBoard(ctx) != nil ||
		u.sendCalls(ctx, at.Seq) != nil {
		return
	}
	for _, e := range missed {
		if u.handle(ctx, e, true) != nil {
			return
		}
	}
	defer u.client.session.follow(u)()
	u.follow(ctx)
}

// showName returns the board's word for a show.
func showName(s desk.Show) string {
	switch s {
	case desk.NoShow:
		return "off"
	case desk.ShowAway, desk.ShowXA, desk.ShowDND:
		return "away"
	}
	return "online"
}

// missed returns the events between the page's cursor and now that name the person. If they can't be had (another epoch, too
// long ago, too many) ok is false, and the page starts afresh.
func (u *updates) missed(ctx context.Context, after, at desk.Cursor) (out []desk.Event, ok bool) {
	if after.Epoch != at.Epoch || after.Seq > at.Seq || after.Seq == 0 {
		return nil, false
	}
	for b, err := range u.client.board.Store.Follow(ctx, u.client.actor(), desk.TopicAccount(u.client.who.Account), after) {
		if err != nil {
			return nil, false
		}
		for _, e := range b.Events {
			if e.Seq <= at.Seq {
				out = append(out, e)
			}
		}
		if len(out) > maxMissed {
			return nil, false
		}
		if b.Cursor.Seq >= at.Seq {
			break
		}
	}
	return out, true
}

// follow sends events as they happen, and the board when they have changed it, but not too often.
func (u *updates) follow(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	others := nextLook(u.board.Total.Others)
	for {
		events, over := u.takeEvents()
		if over {
			u.client.conn.Close(websocket.StatusTryAgainLater, "behind")
			return
		}
		for _, e := range events {
			if u.handle(ctx, e, false) != nil {
				return
			}
		}
		if u.sendReads(ctx) != nil {
			return
		}
		if u.mine.Swap(false) {
			u.dirty, u.meUntil = true, 0
		}
		if u.dirty || len(u.heads) > 0 {
			wait := time.Until(u.sent.Add(u.client.board.deps.RefreshEvery))
			if wait <= 0 {
				if u.refresh(ctx) != nil {
					return
				}
				continue
			}
			timer.Reset(wait)
		}
		select {
		case <-u.wake:
		case <-timer.C:
		case <-others:
			others = nextLook(u.board.Total.Others)
			u.dirty = u.dirty || u.board.Total.Others+len(u.board.Offered) > 0 && u.client.board.overview.tracker.seq() > u.boardSeq
		case <-ctx.Done():
			u.client.conn.Close(websocket.StatusGoingAway, "")
			return
		}
	}
}

// readFailed closes the socket after a failed read: the page reconnects, or signs in again if the person may not read.
func (u *updates) readFailed(ctx context.Context, err error) error {
	switch {
	case errors.Is(err, &desk.Error{Code: desk.NotAllowed}):
		u.client.conn.Close(signInAgain, "sign in")
	case ctx.Err() == nil:
		u.client.board.Log.WarnContext(ctx, "board not read", "staff", u.client.who.Account, "err", err)
		u.client.conn.Close(websocket.StatusTryAgainLater, "")
	}
	return err
}

// errSignIn ends a feed whose person has to be authenticated again.
var errSignIn = errors.New("staff: sign in again")
