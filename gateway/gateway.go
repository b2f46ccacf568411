// SPDX-License-Identifier: Apache-2.0

// Package gateway carries committed events to the connections on this node.
//
// A Dispatcher follows all events of the desk once a node, and hands each one to the accounts that it concerns and that are
// connected here. Events carry no text: a subscriber reads what it needs from the desk as its account, so that rights are
// checked at every read.
package gateway

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// Subscriber is a connection on this node: that of one account, or one that gets all events.
type Subscriber interface {
	// HandleEvents takes events in the order of their seq. It must not block and not keep the slice.
	HandleEvents(events []desk.Event)
	// HandleGap reports that events were missed, because the desk was restored or this node was away for too long. What the
	// account shows must be read again. It must not block.
	HandleGap(at desk.Cursor)
}

// Dispatcher hands out the events of a desk. Its methods may be called concurrently.
type Dispatcher struct {
	store desk.Store
	node  desk.Actor
	log   *slog.Logger

	started chan struct{} // closed when Run knows the cursor that it starts from

	mu            sync.Mutex
	at            desk.Cursor
	subscriptions map[Subscriber]*subscription
	overseers     map[Subscriber]bool // these get all events
}

type subscription struct {
	account     string
	known       bool // the departments were read; until then every event concerns the account
	departments []string
}

// New returns a dispatcher for a node. The caller must call Run. A nil log discards.
func New(node string, store desk.Store, log *slog.Logger) *Dispatcher {
	return &Dispatcher{
		store: store, node: desk.NodeActor(node), log: cmp.Or(log, slog.New(slog.DiscardHandler)), started: make(chan struct{}),
		subscriptions: make(map[Subscriber]*subscription), overseers: make(map[Subscriber]bool),
	}
}

// SubscribeAll hands s all events of the desk that follow the returned cursor, for as long as the dispatcher runs. It gets an
// event before the accounts that the event concerns. It waits until Run has started.
func (d *Dispatcher) SubscribeAll(ctx context.Context, s Subscriber) (at desk.Cursor, err error) {
	if !lifetime.Wait(ctx, d.started) {
		return desk.Cursor{}, ctx.Err()
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.overseers[s] = true
	return d.at, nil
}

// Subscribe hands s the account's events that follow the returned cursor, until unsubscribe is called. It waits until Run has
// started; its error is the desk's.
func (d *Dispatcher) Subscribe(ctx context.Context, account string, s Subscriber) (at desk.Cursor, unsubscribe func(), err error) {
	if !lifetime.Wait(ctx, d.started) {
		return desk.Cursor{}, nil, ctx.Err()
	}
	sub := &subscription{account: account}
	d.mu.Lock()
	d.subscriptions[s] = sub
	at = d.at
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
	if !sub.known { // otherwise Run has refreshed them meanwhile, and our read may be stale
		sub.departments = departments
		sub.known = true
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

// Run follows the desk until ctx ends. Events from before it started are not dispatched.
func (d *Dispatcher) Run(ctx context.Context) error {
	begin := func(at desk.Cursor, missed bool) {
		if missed { // the missed events may include changes of departments
			for account := range d.subscribedAccounts() {
				d.refreshDepartments(ctx, account)
			}
		}
		d.begin(at, missed)
	}
	return desk.Watch(ctx, d.store, d.node, nil, begin, func(b desk.Batch) { d.dispatch(ctx, b) })
}

// begin sets the cursor from which events follow, and tells the subscribers if some before it were missed.
func (d *Dispatcher) begin(at desk.Cursor, missed bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.at = at
	if !missed { // the first time
		close(d.started)
		return
	}
	d.log.Warn("events were missed; connections read anew")
	for s := range d.overseers {
		s.HandleGap(at)
	}
	for s := range d.subscriptions {
		s.HandleGap(at)
	}
}

// dispatch hands each subscriber the events of a batch that concern it.
func (d *Dispatcher) dispatch(ctx context.Context, b desk.Batch) {
	d.updateDepartments(ctx, b.Events)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.at = b.Cursor
	if len(b.Events) > 0 {
		for s := range d.overseers {
			s.HandleEvents(b.Events)
		}
	}
	var matching []desk.Event // reused: those that concern one subscriber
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

// updateDepartments reads the departments of members of staff whose record has changed.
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
		return // disabled or gone: its sessions end by their own events
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	for _, sub := range d.subscriptions {
		if sub.account == account {
			sub.departments = departments
			sub.known = true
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

// matches reports whether an event is for the account: by name, for one of its departments, or for all staff.
func (s *subscription) matches(e *desk.Event) bool {
	switch e.Kind {
	case desk.SessionOpened, desk.SessionClosed, desk.ShowChanged, desk.StaffChanged, desk.StaffDisabled, desk.DepartmentChanged:
		return true // colleagues see one another
	}
	return !s.known || slices.Contains(e.Audience.Staff, s.account) ||
		slices.ContainsFunc(e.Audience.Departments, func(id string) bool { return slices.Contains(s.departments, id) })
}
