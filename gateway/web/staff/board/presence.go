// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/web/staff/session"
)

// presence maintains the desk sessions of users with pages open on this node. A user's pages share
// one session, which survives navigation, reloads and brief disconnections.
type presence struct {
	node  string
	store desk.Store
	grace time.Duration // how long a session lasts without a socket
	wake  lifetime.Flag

	mu        sync.Mutex
	byAccount map[string]*pageSession // by account
}

// pageSession is the desk session shared by a user's pages on this node.
type pageSession struct {
	account string
	id      string // desk session ID
	actor   desk.Actor

	notices noticeCache
	opening sync.Mutex // held while the session is being opened

	mu             sync.Mutex
	opened         bool
	sockets        int
	disconnectedAt time.Time           // when a page last disconnected
	show           desk.PresenceShow   // committed availability
	showSeq        uint64              // seq of the event that reported show
	choseOffline   bool                // the user explicitly chose to go offline
	sentSeq        uint64              // highest seq sent to a page that the user must not miss
	ackedSeq       uint64              // highest seq that a page has received
	committedSeq   uint64              // highest seq committed
	reads          map[uint64]uint64   // read markers: highest seq displayed by any page, by chat
	feeds          map[*eventFeed]bool // one per open page
}

func newPresence(node string, store desk.Store, grace time.Duration) *presence {
	return &presence{
		node:      node,
		store:     store,
		grace:     grace,
		wake:      lifetime.NewFlag(),
		byAccount: map[string]*pageSession{},
	}
}

// connect adds a socket to the account's session, opening the session if necessary. On success the
// caller must call disconnect. The availability comes from the user's other pages or, if there are
// none, from remembered.
func (s *presence) connect(ctx context.Context, account string, remembered desk.PresenceShow) (*pageSession, error) {
	p := s.acquireSession(account)
	ended, err := s.hasEnded(ctx, p)
	if err != nil {
		s.disconnect(p, time.Now())
		return nil, err
	}
	if ended { // it ended while no page was open to receive the event
		s.forget(p)
		p = s.acquireSession(account)
	}

	p.opening.Lock()
	defer p.opening.Unlock()

	p.mu.Lock()
	opened := p.opened
	undecided := p.show == desk.ShowNone && !p.choseOffline
	p.mu.Unlock()

	switch {
	case !opened:
		err = s.open(ctx, p, remembered)
	case undecided && remembered != desk.ShowNone:
		err = s.commitShow(ctx, p, remembered)
	}

	if err != nil {
		s.disconnect(p, time.Now())
		return nil, err
	}
	return p, nil
}

// hasEnded reports whether a session that was opened no longer exists in the store.
func (s *presence) hasEnded(ctx context.Context, p *pageSession) (bool, error) {
	p.mu.Lock()
	opened := p.opened
	p.mu.Unlock()
	if !opened {
		return false, nil
	}

	return desk.Get(ctx, s.store, desk.NodeActor(s.node), func(r desk.Reader) bool {
		return !slices.ContainsFunc(r.Sessions(p.account), func(o *desk.Session) bool { return o.ID == p.id })
	})
}

// open opens a session on the desk.
func (s *presence) open(ctx context.Context, p *pageSession, remembered desk.PresenceShow) error {
	_, err := s.store.Do(ctx, desk.Request{
		Actor: desk.NodeActor(s.node),
		Key:   desk.IdempotencyKey{Kind: desk.KeySession, Principal: p.id, ID: "open"},
		Command: &desk.OpenSession{
			ID:       p.id,
			Account:  p.account,
			FrontEnd: desk.WebFrontEnd,
			Node:     s.node,
			Resource: "board",
		},
	})
	if err != nil {
		return err
	}

	others, err := s.otherSessions(ctx, p)
	if err != nil {
		return err
	}

	if remembered == desk.ShowNone { // a page opened from a push notification continues the shift
		remembered, err = desk.Get(ctx, s.store, p.actor, desk.Reader.StandbyShow)
		if err != nil {
			return err
		}
	}

	var newest desk.Time
	for _, o := range others {
		if o.Show != desk.ShowNone && o.Changed >= newest {
			remembered = o.Show
			newest = o.Changed
		}
	}

	// Commit even ShowNone: doing so reattaches the user's chats that were about to ring again.
	if err := s.commitShow(ctx, p, remembered); err != nil {
		return err
	}

	p.mu.Lock()
	seq := p.showSeq
	p.mu.Unlock()
	_ = s.store.WaitApplied(ctx, seq) // hasEnded must find the session in the local store

	p.mu.Lock()
	defer p.mu.Unlock()

	p.opened = true
	return nil
}

