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
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/stafftext"
)

// Per-connection limits.
const (
	maxEvents         = 4096 // queued events; on overflow the socket closes and the page resumes
	maxOpenChats      = 24   // chats that one page follows
	maxReplayedEvents = 2000 // events replayed after a reconnect; beyond this the page resets
)

// A user gets no events for colleagues' duty states or the messages in their chats, so the board polls
// for both. The interval grows by othersPollInterval for every othersPerInterval such chats.
const (
	othersPollInterval = 2 * time.Second
	othersPerInterval  = 500
)

// nextPoll returns a channel that fires at the next poll, given the number of colleagues' chats.
// Polls are aligned across boards, so that changes are read once and stay in the CPU cache.
func nextPoll(others int) <-chan time.Time {
	return lifetime.Tick(othersPollInterval * time.Duration(1+others/othersPerInterval))
}

// eventFeed streams desk events and board updates to one page. A single goroutine, run, sends them,
// which preserves their order.
type eventFeed struct {
	client     *client
	wake       lifetime.Flag
	selfStale  atomic.Bool   // the user did something that may have extended their duty
	readRows   atomic.Int64  // clientFrame.Rows
	bellWanted atomic.Bool   // the page has asked for the bell
	subscribed chan struct{} // closed once subscribed; later reads miss no event

	sendingChat sync.Mutex // held from reading a chat or message until it is written, so that a page gets no older state

	mu         sync.Mutex
	events     []desk.Event
	lostEvents bool // the queue overflowed, or the event stream had a gap
	open       map[uint64]*followedChat
	shownSeqs  map[uint64]uint64 // by chat: highest seq displayed by this page
	readSeqs   map[uint64]uint64 // by chat: read markers from other pages, not yet sent
	show       desk.PresenceShow // availability that the page displays
	wg         sync.WaitGroup

	// Only run uses the following fields.
	dirty      bool
	bellStale  bool            // an event may have outdated something in the bell
	sentAt     time.Time       // when the board was last sent
	board      *board          // last board sent; nil before the first
	boardSeq   uint64          // seq of the last event before board was read
	me         selfStatus      // cached status of the user
	meExpires  desk.Time       // 0 forces a reload
	ringing    map[uint64]bool // chats currently ringing on the page
	askedAbout map[uint64]bool // chats with a colleague's question in the bell
	online     bool            // see updateOnline

	failedTransfers map[uint64]bool // chats with a failed transfer in the bell

	held      []heldText // as last sent
	heldStale bool       // held must be sent, even if it is empty
}

var _ dispatch.Subscriber = (*eventFeed)(nil)

func newEventFeed(c *client) *eventFeed {
	return &eventFeed{
		client:     c,
		wake:       lifetime.NewFlag(),
		subscribed: make(chan struct{}),
		open:       map[uint64]*followedChat{},
		shownSeqs:  map[uint64]uint64{},
		readSeqs:   map[uint64]uint64{},
		askedAbout: map[uint64]bool{},
		ringing:    map[uint64]bool{},

		failedTransfers: map[uint64]bool{},
		heldStale:       true,
	}
}

// HandleEvents implements dispatch.Subscriber by queueing the events for run.
func (feed *eventFeed) HandleEvents(events []desk.Event) {
	feed.mu.Lock()
	if len(feed.events)+len(events) > maxEvents {
		feed.lostEvents = true
		feed.events = nil
	} else {
		feed.events = append(feed.events, events...)
	}
	feed.mu.Unlock()
	feed.wake.Set()
}

// HandleGap closes the socket: its page reconnects and learns whether it can resume from its cursor.
func (feed *eventFeed) HandleGap(desk.Cursor) {
	feed.mu.Lock()
	feed.lostEvents = true
	feed.mu.Unlock()
	feed.wake.Set()
}

func (feed *eventFeed) takeEvents() (events []desk.Event, lostEvents bool) {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	events = feed.events
	feed.events = nil
	return events, feed.lostEvents
}

// view reads the store with the user's permissions.
func (feed *eventFeed) view(ctx context.Context, read func(desk.Reader) error) error {
	return feed.client.board.View(ctx, feed.client.actor(), read)
}

// get reads one value with the permissions of the feed's user.
func get[T any](ctx context.Context, feed *eventFeed, f func(desk.Reader) T) (T, error) {
	return desk.Get(ctx, feed.client.board.Store, feed.client.actor(), f)
}

// read is like get, for a function that can fail.
func read[T any](ctx context.Context, feed *eventFeed, f func(desk.Reader) (T, error)) (T, error) {
	return desk.Read(ctx, feed.client.board.Store, feed.client.actor(), f)
}

// publicName reads the name of a colleague.
func (feed *eventFeed) publicName(ctx context.Context, account string) (string, error) {
	return get(ctx, feed, func(r desk.Reader) string { return stafftext.PublicNames(r)(account) })
}

