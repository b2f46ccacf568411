// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"sync"

	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/notify/dispatch"
)

// maxJobs limits a member's job queue. On overflow its sessions are closed, and the clients catch
// up when they reconnect.
const maxJobs = 4096

// member is an account that has sessions on this node. Its jobs run one after another, in order.
type member struct {
	r       *Router
	account string
	actor   desk.Actor
	ids     *xmpp.ArchiveIDs
	worker  *lifetime.Worker // runs the jobs

	startMu     sync.Mutex // held while the member subscribes to its events
	unsubscribe func()     // nil until subscribed
	cancel      context.CancelFunc

	mu      sync.Mutex
	ctx     context.Context // passed to jobs; nil until subscribed, and no job runs before that
	jobs    []func(context.Context)
	clients []*client // copy-on-write
	refs    int       // guarded by Router.mu

	// Only jobs use the following fields.
	seq             uint64               // of the last event handled
	roster          pushedRoster         // the roster as last pushed to the clients
	chats           map[uint64]bool      // chats that the account participates in
	closed          map[uint64]desk.Time // closed chats still in the roster, and since when
	tickets         map[uint64]bool      // tickets that the account has opened but that aren't assigned to it
	slots           *desk.ChatSlots      // cached; nil if the account never used slots
	slotsLoaded     bool                 // the slots cache is valid
	offers          map[uint64]bool      // chats that colleagues have offered to the account
	busySlots       map[uint64]bool      // slots that hold an open chat
	recentRings     []desk.Time          // times of the rings within ringWindow
	lastRingSummary desk.Time            // when the last ring summary was sent

	lost map[uint64]desk.Event // by chat, see noteLost
}

var _ dispatch.Subscriber = (*member)(nil)

// acquireMember returns the account's member, creating it if necessary. The caller must call
// releaseMember.
func (r *Router) acquireMember(ctx context.Context, account string) (*member, error) {
	r.mu.Lock()
	m := r.members[account]
	if m == nil {
		m = &member{
			r:         r,
			account:   account,
			actor:     desk.StaffActor(account, ""),
			ids:       xmpp.NewArchiveIDs(r.cfg.IDs, r.domains.Account(account)),
			chats:     map[uint64]bool{},
			closed:    map[uint64]desk.Time{},
			tickets:   map[uint64]bool{},
			offers:    map[uint64]bool{},
			busySlots: map[uint64]bool{},
			lost:      map[uint64]desk.Event{},
		}

		m.worker = lifetime.NewWorker(m.work)
		r.members[account] = m
	}

	m.refs++
	r.mu.Unlock()

	if err := m.start(ctx); err != nil {
		r.releaseMember(m)
		return nil, err
	}
	return m, nil
}

// start subscribes to the account's events, once, and starts the jobs.
func (m *member) start(ctx context.Context) error {
	m.startMu.Lock()
	defer m.startMu.Unlock()

	if m.unsubscribe != nil {
		return nil
	}

	at, unsubscribe, err := m.r.events.Subscribe(ctx, m.account, m)
	if err != nil {
		return err
	}

	m.unsubscribe = unsubscribe
	m.seq = at.Seq

	m.mu.Lock()
	m.ctx, m.cancel = context.WithCancel(m.r.ctx)
	m.mu.Unlock()
	m.worker.Wake()
	return nil
}

// releaseMember drops a reference to m, and stops m if it was the last.
func (r *Router) releaseMember(m *member) {
	r.mu.Lock()
	m.refs--
	last := m.refs == 0
	if last {
		delete(r.members, m.account)
	}
	if len(r.members) == 0 {
		r.presence.reset()
	}
	r.mu.Unlock()
	if !last {
		return
	}

	m.startMu.Lock()
	defer m.startMu.Unlock()

	if m.unsubscribe != nil {
		m.unsubscribe()
		m.cancel()
		m.worker.Close()
	}
}

// work runs the jobs that are queued.
func (m *member) work() {
	m.mu.Lock()
	ctx := m.ctx
	jobs := m.jobs
	if ctx != nil {
		m.jobs = nil
	}
	m.mu.Unlock()

	for _, job := range jobs {
		if ctx == nil || ctx.Err() != nil {
			return
		}
		job(ctx)
	}
}

// post queues a job.
func (m *member) post(job func(context.Context)) {
	m.mu.Lock()
	m.jobs = append(m.jobs, job)
	overflow := len(m.jobs) > maxJobs
	if overflow {
		m.jobs = nil
	}

	clients := m.clients
	m.mu.Unlock()

	m.worker.Wake()
	if overflow {
		for _, c := range clients {
			c.s.Close(stream.ResourceConstraint)
		}
	}
}

// await queues a job and waits until it has run.
func (m *member) await(ctx context.Context, job func(context.Context)) {
	done := make(chan struct{})
	m.post(func(work context.Context) {
		defer close(done)
		job(work)
	})
	lifetime.Wait(ctx, done)
}

func (m *member) add(c *client) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.clients = append(slices.Clone(m.clients), c)
}

func (m *member) remove(c *client) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.clients = slices.DeleteFunc(slices.Clone(m.clients), func(o *client) bool { return o == c })
}

// allClients returns the clients. The slice is never changed.
func (m *member) allClients() []*client {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.clients
}

// filterClients returns the clients whose state satisfies match.
func (m *member) filterClients(match func(clientState) bool) (out []*client) {
	for _, c := range m.allClients() {
		if match(c.snapshot()) {
			out = append(out, c)
		}
	}
	return out
}

// reachable returns the clients that accept messages.
func (m *member) reachable() []*client { return m.filterClients(clientState.acceptsMessages) }

// read runs get with the account's permissions. It logs any error and reports success.
func read[T any](ctx context.Context, m *member, get func(desk.Reader) (T, error)) (v T, ok bool) {
	v, err := desk.Read(ctx, m.r.store, m.actor, get)
	if err != nil && ctx.Err() == nil {
		m.r.log.Debug("read staff member state", "staff", m.account, "err", err)
	}
	return v, err == nil
}

// view is like read, for a function that only returns an error.
func (m *member) view(ctx context.Context, f func(desk.Reader) error) bool {
	_, ok := read(ctx, m, func(r desk.Reader) (struct{}, error) { return struct{}{}, f(r) })
	return ok
}

// get is like read, for a function that cannot fail.
func get[T any](ctx context.Context, m *member, f func(desk.Reader) T) (v T, ok bool) {
	return read(ctx, m, func(r desk.Reader) (T, error) { return f(r), nil })
}
