// SPDX-License-Identifier: Apache-2.0

// Package dispatch delivers committed events to the connections on this node.
//
// Each node has one Dispatcher, which subscribes to the desk's event stream and fans events out to the
// locally connected accounts in their audience. Events carry no text. A subscriber reads what it needs
// from the store as its own account, so permissions are checked on every read.
package dispatch

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Subscriber receives events from a Dispatcher, either for one account or for the whole desk.
type Subscriber interface {
	// HandleEvents receives events in sequence order. It must not block or retain the slice.
	HandleEvents(events []desk.Event)
	// HandleGap reports that events were missed, because the desk was restored or this node fell
	// too far behind. The subscriber must reload its state. It must not block.
	HandleGap(at desk.Cursor)
}

// Dispatcher fans out a desk's events to subscribers. It is safe for concurrent use.
type Dispatcher struct {
	store desk.Store
	node  desk.Actor
	log   *slog.Logger

	started chan struct{} // closed once Run has set the initial cursor

	mu            sync.Mutex
	cursor        desk.Cursor
	subscriptions map[Subscriber]*subscription
	unfiltered    map[Subscriber]bool // subscribers to all events
}

type subscription struct {
	account     string
	loaded      bool // departments is set; until then every event matches
	departments []string
}

// New returns a Dispatcher for a node. The caller must call Run. A nil log disables logging.
func New(node string, store desk.Store, log *slog.Logger) *Dispatcher {
	return &Dispatcher{
		store:         store,
		node:          desk.NodeActor(node),
		log:           cmp.Or(log, slog.New(slog.DiscardHandler)),
		started:       make(chan struct{}),
		subscriptions: make(map[Subscriber]*subscription),
		unfiltered:    make(map[Subscriber]bool),
	}
}

// SubscribeAll delivers every event after the returned cursor to s, for the lifetime of the
// Dispatcher. s receives each event before per-account subscribers do. SubscribeAll blocks until
// Run has started.
func (d *Dispatcher) SubscribeAll(ctx context.Context, s Subscriber) (at desk.Cursor, err error) {
	if !lifetime.Wait(ctx, d.started) {
		return desk.Cursor{}, ctx.Err()
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	d.unfiltered[s] = true
	return d.cursor, nil
}

// Subscribe delivers the account's events after the returned cursor to s, until unsubscribe is
// called. It blocks until Run has started, and fails if the account can't be read.
func (d *Dispatcher) Subscribe(
	ctx context.Context, account string, s Subscriber,
) (at desk.Cursor, unsubscribe func(), err error) {
	if !lifetime.Wait(ctx, d.started) {
		return desk.Cursor{}, nil, ctx.Err()
	}

	sub := &subscription{account: account}
	d.mu.Lock()
	d.subscriptions[s] = sub
	at = d.cursor
	d.mu.Unlock()

	unsubscribe = func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		delete(d.subscriptions, s)
	}

	departments, err := d.departments(ctx, account)
	if err != nil {
		unsubscribe()
		return desk.Cursor{}, nil, err
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	if !sub.loaded { // otherwise Run has refreshed them meanwhile, and our read may be stale
		sub.departments = departments
		sub.loaded = true
	}
	return at, unsubscribe, nil
}

func (d *Dispatcher) departments(ctx context.Context, account string) ([]string, error) {
	p, err := desk.Read(ctx, d.store, d.node, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(account) })
	if err != nil {
		return nil, err
	}
	return p.Departments, nil
}

// Run dispatches events until ctx is cancelled. Events committed before it starts are skipped.
func (d *Dispatcher) Run(ctx context.Context) error {
	begin := func(at desk.Cursor, missed bool) {
		if missed { // the missed events may include changes of departments
			for account := range d.subscribedAccounts() {
				d.refreshDepartments(ctx, account)
			}
		}
		d.setCursor(at, missed)
	}
	return desk.Watch(ctx, d.store, d.node, nil, begin, func(b desk.Batch) { d.dispatch(ctx, b) })
}

// setCursor moves to a new starting cursor, and notifies subscribers if that skips events.
func (d *Dispatcher) setCursor(at desk.Cursor, missed bool) {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.cursor = at
	if !missed { // initial call
		close(d.started)
		return
	}

	d.log.Warn("events were missed; resynchronising connections")
	for s := range d.unfiltered {
		s.HandleGap(at)
	}

	for s := range d.subscriptions {
		s.HandleGap(at)
	}
}

// dispatch delivers to each subscriber its matching events from b.
func (d *Dispatcher) dispatch(ctx context.Context, b desk.Batch) {
	d.updateDepartments(ctx, b.Events)
	d.mu.Lock()
	defer d.mu.Unlock()

	d.cursor = b.Cursor
	if len(b.Events) > 0 {
		for s := range d.unfiltered {
			s.HandleEvents(b.Events)
		}
	}

	var matching []desk.Event // buffer reused across subscribers
	for s, sub := range d.subscriptions {
		matching = matching[:0]
		for i := range b.Events {
			if sub.matches(&b.Events[i]) {
				matching = append(matching, b.Events[i])
			}
		}

		if len(matching) > 0 {
			s.HandleEvents(matching)
		}
	}
}

// updateDepartments refreshes the cached departments of each account with a StaffChanged event.
func (d *Dispatcher) updateDepartments(ctx context.Context, events []desk.Event) {
	for _, e := range events {
		if e.Kind == desk.StaffChanged {
			d.refreshDepartments(ctx, e.Staff)
		}
	}
}

// refreshDepartments rereads an account's departments for all of its subscriptions.
func (d *Dispatcher) refreshDepartments(ctx context.Context, account string) {
	departments, err := d.departments(ctx, account)
	if err != nil {
		return // disabled or deleted; other events close its sessions
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	for _, sub := range d.subscriptions {
		if sub.account == account {
			sub.departments = departments
			sub.loaded = true
		}
	}
}

func (d *Dispatcher) subscribedAccounts() map[string]bool {
	d.mu.Lock()
	defer d.mu.Unlock()

	accounts := make(map[string]bool)
	for _, sub := range d.subscriptions {
		accounts[sub.account] = true
	}
	return accounts
}

// matches reports whether e is addressed to the account, to one of its departments, or to all
// staff.
func (s *subscription) matches(e *desk.Event) bool {
	switch e.Kind {
	case desk.SessionOpened, desk.SessionClosed, desk.ShowChanged,
		desk.StaffChanged, desk.StaffDisabled, desk.DepartmentChanged:
		return true // presence and roster changes go to all staff
	case desk.RoomMessagePosted:
		return true // it has no audience; subscribers check who may use the room
	}
	return !s.loaded || slices.Contains(e.Audience.Staff, s.account) ||
		slices.ContainsFunc(e.Audience.Departments, func(id string) bool { return slices.Contains(s.departments, id) })
}