// run sends the desk's cursor, the board, the events that the page missed, the bell, and then new
// events as they happen.
func (feed *eventFeed) run(ctx context.Context, after desk.Cursor, recall []uint64) {
	at, unsubscribe, err := feed.client.board.deps.Events.Subscribe(ctx, feed.client.who.Account, feed)
	if err != nil {
		if ctx.Err() == nil {
			_ = feed.client.sendError(ctx, "", err)
			feed.client.conn.Close(websocket.StatusTryAgainLater, "")
		}
		return
	}
	defer unsubscribe()

	close(feed.subscribed)
	if _, err := feed.updateOnline(ctx); err != nil {
		return
	}

	missed, ok := feed.missedEvents(ctx, after, at)
	show := feed.client.session.currentShow()
	feed.swapShow(show)
	ready := serverFrame{Type: "ready", Epoch: at.Epoch, Seq: at.Seq, Reset: !ok, Show: showName(show)}
	if feed.client.conn.Write(ctx, ready) != nil {
		return
	}
	if feed.sendBoard(ctx) != nil || feed.sendOpenHelpCalls(ctx, at.Seq) != nil {
		return
	}

	for _, e := range missed {
		if feed.handle(ctx, e, true) != nil {
			return
		}
	}
	if feed.sendBell(ctx, recall) != nil {
		return
	}

	if seen := feed.client.ticketsSeen; seen != 0 {
		unwatch := feed.client.board.overview.tracker.tickets.watch(feed, seen)
		defer unwatch()
	}

	stop := feed.client.session.addFeed(feed)
	defer stop()
	feed.stream(ctx)
}

// showName returns the wire name of an availability. See parseShow.
func showName(s desk.PresenceShow) string {
	switch s {
	case desk.ShowNone:
		return "off"
	case desk.ShowAway, desk.ShowXA, desk.ShowDND:
		return "away"
	}
	return "online"
}

// missedEvents returns the user's events in the range (after, at]. ok is false if they cannot be
// replayed because the epoch changed or they are too old or too many. The page must then reset.
func (feed *eventFeed) missedEvents(ctx context.Context, after, at desk.Cursor) (out []desk.Event, ok bool) {
	if after.Epoch != at.Epoch || after.Seq > at.Seq || after.Seq == 0 {
		return nil, false
	}

	topic := desk.TopicAccount(feed.client.who.Account)
	for b, err := range feed.client.board.Store.Subscribe(ctx, feed.client.actor(), topic, after) {
		if err != nil {
			return nil, false
		}

		for _, e := range b.Events {
			if e.Seq <= at.Seq {
				out = append(out, e)
			}
		}

		if len(out) > maxReplayedEvents {
			return nil, false
		}
		if b.Cursor.Seq >= at.Seq {
			break
		}
	}

	return out, true
}

// stream sends events as they arrive, and board updates at most once per RefreshEvery.
func (feed *eventFeed) stream(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()

	poll := nextPoll(feed.board.Total.Others)
	for {
		events, lostEvents := feed.takeEvents()
		if lostEvents {
			feed.client.conn.Close(websocket.StatusTryAgainLater, "behind")
			return
		}

		for _, e := range events {
			if feed.handle(ctx, e, false) != nil {
				return
			}
		}

		bellDue := feed.bellWanted.Swap(false) || feed.bellStale
		if bellDue && feed.sendBell(ctx, nil) != nil {
			return
		}
		if feed.sendHeld(ctx) != nil || feed.sendReadMarkers(ctx) != nil || feed.sendTicketChanges(ctx) != nil {
			return
		}
		if feed.selfStale.Swap(false) {
			feed.dirty = true
			feed.meExpires = 0
		}

		if feed.dirty || len(feed.staleChats()) > 0 {
			wait := time.Until(feed.sentAt.Add(feed.client.board.deps.RefreshEvery))
			if wait <= 0 {
				if feed.refresh(ctx) != nil {
					return
				}
				continue
			}
			timer.Reset(wait)
		}

		select {
		case <-feed.wake:
		case <-timer.C:
		case <-poll:
			poll = nextPoll(feed.board.Total.Others)
			hoursChanged := feed.me.hoursChange != 0 && feed.client.board.Now() >= feed.me.hoursChange
			if hoursChanged || feed.client.board.overview.tracker.seq() > feed.boardSeq {
				feed.dirty = true
			}
		case <-ctx.Done():
			feed.client.conn.Close(websocket.StatusGoingAway, "")
			return
		}
	}
}

// closeOnReadError closes the socket and returns err. The close code makes the page reconnect or,
// after a permission error, sign in again.
func (feed *eventFeed) closeOnReadError(ctx context.Context, err error) error {
	switch {
	case errors.Is(err, &desk.Error{Code: desk.NotAllowed}):
		feed.client.conn.Close(statusSignInAgain, "sign in")
	case ctx.Err() == nil:
		feed.client.board.Log.WarnContext(ctx, "failed to read chat list", "staff", feed.client.who.Account, "err", err)
		feed.client.conn.Close(websocket.StatusTryAgainLater, "")
	}
	return err
}

// errSignIn stops a feed whose user must authenticate again.
var errSignIn = errors.New("staff: sign in again")
