// SPDX-License-Identifier: Apache-2.0

// Package component links the desk to the library's own XMPP server, where the staff have their accounts, as an external
// component (XEP-0114). It serves the same handler as the embedded server: to the handler, a person who is online there is one
// stream, whatever devices they have.
//
// The leading node holds the link. DESIGN.md explains what can get lost, and why so little.
package component

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
)

// Config configures a Link.
type Config struct {
	Server        func() string          // host:port of the server's component port; called for each connection
	Domain        string                 // of the bot and the chats
	Secret        func() (string, error) // called for each connection
	StaffDomain   string                 // of the staff's accounts on that server
	AccountDomain string                 // of the accounts on the desk itself
	Archive       bool                   // the server may keep what patrons write in its archive
	Node          string                 // this node's id
	Log           *slog.Logger           // nil discards

	AwakeTime         time.Duration // for a device to answer a ring; 0 = a minute
	SubscriptionPause time.Duration // between the requests that ejabberd takes at once; 0 = 61 s
}

// Link is the connection to the library's XMPP server.
type Link struct {
	cfg     Config
	domains xmpp.Domains
	store   desk.Store
	leader  desk.Leader
	handler c2s.Handler
	node    desk.Actor
	log     *slog.Logger
	worked  bool // the server has let this node in before; only for lead

	mu     sync.Mutex
	status Status
}

// Status is the state of the link.
type Status struct {
	Leads     bool      // this node holds the link, or is trying to
	Connected bool      //
	Since     time.Time // of Connected
	Problem   string    // a sentence on why it isn't connected, or is of no use
	Way       string    // by which it is connected, see Way
	Server    string    // host:port in that way
}

// New returns a link. The caller must call Run.
func New(cfg Config, store desk.Store, leader desk.Leader, handler c2s.Handler) *Link {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	cfg.AwakeTime, cfg.SubscriptionPause = cmp.Or(cfg.AwakeTime, awakeTime), cmp.Or(cfg.SubscriptionPause, countedPause)
	return &Link{
		cfg: cfg, domains: xmpp.Domains{Staff: cfg.StaffDomain, Chat: cfg.Domain}, store: store, leader: leader, handler: handler,
		node: desk.NodeActor(cfg.Node), log: cfg.Log,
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

// note stores the state of the link, and logs changes.
func (l *Link) note(s Status) {
	l.mu.Lock()
	was := l.status
	s.Since = was.Since
	if s.Connected != was.Connected {
		s.Since = time.Now()
	}
	l.status = s
	l.mu.Unlock()
	switch {
	case s.Connected && !was.Connected:
		l.log.Info("connected to the library's XMPP server", "server", l.cfg.Server(), "domain", l.cfg.Domain)
	case s.Problem != "" && s.Problem != was.Problem:
		l.log.Warn("no link to the library's XMPP server: "+s.Problem, "server", l.cfg.Server())
	}
}

// Pauses between attempts to connect, and how long people count as online without a link.
const (
	firstPause = time.Second
	shortPause = 3 * time.Second
	longPause  = time.Minute
	grace      = 30 * time.Second
)

// nextPause returns how long to wait after an attempt to connect has failed. A server that is away may be back at any moment, and patrons
// are turned away until the desk notices. Only one that refuses a node which it has never let in is asked rarely.
func nextPause(last time.Duration, worked bool, err error) time.Duration {
	most := shortPause
	if !worked && refusedWith(err) != "" {
		most = longPause
	}
	return min(max(2*last, firstPause), most)
}

// lead maintains the link during one term of this node.
func (l *Link) lead(ctx context.Context, number uint64) {
	ctx, end := context.WithCancel(ctx)
	t := newTerm(ctx, l, number)
	l.note(Status{Leads: true})
	t.readPeople(ctx) // before the first stanza: whoever is unknown is turned away
	var watching sync.WaitGroup
	watching.Go(func() { t.watchPeople(ctx) })
	inOrder := t.connect(ctx, end)
	watching.Wait()
	t.close()
	if inOrder {
		t.noteClosed()
	}
	l.note(Status{})
}

// connect makes one connection after another until ctx ends, and reports whether the last one has ended in good order. It calls end if the
// desk knows of a later term.
func (t *term) connect(ctx context.Context, end func()) (inOrder bool) {
	defer end()
	lost := time.Now()
	for wait := time.Duration(0); lifetime.Sleep(ctx, wait); {
		t.settle() // what the last connection has brought must not arrive after staff were told to send it again
		conn, err := dial(ctx, t.cfg)
		if err == nil {
			t.worked, wait = true, 0
			t.note(Status{Leads: true, Connected: true, Way: conn.way, Server: t.cfg.Server()})
			noted := t.noteOpen(ctx, lost)
			if !noted { // the server may have passed lines on already: they are refused
				end()
				t.stopWork()
			}
			inOrder, err = t.serve(ctx, conn)
			inOrder, lost = inOrder && noted, time.Now()
		}
		if ctx.Err() != nil {
			break
		}
		t.note(Status{Leads: true, Problem: err.Error()})
		t.lost()
		wait = nextPause(wait, t.worked, err)
	}
	return inOrder
}
