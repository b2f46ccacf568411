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
	"refdesk/cluster/lifetime"
	"refdesk/gateway/web/staff/session"
)

// presence maintains the desk sessions of the people whose pages are open on this node. All pages of a person share one
// session, so that people stay connected while they go from page to page, reload, or lose the connection for a moment.
type presence struct {
	node  string
	store desk.Store
	grace time.Duration // how long a session lasts without a socket
	wake  lifetime.Flag

	mu   sync.Mutex
	rows map[string]*pageSession // by account
}

// pageSession is the desk session of a person's pages.
type pageSession struct {
	account string
	id      string // of the desk session
	actor   desk.Actor

	opening sync.Mutex // held while the session is being opened

	mu      sync.Mutex
	opened  bool
	sockets int
	empty   time.Time         // when the last page went away, if there is no socket
	show    desk.Show         // as committed
	showSeq uint64            // seq of the event that reported show
	off     bool              // the person has gone offline themselves
	brought uint64            // highest seq sent to a page that the person must not miss
	moved   uint64            // highest seq that a page has received
	told    uint64            // highest seq committed
	reads   map[uint64]uint64 // by chat: the seq up to which one of the pages has shown it
	feeds   map[*updates]bool // of the pages that are open
}

func newPresence(node string, store desk.Store, grace time.Duration) *presence {
	return &presence{node: node, store: store, grace: grace, wake: lifetime.NewFlag(), rows: map[string]*pageSession{}}
}

// connect adds a socket to its person's session, and opens the session on the desk if necessary. The caller must call
// disconnect. The availability is that of the person's other pages, or, if there are none, the one that the page remembers.
func (s *presence) connect(ctx context.Context, account string, remembered desk.Show) (*pageSession, error) {
	p := s.sessionOf(account)
	over, err := s.isOver(ctx, p)
	if err != nil {
		s.disconnect(p, time.Now())
		return nil, err
	}
	if over { // no page was open that could have been told
		s.forget(p)
		p = s.sessionOf(account)
	}
	p.opening.Lock()
	defer p.opening.Unlock()
	p.mu.Lock()
	opened, undecided := p.opened, p.show == desk.NoShow && !p.off
	p.mu.Unlock()
	switch {
	case !opened:
		err = s.open(ctx, p, remembered)
	case undecided && remembered != desk.NoShow:
		err = s.commitShow(ctx, p, remembered)
	}
	if err != nil {
		s.disconnect(p, time.Now())
		return nil, err
	}
	return p, nil
}

// isOver reports whether the desk has ended an open session.
func (s *presence) isOver(ctx context.Context, p *pageSession) (bool, error) {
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
func (s *presence) open(ctx context.Context, p *pageSession, remembered desk.Show) error {
	_, err := s.store.Do(ctx, desk.Request{
		Actor: desk.NodeActor(s.node), Key: desk.Key{Kind: desk.KeySession, Principal: p.id, ID: "open"},
		Command: &desk.OpenSession{ID: p.id, Account: p.account, FrontEnd: desk.WebFrontEnd, Node: s.node, Resource: "board"},
	})
	if err != nil {
		return err
	}
	others, err := s.otherSessions(ctx, p)
	if err != nil {
		return err
	}
	var newest desk.Time
	for _, o := range others {
		if o.Show != desk.NoShow && o.Changed >= newest {
			remembered, newest = o.Show, o.Changed
		}
	}
	// Also without a show: it brings the person's chats back that were about to ring again.
	if err := s.commitShow(ctx, p, remembered); err != nil {
		return err
	}
	p.mu.Lock()
	seq := p.showSeq
	p.mu.Unlock()
	_ = s.store.WaitApplied(ctx, seq) // isOver reads it here
	p.mu.Lock()
	defer p.mu.Unlock()
	p.opened = true
	return nil
}

// otherSessions lists the sessions that the person's pages have on other nodes.
func (s *presence) otherSessions(ctx context.Context, p *pageSession) ([]*desk.Session, error) {
	return desk.Get(ctx, s.store, desk.NodeActor(s.node), func(r desk.Reader) []*desk.Session {
		return slices.DeleteFunc(r.Sessions(p.account), func(o *desk.Session) bool { return o.FrontEnd != desk.WebFrontEnd || o.ID == p.id || !o.Live() })
	})
}

// sessionOf returns a person's session, creating it if necessary, and counts a socket.
func (s *presence) sessionOf(account string) *pageSession {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.rows[account]
	if p == nil {
		id := "board-" + strings.ToLower(rand.Text())
		p = &pageSession{account: account, id: id, actor: desk.StaffActor(account, id), reads: map[uint64]uint64{}, feeds: map[*updates]bool{}}
		s.rows[account] = p
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.sockets++
	return p
}

// disconnect removes a socket whose page went away at since. The session ends some time after the last one.
func (s *presence) disconnect(p *pageSession, since time.Time) {
	p.mu.Lock()
	p.sockets--
	if since.After(p.empty) {
		p.empty = since
	}
	p.mu.Unlock()
	s.wake.Set()
}

// otherBrowser reports whether the person has pages open here in a browser other than the one that asks.
func (s *presence) otherBrowser(who *session.Identity) bool {
	return s.anySession(func(p *pageSession) bool {
		for u := range p.feeds {
			if p.account == who.Account && u.client.who.Session != who.Session {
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
	if s.rows[p.account] == p {
		delete(s.rows, p.account)
	}
}

// sessions lists the desk sessions of this node's boards.
func (s *presence) sessions() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := make([]string, 0, len(s.rows))
	for _, p := range s.rows {
		out = append(out, p.id)
	}
	return out
}

// setShow commits the availability that a person has chosen. It applies to all their pages, on other nodes too.
func (s *presence) setShow(ctx context.Context, p *pageSession, show desk.Show) error {
	others, err := s.otherSessions(ctx, p)
	if err != nil {
		return err
	}
	for _, o := range others {
		if o.Show == show {
			continue
		}
		_, err := s.store.Do(ctx, desk.Request{Actor: p.actor, Command: showCommand(o.ID, show)})
		if desk.IgnoreNotFound(err) != nil { // it has just ended
			return err
		}
	}
	p.mu.Lock()
	same := p.show == show
	p.off = show == desk.NoShow
	p.mu.Unlock()
	if same {
		return nil
	}
	return s.commitShow(ctx, p, show)
}

// commitShow commits the availability of one session.
func (s *presence) commitShow(ctx context.Context, p *pageSession, show desk.Show) error {
	reply, err := s.store.Do(ctx, desk.Request{Actor: p.actor, Command: showCommand(p.id, show)})
	if err == nil {
		p.showChanged(show, reply.Seq)
	}
	return err
}

// showChanged records an availability that was committed, here or by a page on another node.
func (p *pageSession) showChanged(show desk.Show, seq uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if seq >= p.showSeq {
		p.show, p.showSeq, p.off = show, seq, p.off && show == desk.NoShow
	}
}

// showCommand returns the command that sets a session's availability. The person has chosen it, so "away" takes effect at once.
func showCommand(id string, show desk.Show) *desk.SetShow {
	return &desk.SetShow{ID: id, Show: show, Status: show == desk.ShowAway}
}

// currentShow returns the person's availability as committed.
func (p *pageSession) currentShow() desk.Show {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.show
}