// otherSessions returns the user's live board sessions on other nodes.
func (s *presence) otherSessions(ctx context.Context, p *pageSession) ([]*desk.Session, error) {
	return desk.Get(ctx, s.store, desk.NodeActor(s.node), func(r desk.Reader) []*desk.Session {
		return slices.DeleteFunc(r.Sessions(p.account), func(o *desk.Session) bool {
			return o.FrontEnd != desk.WebFrontEnd || o.ID == p.id || !o.Live()
		})
	})
}

// acquireSession returns the account's session, creating it if necessary, and increments its socket
// count.
func (s *presence) acquireSession(account string) *pageSession {
	s.mu.Lock()
	defer s.mu.Unlock()

	p := s.byAccount[account]
	if p == nil {
		id := "board-" + strings.ToLower(rand.Text())
		p = &pageSession{
			account: account,
			id:      id,
			actor:   desk.StaffActor(account, id),
			reads:   map[uint64]uint64{},
			feeds:   map[*eventFeed]bool{},
		}

		s.byAccount[account] = p
	}

	p.mu.Lock()
	defer p.mu.Unlock()

	p.sockets++
	return p
}

// disconnect removes a socket whose page was last active at since. The session expires one grace
// period after its last socket.
func (s *presence) disconnect(p *pageSession, since time.Time) {
	p.mu.Lock()
	p.sockets--
	if since.After(p.disconnectedAt) {
		p.disconnectedAt = since
	}
	p.mu.Unlock()
	s.wake.Set()
}

// hasOtherBrowser reports whether the user has a page open on this node under another web session.
func (s *presence) hasOtherBrowser(who *session.Identity) bool {
	return s.anySession(func(p *pageSession) bool {
		for feed := range p.feeds {
			if p.account == who.Account && feed.client.who.Session != who.Session {
				return true
			}
		}
		return false
	})
}

// forget drops a session that the desk has ended: the page's next socket opens another.
func (s *presence) forget(p *pageSession) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byAccount[p.account] == p {
		delete(s.byAccount, p.account)
	}
}

// sessions lists the desk sessions of this node's boards.
func (s *presence) sessions() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]string, 0, len(s.byAccount))
	for _, p := range s.byAccount {
		out = append(out, p.id)
	}
	return out
}

// setShow commits the user's chosen availability for all their pages, on all nodes.
func (s *presence) setShow(ctx context.Context, p *pageSession, show desk.PresenceShow) error {
	others, err := s.otherSessions(ctx, p)
	if err != nil {
		return err
	}

	for _, o := range others {
		if o.Show == show {
			continue
		}
		_, err := s.store.Do(ctx, desk.Request{Actor: p.actor, Command: showCommand(o.ID, show)})
		if desk.IgnoreNotFound(err) != nil { // the session may have just ended
			return err
		}
	}

	p.mu.Lock()
	same := p.show == show
	p.choseOffline = show == desk.ShowNone
	p.mu.Unlock()
	if same {
		return nil
	}
	return s.commitShow(ctx, p, show)
}

// commitShow commits the availability of one session.
func (s *presence) commitShow(ctx context.Context, p *pageSession, show desk.PresenceShow) error {
	result, err := s.store.Do(ctx, desk.Request{Actor: p.actor, Command: showCommand(p.id, show)})
	if err == nil {
		p.showChanged(show, result.Seq)
	}
	return err
}

// showChanged records an availability that was committed, here or by a page on another node.
func (p *pageSession) showChanged(show desk.PresenceShow, seq uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if seq >= p.showSeq {
		p.show = show
		p.showSeq = seq
		p.choseOffline = p.choseOffline && show == desk.ShowNone
	}
}

// showCommand returns the command that sets a session's availability. On the board "away" is always
// an explicit choice, so it takes effect at once.
func showCommand(id string, show desk.PresenceShow) *desk.SetShow {
	return &desk.SetShow{ID: id, Show: show, Status: show == desk.ShowAway}
}

// currentShow returns the user's committed availability.
func (p *pageSession) currentShow() desk.PresenceShow {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.show
}
