// SPDX-License-Identifier: Apache-2.0

// Package component connects refdesk to the library's own XMPP server as an external component
// (XEP-0114). It drives the same handler as the built-in server, presenting each online user as one
// stream, however many devices they have.
//
// The Raft leader holds the link. DESIGN.md describes the delivery guarantees.
package component

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/c2s"
)

// Config configures a Link.
type Config struct {
	Server        func() string          // host:port of the server's component port; called for each connection
	Domain        string                 // the component's domain, for the bot and the chats
	Secret        func() (string, error) // called for each connection
	StaffDomain   string                 // domain of staff JIDs on the library's server
	AccountDomain string                 // domain of staff JIDs on the built-in server
	Archive       bool                   // allow the server to archive patrons' messages
	Node          string                 // this node's id
	Log           *slog.Logger           // nil discards

	AwakeTime         time.Duration // timeout of the ping after a ring; default 1 minute
	SubscriptionPause time.Duration // pause between bursts of subscription stanzas; default 61 s
}

// Handler processes the stanzas of the link's users, and what the link learns about their devices.
type Handler interface {
	c2s.Handler
	// DeviceOnline is called when a user's additional device comes online. rings means that the user
	// was already available, so the desk will not ring by itself.
	DeviceOnline(s c2s.Stream, address string, rings bool)
	// DeviceAnswered is called when a device has read its stream. woke means that it was asleep.
	DeviceAnswered(s c2s.Stream, woke bool)
}

// Link is the connection to the library's XMPP server.
type Link struct {
	cfg           Config
	domains       xmpp.Domains
	store         desk.Store
	leader        desk.Leader
	handler       Handler
	node          desk.Actor
	log           *slog.Logger
	everConnected bool // this node has authenticated before; only used within lead

	mu     sync.Mutex
	status Status
}

// Status is the state of the link.
type Status struct {
	Leads     bool      // this node holds the link, or is trying to
	Connected bool      // the handshake has succeeded
	Since     time.Time // when Connected last changed
	Problem   string    // why the link is down or unusable, for admins
	Way       string    // the Fingerprint of the configuration in use
	Server    string    // host:port of the connected server
}

// New returns a link. The caller must call Run.
func New(cfg Config, store desk.Store, leader desk.Leader, handler Handler) *Link {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	cfg.AwakeTime = cmp.Or(cfg.AwakeTime, defaultAwakeTimeout)
	cfg.SubscriptionPause = cmp.Or(cfg.SubscriptionPause, defaultSubscriptionPause)

	return &Link{
		cfg:     cfg,
		domains: xmpp.Domains{Staff: cfg.StaffDomain, Chat: cfg.Domain},
		store:   store,
		leader:  leader,
		handler: handler,
		node:    desk.NodeActor(cfg.Node),
		log:     cfg.Log,
	}
}

// Run maintains the link whenever this node leads, until ctx ends.
func (l *Link) Run(ctx context.Context) error {
	return l.leader.Lead(ctx, func(ctx context.Context, term desk.Term) error {
		l.lead(ctx, term.Number)
		return nil
	})
}

// Status returns the state of the link.
func (l *Link) Status() Status {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.status
}

// setStatus stores the link's status and logs changes.
func (l *Link) setStatus(s Status) {
	l.mu.Lock()
	previous := l.status
	s.Since = previous.Since
	if s.Connected != previous.Connected {
		s.Since = time.Now()
	}

	l.status = s
	l.mu.Unlock()

	switch {
	case s.Connected && !previous.Connected:
		l.log.Info("connected to the library's XMPP server", "server", l.cfg.Server(), "domain", l.cfg.Domain)
	case s.Problem != "" && s.Problem != previous.Problem:
		l.log.Warn("not connected to the library's XMPP server: "+s.Problem, "server", l.cfg.Server())
	}
}

// Reconnection backoff, and how long users stay online without a link.
const (
	minBackoff         = time.Second
	maxBackoff         = 3 * time.Second
	maxRejectedBackoff = time.Minute
	offlineGrace       = 30 * time.Second
)

// nextBackoff returns the delay after a failed connection attempt. It stays short, because patrons
// are turned away while the link is down. It only grows long if the server rejects a node that has
// never authenticated.
func nextBackoff(last time.Duration, everConnected bool, err error) time.Duration {
	limit := maxBackoff
	if !everConnected && refusedWith(err) != "" {
		limit = maxRejectedBackoff
	}
	return min(max(2*last, minBackoff), limit)
}

// lead maintains the link for one Raft term.
func (l *Link) lead(ctx context.Context, number uint64) {
	ctx, cancel := context.WithCancel(ctx)
	t := newTerm(ctx, l, number)
	l.setStatus(Status{Leads: true})
	t.reloadPeople(ctx) // before the first stanza, since unknown senders are rejected

	var watching sync.WaitGroup
	watching.Go(func() { t.watchPeople(ctx) })
	t.connect(ctx, cancel)
	watching.Wait()

	t.close()
	l.setStatus(Status{})
}

// connect keeps reconnecting until ctx ends. It calls cancel if the desk has seen a later term.
func (t *term) connect(ctx context.Context, cancel func()) {
	defer cancel()
	lost := time.Now()
	for wait := time.Duration(0); lifetime.Sleep(ctx, wait); {
		// Stanzas from the previous connection must not be committed after staff are told to
		// resend.
		t.drain()
		conn, err := dial(ctx, t.cfg)
		if err == nil {
			t.everConnected = true
			wait = 0
			t.setStatus(Status{Leads: true, Connected: true, Way: conn.fingerprint, Server: t.cfg.Server()})
			if !t.commitOpen(ctx, lost) { // reject anything that the server has already forwarded
				cancel()
				t.stopWork()
			}

			err = t.serve(ctx, conn)
			lost = time.Now()
		}

		if ctx.Err() != nil {
			break
		}

		t.setStatus(Status{Leads: true, Problem: err.Error()})
		t.disconnected()
		wait = nextBackoff(wait, t.everConnected, err)
	}
}
