// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"maps"
	"slices"
	"sync"

	lru "github.com/hashicorp/golang-lru/v2"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Limits of a presenceCache.
const (
	maxCachedEvents = 2048 // members are a few events apart
	spareSessions   = 256  // ended sessions that may accumulate before they are pruned
)

// presenceCache has the presence of colleagues, read once for all members of this node. An event about a session goes to
// everybody; without the cache, each member would read and remember the same when many sign in at once.
type presenceCache struct {
	r     *Router
	bySeq *lru.Cache[uint64, *cachedSession]

	mu    sync.Mutex
	shown map[string]string // by session: the full address that clients here have been shown
}

// cachedSession is a session as it was at an event, or shortly after. It must not be changed.
type cachedSession struct {
	once    sync.Once
	session *desk.Session    // nil: it is over
	said    *element.Element // what its client has announced, or nil
	address string           // address that it is shown with, "" if it isn't shown
	before  string           // address that it was shown with before, or ""
}

func newPresenceCache(r *Router) *presenceCache {
	bySeq, _ := lru.New[uint64, *cachedSession](maxCachedEvents) // it fails only without a size
	return &presenceCache{r: r, bySeq: bySeq, shown: map[string]string{}}
}

// at returns the session of an event.
func (p *presenceCache) at(ctx context.Context, e desk.Event) *cachedSession {
	x := &cachedSession{}
	if known, ok, _ := p.bySeq.PeekOrAdd(e.Seq, x); ok {
		x = known
	}
	x.once.Do(func() {
		if e.Kind != desk.SessionClosed {
			x.session, x.said = p.read(ctx, e)
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		x.before = p.shown[e.Session]
		if x.session == nil {
			delete(p.shown, e.Session)
		} else {
			x.address = p.note(x.session)
		}
	})
	return x
}

// address returns the full address with which a session is shown to colleagues, or "" if it isn't shown.
func (p *presenceCache) address(s *desk.Session) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.note(s)
}

func (p *presenceCache) note(s *desk.Session) string {
	if !s.Live() || s.Show == desk.NoShow {
		delete(p.shown, s.ID)
		return ""
	}
	if p.shown[s.ID] == "" {
		p.shown[s.ID] = p.r.domains.Account(s.Account) + "/" + s.Resource
	}
	return p.shown[s.ID]
}

// forget empties the cache, for when nobody is connected here.
func (p *presenceCache) forget() {
	p.bySeq.Purge()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.shown = map[string]string{}
}

// prune drops sessions that ended unnoticed, while no client here was available. open has all existing sessions.
func (p *presenceCache) prune(open []*desk.Session) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.shown) <= len(open)+spareSessions {
		return
	}
	live := make(map[string]bool, len(open))
	for _, s := range open {
		live[s.ID] = true
	}
	maps.DeleteFunc(p.shown, func(id, _ string) bool { return !live[id] })
}

func (p *presenceCache) read(ctx context.Context, e desk.Event) (found *desk.Session, said *element.Element) {
	// The member that asks first may be leaving; the others want the answer all the same.
	err := p.r.store.View(context.WithoutCancel(ctx), p.r.node, func(r desk.Reader) error {
		sessions := r.Sessions(e.Staff)
		if i := slices.IndexFunc(sessions, func(s *desk.Session) bool { return s.ID == e.Session }); i >= 0 {
			found, said = sessions[i], xmpp.StoredPresence(r.Presence(e.Session))
		}
		return nil
	})
	if err != nil && ctx.Err() == nil {
		p.r.log.Warn("read a colleague's session", "staff", e.Staff, "err", err)
	}
	return found, said
}
