// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway"
)

// maxChanged limits how many changed chats are remembered. Beyond it everything is read again.
const maxChanged = 2000

// changes says what has to be read again.
type changes struct {
	all      bool
	standing bool // all duty states
	chats    map[uint64]bool
	tickets  map[uint64]bool
	staff    map[string]bool // the duty states of these people
}

// changeTracker collects the changes that events report, until they are read.
type changeTracker struct {
	mu      sync.Mutex
	begun   bool // it is subscribed
	at      uint64
	waits   chan struct{} // closed at the next event; nil: nobody is waiting
	waiting changes
}

var _ gateway.Subscriber = (*changeTracker)(nil)

func newChangeTracker() *changeTracker { return &changeTracker{waiting: changes{all: true}} }

// HandleEvents takes all events of the desk from the dispatcher.
func (n *changeTracker) HandleEvents(events []desk.Event) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for i := range events {
		n.note(&events[i])
	}
	n.reach(events[len(events)-1].Seq)
}

// HandleGap has everything read again.
func (n *changeTracker) HandleGap(at desk.Cursor) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.waiting = changes{all: true}
	n.reach(at.Seq)
}

func (n *changeTracker) reach(seq uint64) {
	n.at = seq
	if n.waits != nil {
		close(n.waits)
		n.waits = nil
	}
}

func (n *changeTracker) note(e *desk.Event) {
	c := &n.waiting
	switch e.Kind {
	case desk.LineSeen, desk.DraftChanged, desk.WritingChanged:
		return
	case desk.StaffChanged, desk.StaffDisabled, desk.DepartmentChanged, desk.LibraryChanged, desk.SettingChanged:
		*c = changes{all: true}
	case desk.UrgencyChanged:
		if e.Value == "marked" || e.Value == "settled" {
			*c = changes{all: true}
		}
	case desk.CalendarSet:
		c.standing = true
	}
	if c.all {
		return
	}
	switch e.Kind {
	case desk.SessionOpened, desk.SessionClosed, desk.ShowChanged, desk.DutyChanged:
		mark(&c.staff, e.Staff)
	}
	if e.Ticket != 0 {
		mark(&c.tickets, e.Ticket)
	}
	if e.Chat != 0 {
		mark(&c.chats, e.Chat)
	}
	if len(c.chats) > maxChanged {
		*c = changes{all: true}
	}
}

func mark[K comparable](set *map[K]bool, key K) {
	if *set == nil {
		*set = map[K]bool{}
	}
	(*set)[key] = true
}

// take returns the changes since the last call.
func (n *changeTracker) take() changes {
	n.mu.Lock()
	defer n.mu.Unlock()
	c := n.waiting
	if n.waiting = (changes{}); !n.begun {
		n.waiting.all = true
	}
	return c
}

// seq returns that of the last event.
func (n *changeTracker) seq() uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.at
}

// readAll has everything read again.
func (n *changeTracker) readAll() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.waiting = changes{all: true}
}

// follow subscribes to the desk's events, unless it has already.
func (n *changeTracker) follow(ctx context.Context, events Events) error {
	n.mu.Lock()
	begun := n.begun
	n.mu.Unlock()
	if begun || events == nil {
		return nil
	}
	at, err := events.SubscribeAll(ctx, n)
	if err != nil {
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.begun, n.at = true, max(n.at, at.Seq)
	return nil
}

// wait waits until the event with a seq has arrived.
func (n *changeTracker) wait(ctx context.Context, seq uint64) error {
	for {
		n.mu.Lock()
		if n.at >= seq || !n.begun {
			n.mu.Unlock()
			return nil
		}
		if n.waits == nil {
			n.waits = make(chan struct{})
		}
		moved := n.waits
		n.mu.Unlock()
		if !lifetime.Wait(ctx, moved) {
			return ctx.Err()
		}
	}
}
