// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"maps"
	"slices"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lru"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Limits of a presenceCache.
const (
	maxCachedEvents  = 2048 // members lag each other by only a few events
	maxStaleSessions = 256  // ended sessions that may accumulate before they are pruned
)

// presenceCache shares colleagues' presence among this node's members. Every member receives every
// session event, so without it a burst of sign-ins would make each one load and hold the same data.
type presenceCache struct {
	r     *Router
	bySeq lru.Cache[uint64, *cachedSession]

	mu        sync.Mutex
	announced map[string]string // by session ID: the full JID announced to local clients
}

// cachedSession is an immutable snapshot of a session, taken at or shortly after an event.
type cachedSession struct {
	once        sync.Once
	session     *desk.Session    // nil if it has ended
	payload     *element.Element // the stored presence, or nil
	address     string           // full JID, or "" if unavailable
	prevAddress string           // previously announced full JID, or ""
}

func newPresenceCache(r *Router) *presenceCache {
	bySeq := lru.New[uint64, *cachedSession](maxCachedEvents)
	return &presenceCache{r: r, bySeq: bySeq, announced: map[string]string{}}
}

// forEvent returns the session that e refers to.
func (p *presenceCache) forEvent(ctx context.Context, e desk.Event) *cachedSession {
	x := &cachedSession{}
	if known, ok, _ := p.bySeq.PeekOrAdd(e.Seq, x); ok {
		x = known
	}

	x.once.Do(func() {
		if e.Kind != desk.SessionClosed {
			x.session, x.payload = p.read(ctx, e)
		}

		p.mu.Lock()
		defer p.mu.Unlock()

		x.prevAddress = p.announced[e.Session]
		if x.session == nil {
			delete(p.announced, e.Session)
		} else {
			x.address = p.addressLocked(x.session)
		}
	})

	return x
}

// address returns a session's full JID, or "" if the session is unavailable.
func (p *presenceCache) address(s *desk.Session) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.addressLocked(s)
}

func (p *presenceCache) addressLocked(s *desk.Session) string {
	if !s.Live() || s.Show == desk.ShowNone {
		delete(p.announced, s.ID)
		return ""
	}
	if p.announced[s.ID] == "" {
		p.announced[s.ID] = p.r.domains.Account(s.Account) + "/" + s.Resource
	}
	return p.announced[s.ID]
}

// reset empties the cache. It is called when the node's last member leaves.
func (p *presenceCache) reset() {
	p.bySeq.Purge()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.announced = map[string]string{}
}

// prune drops sessions that ended unnoticed, while no client here was available. open has all
// existing sessions.
func (p *presenceCache) prune(open []*desk.Session) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if len(p.announced) <= len(open)+maxStaleSessions {
		return
	}

	live := make(map[string]bool, len(open))
	for _, s := range open {
		live[s.ID] = true
	}
	maps.DeleteFunc(p.announced, func(id, _ string) bool { return !live[id] })
}

func (p *presenceCache) read(ctx context.Context, e desk.Event) (found *desk.Session, payload *element.Element) {
	// Other members share the result, so ignore this caller's cancellation.
	err := p.r.store.View(context.WithoutCancel(ctx), p.r.node, func(r desk.Reader) error {
		sessions := r.Sessions(e.Staff)
		if i := slices.IndexFunc(sessions, func(s *desk.Session) bool { return s.ID == e.Session }); i >= 0 {
			found = sessions[i]
			payload = xmpp.StoredPresence(r.Presence(e.Session))
		}
		return nil
	})
	if err != nil && ctx.Err() == nil {
		p.r.log.Warn("read a colleague's session", "staff", e.Staff, "err", err)
	}

	return found, payload
}
