// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"sync"

	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway"
	"refdesk/gateway/xmpp"
)

// maxJobs limits the waiting jobs of a member. Beyond it the member's sessions end: their clients sign in again and get what
// they have missed.
const maxJobs = 4096

// member is an account that has sessions on this node. Its jobs run one after another, in order.
type member struct {
	r       *Router
	account string
	actor   desk.Actor
	ids     *xmpp.ArchiveIDs
	worker  *gateway.Worker // runs the jobs

	starting    sync.Mutex // held while the member subscribes to its events
	unsubscribe func()     // nil until then
	cancel      context.CancelFunc

	mu      sync.Mutex
	ctx     context.Context // of the jobs, which wait until the member has subscribed; nil until then
	jobs    []func(context.Context)
	clients []*client // replaced, never changed
	refs    int       // guarded by Router.mu

	// Only jobs use the following fields.
	seq         uint64               // of the last event handled
	roster      pushedRoster         // the contact list that the clients have
	chats       map[uint64]bool      // chats that the account has a part in
	closed      map[uint64]desk.Time // closed chats on the list, with the time when that was noticed
	tickets     map[uint64]bool      // tickets that the account has opened but that aren't assigned to it
	lines       *desk.FixedLines     // as of linesRead; nil: the account has never had any
	linesRead   bool                 // lines is current
	busy        map[uint64]bool      // lines on the list with a chat
	recentRings []desk.Time          // of the last minute
	bundledAt   desk.Time            // when rings were last combined

	lost map[uint64]desk.Event // by chat, see noteLost
}

var _ gateway.Subscriber = (*member)(nil)

// join returns the account's member. The caller must call leave.
func (r *Router) join(ctx context.Context, account string) (*member, error) {
	r.mu.Lock()
	m := r.members[account]
	if m == nil {
		m = &member{
			r: r, account: account, actor: desk.StaffActor(account, ""), ids: xmpp.NewArchiveIDs(r.cfg.IDs, r.domains.Account(account)),
			chats: map[uint64]bool{}, closed: map[uint64]desk.Time{}, tickets: map[uint64]bool{}, busy: map[uint64]bool{},
			lost: map[uint64]desk.Event{},
		}
		m.worker = gateway.NewWorker(m.work)
		r.members[account] = m
	}
	m.refs++
	r.mu.Unlock()
	if err := m.start(ctx); err != nil {
		r.leave(m)
		return nil, err
	}
	return m, nil
}

// start subscribes to the account's events, once, and starts the jobs.
func (m *member) start(ctx context.Context) error {
	m.starting.Lock()
	defer m.starting.Unlock()
	if m.unsubscribe != nil {
		return nil
	}
	at, unsubscribe, err := m.r.events.Subscribe(ctx, m.account, m)
	if err != nil {
		return err
	}
	m.unsubscribe, m.seq = unsubscribe, at.Seq
	m.mu.Lock()
	m.ctx, m.cancel = context.WithCancel(m.r.ctx)
	m.mu.Unlock()
	m.worker.Wake()
	return nil
}

// leave undoes join. The last one to leave ends the member.
func (r *Router) leave(m *member) {
	r.mu.Lock()
	m.refs--
	last := m.refs == 0
	if last {
		delete(r.members, m.account)
	}
	if len(r.members) == 0 {
		r.presence.forget()
	}
	r.mu.Unlock()
	if !last {
		return
	}
	m.starting.Lock()
	defer m.starting.Unlock()
	if m.unsubscribe != nil {
		m.unsubscribe()
		m.cancel()
		m.worker.Close()
	}
}

// work runs the jobs that are queued.
func (m *member) work() {
	m.mu.Lock()
	ctx, jobs := m.ctx, m.jobs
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
	over := len(m.jobs) > maxJobs
	if over {
		m.jobs = nil
	}
	clients := m.clients
	m.mu.Unlock()
	m.worker.Wake()
	if over {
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

// clientsThat returns the clients for whose state fits is true.
func (m *member) clientsThat(fits func(clientState) bool) (out []*client) {
	for _, c := range m.allClients() {
		if fits(c.snapshot()) {
			out = append(out, c)
		}
	}
	return out
}

// reachable returns the clients that accept messages.
func (m *member) reachable() []*client { return m.clientsThat(clientState.takesMessages) }

// read returns the result of get with the account's rights, and whether it succeeded.
func read[T any](ctx context.Context, m *member, get func(desk.Reader) (T, error)) (v T, ok bool) {
	v, err := desk.Read(ctx, m.r.store, m.actor, get)
	if err != nil && ctx.Err() == nil {
		m.r.log.Debug("read for a member of staff", "staff", m.account, "err", err)
	}
	return v, err == nil
}

// view is read for what has no result.
func (m *member) view(ctx context.Context, f func(desk.Reader) error) bool {
	_, ok := read(ctx, m, func(r desk.Reader) (struct{}, error) { return struct{}{}, f(r) })
	return ok
}

// get is read for what has no error of its own.
func get[T any](ctx context.Context, m *member, f func(desk.Reader) T) (v T, ok bool) {
	return read(ctx, m, func(r desk.Reader) (T, error) { return f(r), nil })
}
