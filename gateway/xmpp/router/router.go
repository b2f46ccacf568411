// SPDX-License-Identifier: Apache-2.0

// Package router handles the stanzas of the staff's XMPP clients: it implements the desk bot, a contact for each chat,
// colleagues, the contact list, and the small services of a server. It also turns the desk's events into stanzas.
//
// A member is an account that has sessions on this node, and a client is one of these sessions. What a client sends is
// processed in the goroutine of its stream: text and commands go to the console, which turns them into desk commands. What
// clients receive, including the sender's other clients, comes from the events of these commands, which each member processes
// one after another.
package router

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/room"
)

// Router implements c2s.Handler.
type Router struct {
	cfg      Config
	domains  xmpp.Domains
	store    desk.Store
	node     desk.Actor // reads and writes as this node
	log      *slog.Logger
	events   Events
	console  *console.Console
	onTyping StaffTyping

	ctx     context.Context // ends with Run
	stop    context.CancelFunc
	work    sync.WaitGroup
	closing chan struct{} // a semaphore for closing sessions on the desk

	positions *batch[string, uint64]      // by account: what its clients have received, for the desk
	receipts  *batch[ringReceipt, string] // of rings, with a session that has received each, for the desk
	entities  entities
	typing    *typing
	presence  *presenceCache
	pending   pendingIQs
	linesTold *progress[deviceLine] // the newest chat on a line that each device has been told about
	roster    commonRoster
	rooms     *room.Service

	departmentsStale lifetime.Flag
	whole            atomic.Bool // the desk stores complete stanzas

	mu          sync.Mutex
	departments map[string]department // by id; replaced, never changed
	members     map[string]*member
	clients     map[string]*client // by session
	opening     map[string]bool    // sessions whose OpenSession is in progress
}

var _ c2s.Handler = (*Router)(nil)

// New returns a router. The caller must call Run.
func New(cfg Config, store desk.Store, events Events, onTyping StaffTyping) (*Router, error) {
	domains, err := xmpp.NewDomains(cfg.Domain)
	if err != nil {
		return nil, err
	}
	domains.Chat = cmp.Or(cfg.Chat, domains.Chat)
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.After == nil {
		cfg.After = time.After
	}
	cfg.Log, cfg.Rings = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler)), cmp.Or(cfg.Rings, 30)
	if onTyping == nil {
		onTyping = func(uint64, bool) {}
	}
	r := &Router{
		cfg: cfg, domains: domains, store: store, node: desk.NodeActor(cfg.Node), log: cfg.Log,
		events: events, onTyping: onTyping, closing: make(chan struct{}, closesAtOnce),
		positions: newBatch[string](func(old, seq uint64) uint64 { return max(old, seq) }),
		receipts:  newBatch[ringReceipt](func(_, session string) string { return session }),
		entities:  newEntities(cfg.Version), linesTold: newProgress[deviceLine](20_000), departmentsStale: lifetime.NewFlag(),
		members: make(map[string]*member), clients: make(map[string]*client), opening: make(map[string]bool),
	}
	r.typing, r.presence = newTyping(r.now), newPresenceCache(r)
	opts := cfg.Console
	opts.Address, opts.LineAddress, opts.TicketAddress, opts.Files = domains.ChatAddress, domains.LineAddress, domains.TicketAddress, cfg.Files
	r.console = console.New(store, r.now, opts)
	r.rooms = room.New(room.Config{
		Domains: domains, Node: cfg.Node, Store: store, Events: events, Now: cfg.Now, Log: cfg.Log, CheckText: r.console.CheckRoomText, Broadcast: r.broadcast,
	})
	r.ctx, r.stop = context.WithCancel(context.Background())
	return r, nil
}

// Console turns what staff type into commands. Front ends that share it share the numbered lists.
func (r *Router) Console() *console.Console { return r.console }

// Run runs the router's background work until ctx ends. All sessions must have ended before that.
func (r *Router) Run(ctx context.Context) error {
	r.work.Go(func() { r.positions.run(r.ctx, positionEvery, r.commitPositions) })
	r.work.Go(func() { r.receipts.run(r.ctx, 0, r.commitRings) })
	r.work.Go(func() { whenSet(r.ctx, r.departmentsStale, departmentsEvery, r.readDepartments) })
	r.work.Go(func() { r.rooms.Run(r.ctx) })
	<-ctx.Done()
	r.stop()
	r.work.Wait()
	return nil
}

// client returns the client of a session, or nil if the session isn't bound.
func (r *Router) client(s c2s.Stream) *client {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.clients[s.ID()]
}

// member returns the account's member, or nil if the account has no sessions here.
func (r *Router) member(account string) *member {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.members[account]
}

func (r *Router) allMembers() []*member {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Collect(maps.Values(r.members))
}

func (r *Router) now() desk.Time { return desk.At(r.cfg.Now()) }

// doAsNode proposes a command as this node.
func (r *Router) doAsNode(ctx context.Context, x desk.Command) (desk.Reply, error) {
	return r.store.Do(ctx, desk.Request{Actor: r.node, Command: x})
}
