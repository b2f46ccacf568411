// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/notify/dispatch"
)

// maxChanged is the number of stale chats above which the whole overview is reloaded.
const maxChanged = 2000

// staleSet identifies the parts of the overview that must be reloaded.
type staleSet struct {
	all     bool
	allDuty bool // all duty states
	chats   map[uint64]bool
	tickets map[uint64]bool
	staff   map[string]bool // accounts whose duty state is stale
}

// changeTracker accumulates a staleSet from events until the overview is next refreshed.
type changeTracker struct {
	mu         sync.Mutex
	subscribed bool
	lastSeq    uint64
	advanced   chan struct{} // closed at the next event; nil if there are no waiters
	stale      staleSet

	chats   chatChanges
	tickets ticketChanges
}

var _ dispatch.Subscriber = (*changeTracker)(nil)

func newChangeTracker() *changeTracker { return &changeTracker{stale: staleSet{all: true}} }

// HandleEvents implements dispatch.Subscriber by marking the affected records as stale.
func (t *changeTracker) HandleEvents(events []desk.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range events {
		t.markStale(&events[i])
		t.chats.add(&events[i])
		t.tickets.add(&events[i])
	}
	t.advance(events[len(events)-1].Seq)
}

// HandleGap implements dispatch.Subscriber by marking everything as stale.
func (t *changeTracker) HandleGap(at desk.Cursor) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stale = staleSet{all: true}
	t.tickets.skipTo(at.Seq)
	t.advance(at.Seq)
}

func (t *changeTracker) advance(seq uint64) {
	t.lastSeq = seq
	if t.advanced != nil {
		close(t.advanced)
		t.advanced = nil
	}
}

func (t *changeTracker) markStale(e *desk.Event) {
	c := &t.stale
	switch e.Kind {
	case desk.ChatMessageSeen, desk.DraftChanged, desk.TicketTypingChanged:
		return
	case desk.StaffChanged, desk.StaffDisabled, desk.DepartmentChanged, desk.LibraryChanged, desk.SettingChanged:
		*c = staleSet{all: true}
	case desk.UrgencyChanged:
		if e.Value == desk.ValueMarked || e.Value == desk.ValueSettled {
			*c = staleSet{all: true}
		}
	case desk.CalendarSet:
		c.allDuty = true
	}

	if c.all {
		return
	}

	switch e.Kind {
	case desk.SessionOpened, desk.SessionClosed, desk.ShowChanged, desk.DutyChanged:
		addToSet(&c.staff, e.Staff)
	}

	if e.Ticket != 0 {
		addToSet(&c.tickets, e.Ticket)
	}
	if e.Chat != 0 {
		addToSet(&c.chats, e.Chat)
	}
	if len(c.chats) > maxChanged {
		*c = staleSet{all: true}
	}
}

func addToSet[K comparable](set *map[K]bool, key K) {
	if *set == nil {
		*set = map[K]bool{}
	}
	(*set)[key] = true
}

// take returns the changes since the last call.
func (t *changeTracker) take() staleSet {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.stale
	t.stale = staleSet{}
	if !t.subscribed {
		t.stale.all = true
	}
	return c
}

// seq returns the sequence number of the last event received.
func (t *changeTracker) seq() uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.lastSeq
}

// invalidateAll forces a full reload at the next refresh.
func (t *changeTracker) invalidateAll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stale = staleSet{all: true}
}

// subscribe subscribes the tracker to all events. It does nothing if already subscribed.
func (t *changeTracker) subscribe(ctx context.Context, events Events) error {
	t.mu.Lock()
	begun := t.subscribed
	t.mu.Unlock()
	if begun || events == nil {
		return nil
	}

	at, err := events.SubscribeAll(ctx, t)
	if err != nil {
		return err
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	t.subscribed = true
	t.tickets.skipTo(at.Seq)
	t.lastSeq = max(t.lastSeq, at.Seq)
	return nil
}

// wait blocks until the tracker has received event seq. It returns at once if not subscribed.
func (t *changeTracker) wait(ctx context.Context, seq uint64) error {
	for {
		t.mu.Lock()
		if t.lastSeq >= seq || !t.subscribed {
			t.mu.Unlock()
			return nil
		}
		if t.advanced == nil {
			t.advanced = make(chan struct{})
		}

		advanced := t.advanced
		t.mu.Unlock()
		if !lifetime.Wait(ctx, advanced) {
			return ctx.Err()
		}
	}
}
