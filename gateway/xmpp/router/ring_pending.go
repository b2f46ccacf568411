// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"sync"
	"time"

	"refdesk/gateway/xmpp/c2s"
)

// wakeGrace is how long rings are not repeated after a sleeping device has received them.
const wakeGrace = 5 * time.Second

// pendingRings tracks the rings that a client has not confirmed. They are not repeated, because a
// sleeping phone would get all the repeats at once when it wakes. It is safe for concurrent use.
type pendingRings struct {
	mu    sync.Mutex
	until map[uint64]time.Time // by chat: when it may ring again; zero until confirmed
}

func (p *pendingRings) add(chat uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.until == nil {
		p.until = map[uint64]time.Time{}
	}
	p.until[chat] = time.Time{}
}

func (p *pendingRings) has(chat uint64, now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()

	until, ok := p.until[chat]
	return ok && (until.IsZero() || now.Before(until))
}

func (p *pendingRings) remove(chat uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.until, chat)
}

// confirmAll lets all unconfirmed rings be repeated from the given time.
func (p *pendingRings) confirmAll(from time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()

	for chat, until := range p.until {
		if until.IsZero() {
			p.until[chat] = from
		}
	}
}

// confirmsRings reports whether the client can be relied on to confirm its rings. Some clients
// without stream management never do, and must still get the repeats.
func (c *client) confirmsRings() bool {
	s, builtIn := c.s.(interface{ HasStreamManagement() bool })
	return !builtIn || s.HasStreamManagement()
}

// DeviceAnswered confirms the rings of a component session, whose acks prove only that the
// library's server has them. woke means that the device was asleep and has just received them.
func (r *Router) DeviceAnswered(s c2s.Stream, woke bool) {
	c := r.client(s)
	if c == nil {
		return
	}

	from := r.cfg.Now()
	if woke { // the desk is about to ring again, because the account has become available
		from = from.Add(wakeGrace)
	}
	c.pendingRings.confirmAll(from)
}

// ringResumed sends the current rings to a resumed session, whose unacknowledged ones were dropped.
// It waits until they are queued.
func (c *client) ringResumed() {
	done := make(chan struct{})
	c.m.post(func(ctx context.Context) {
		defer close(done)

		c.pendingRings.confirmAll(c.r.cfg.Now())
		if c.snapshot().acceptsMessages() {
			c.m.ringWaiting(ctx, c, "")
			c.m.ringHelpCalls(ctx, c)
		}
	})

	select {
	case <-done:
	case <-c.s.Done():
	case <-c.r.ctx.Done():
	}
}
