// SPDX-License-Identifier: Apache-2.0

// Package router handles stanzas from staff XMPP clients and turns desk events into stanzas. It
// implements the desk bot, a contact for each chat, direct messages, the roster, and server
// features such as MAM, PEP and vCards.
//
// A member is an account with sessions on this node, and a client is one of those sessions. Inbound
// stanzas are handled on the stream's goroutine, where the console turns text into desk commands.
// Outbound stanzas, including carbons, come from the resulting events, which each member processes
// sequentially.
package router

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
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

	ctx      context.Context // cancelled when Run stops
	stop     context.CancelFunc
	work     sync.WaitGroup
	closeSem chan struct{} // semaphore that limits concurrent CloseSession commands

	positions *batch[string, uint64]      // uncommitted delivery positions, by account
	receipts  *batch[ringReceipt, string] // uncommitted ring receipts, with the receiving session's ID
	entities  entities
	typing    *typingTracker
	presence  *presenceCache
	pending   pendingIQs
	slotsSeen *seqTracker[deviceSlot] // the last slot assignment that each device confirmed
	roster    commonRoster
	resends   resendLog
	rooms     *room.Service

	acked          *seqTracker[string] // by account: its delivery position, committed or not
	signedOff      *seqTracker[string] // sessions that their clients closed, and so lost nothing
	endedInactive  *seqTracker[string] // sessions that were not in use when they ended
	lossesReported *seqTracker[string] // by client.lossKey: the event up to which losses were reported
	tipped         *seqTracker[string] // tips that were sent, committed or not

	briefed *seqTracker[briefingKey] // the desk.Day on which a text was last sent

	departmentsStale lifetime.Flag

	mu          sync.Mutex
	departments map[string]department // by ID; copy-on-write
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

	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	cfg.Rings = cmp.Or(cfg.Rings, 30)
	if onTyping == nil {
		onTyping = func(uint64, bool) {}
	}

	r := &Router{
		cfg:              cfg,
		domains:          domains,
		store:            store,
		node:             desk.NodeActor(cfg.Node),
		log:              cfg.Log,
		events:           events,
		onTyping:         onTyping,
		closeSem:         make(chan struct{}, maxConcurrentCloses),
		positions:        newBatch[string](func(old, seq uint64) uint64 { return max(old, seq) }),
		receipts:         newBatch[ringReceipt](func(_, session string) string { return session }),
		entities:         newEntities(cfg.Version),
		slotsSeen:        newSeqTracker[deviceSlot](20_000),
		acked:            newSeqTracker[string](20_000),
		signedOff:        newSeqTracker[string](20_000),
		endedInactive:    newSeqTracker[string](20_000),
		lossesReported:   newSeqTracker[string](20_000),
		tipped:           newSeqTracker[string](20_000),
		briefed:          newSeqTracker[briefingKey](20_000),
		departmentsStale: lifetime.NewFlag(),
		members:          make(map[string]*member),
		clients:          make(map[string]*client),
		opening:          make(map[string]bool),
	}

	r.typing = newTypingTracker(r.now)
	r.presence = newPresenceCache(r)

	opts := cfg.Console
	opts.Address = domains.ChatAddress
	opts.SlotAddress = domains.SlotAddress
	opts.TicketAddress = domains.TicketAddress
	opts.Files = cfg.Files
	r.console = console.New(store, r.now, opts)

	r.rooms = room.New(room.Config{
		Domains:   domains,
		Node:      cfg.Node,
		Store:     store,
		Events:    events,
		Now:       cfg.Now,
		Log:       cfg.Log,
		CheckText: r.console.CheckRoomText,
		Broadcast: r.broadcast,
	})

	r.ctx, r.stop = context.WithCancel(context.Background())
	return r, nil
}

// Console returns the router's command interpreter. Front ends that share it also share the
// numbered lists that staff pick from.
func (r *Router) Console() *console.Console { return r.console }

// Run runs the router's background work until ctx ends. All sessions must have ended before that.
func (r *Router) Run(ctx context.Context) error {
	r.work.Go(func() { r.positions.run(r.ctx, positionInterval, r.commitPositions) })
	r.work.Go(func() { r.receipts.run(r.ctx, 0, r.commitRings) })
	r.work.Go(func() { runThrottled(r.ctx, r.departmentsStale, departmentsInterval, r.reloadDepartments) })
	r.work.Go(func() { r.rooms.Run(r.ctx) })
	r.work.Go(r.expireResends)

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

func (r *Router) now() desk.Time { return desk.TimeOf(r.cfg.Now()) }

// doAsNode proposes a command as this node.
func (r *Router) doAsNode(ctx context.Context, x desk.Command) (desk.Result, error) {
	return r.store.Do(ctx, desk.Request{Actor: r.node, Command: x})
}
