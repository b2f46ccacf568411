// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"refdesk/cluster/wire"
)

// Per-peer limits on relayed IQ requests. The sender enforces limits to bound its memory, and the
// receiver does not rely on that.
const (
	relayQueue = 256     // requests waiting to be sent
	relayLimit = 1024    // requests awaiting a response
	relayBytes = 8 << 20 // total size of those
	relayUnit  = 4 << 10 // a request costs one token, plus one per this many bytes
	relayRate  = 1000    // tokens per second
	relayBurst = 4000
	relayRetry = 30 * time.Second // before redialling a peer that refused the connection
)

// ErrOverloaded means that a limit on relayed requests was exceeded.
var ErrOverloaded = errors.New("peer: too many requests")

// ErrUnanswered means that the other node has no such session, or that the session didn't answer in time.
var ErrUnanswered = errors.New("peer: no answer")

// Waiter waits for the response to a relayed request, for up to ten seconds from RelayIQ. It must be
// called exactly once. It can fail with ErrUnsent, ErrBroken, ErrOverloaded, ErrUnanswered or ctx's
// error.
type Waiter func(ctx context.Context) (xml []byte, err error)

// RelayIQ relays an IQ request to a session on another node, without blocking. Requests to one node
// arrive in order.
func (p *Port) RelayIQ(to string, s wire.Stanza) Waiter {
	n := p.remote(to)
	if n == nil {
		return failedWaiter(ErrUnsent)
	}
	return n.relay.ask(s)
}

func failedWaiter(err error) Waiter { return func(context.Context) ([]byte, error) { return nil, err } }

// relay sends IQ requests to one peer, connecting on demand.
type relay struct {
	to           *remote
	queue        chan []byte // frames
	refusedUntil time.Time   // do not dial before this; used only by run

	mu      sync.Mutex
	lastID  uint64
	waiting map[uint64]*pendingRequest
	bytes   int // total size of the pending requests
}

// pendingRequest is a relayed request awaiting its response.
type pendingRequest struct {
	size   int
	answer chan wire.Answer // closed if the connection fails
}

func (r *relay) ask(s wire.Stanza) Waiter {
	q := &pendingRequest{size: len(s.XML), answer: make(chan wire.Answer, 1)}
	r.mu.Lock()
	defer r.mu.Unlock()

	switch {
	case r.to.ctx.Err() != nil || q.size > wire.MaxStanza:
		return failedWaiter(ErrUnsent)
	case len(r.waiting) >= relayLimit || r.bytes+q.size > relayBytes:
		return failedWaiter(ErrOverloaded)
	}

	r.lastID++
	s.ID = r.lastID
	select {
	case r.queue <- wire.AppendStanza(nil, s):
	default:
		return failedWaiter(ErrOverloaded)
	}

	r.waiting[s.ID] = q
	r.bytes += q.size
	timeout := time.NewTimer(r.to.port.relayTimeout)
	return func(ctx context.Context) ([]byte, error) {
		defer timeout.Stop()
		defer r.take(s.ID)

		select {
		case a, ok := <-q.answer:
			return waiterResult(a, ok)
		case <-timeout.C:
			return nil, ErrUnanswered
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// waiterResult converts a response to a Waiter's result. ok is false if the connection failed.
func waiterResult(a wire.Answer, ok bool) ([]byte, error) {
	switch {
	case !ok:
		return nil, ErrBroken
	case a.Verdict == wire.Overloaded:
		return nil, ErrOverloaded
	case a.Verdict != wire.Answered:
		return nil, ErrUnanswered
	}
	return a.XML, nil
}

// take removes and returns a pending request, or nil if there is none with this ID.
func (r *relay) take(id uint64) *pendingRequest {
	r.mu.Lock()
	defer r.mu.Unlock()
	q := r.waiting[id]
	if q != nil {
		delete(r.waiting, id)
		r.bytes -= q.size
	}
	return q
}

// run sends requests until the peer is removed or the port closes.
func (r *relay) run() {
	defer r.failPending()
	for {
		select {
		case first := <-r.queue:
			if err := r.send(first); err != nil && r.to.ctx.Err() == nil {
				r.to.port.cfg.Log.Debug("failed to relay request to peer", "node", r.to.id, "err", err)
			}
			r.failPending()
		case <-r.to.ctx.Done():
			return
		}
	}
}

// failPending fails all queued and unanswered requests.
func (r *relay) failPending() {
	r.mu.Lock()
	defer r.mu.Unlock()
	discard(r.queue)
	for _, q := range r.waiting {
		close(q.answer)
	}
	clear(r.waiting)
	r.bytes = 0
}

// send dials and sends requests until the connection closes.
func (r *relay) send(first []byte) error {
	if time.Now().Before(r.refusedUntil) {
		return ErrUnsent
	}
	conn, err := r.to.port.dial(r.to.ctx, r.to.id, relayByte)
	if err != nil {
		return err
	}
	return exchangeFrames(r.to.ctx, conn, first, r.queue, r.receive)
}

// receive passes a response to its Waiter.
func (r *relay) receive(_ context.Context, kind wire.Kind, payload []byte) error {
	if kind == wire.RefusalKind {
		r.to.port.cfg.Log.Info("peer doesn't accept relayed client requests", "node", r.to.id, "why", string(payload))
		r.refusedUntil = time.Now().Add(relayRetry)
		return ErrRefused
	}

	a, err := wire.ParseAnswer(payload)
	if kind != wire.AnswerKind || err != nil {
		return wire.ErrDamaged
	}
	if q := r.take(a.ID); q != nil {
		q.answer <- a
	}
	return nil
}

// serveStanzas handles a peer's relayed requests until the connection closes. Requests are
// delivered in order, but may be answered in any order.
func (p *Port) serveStanzas(conn net.Conn, from string) error {
	n := p.remote(from)
	if n == nil {
		return errors.New("the node is not known yet")
	}

	out := make(chan []byte, 64)
	var work sync.WaitGroup
	defer work.Wait()

	return exchangeFrames(p.ctx, conn, nil, out, func(ctx context.Context, kind wire.Kind, payload []byte) error {
		s, err := wire.ParseStanza(payload)
		if kind != wire.StanzaKind || err != nil {
			return wire.ErrDamaged
		}
		if !n.allow(s) {
			queue(ctx, out, wire.AppendAnswer(nil, wire.Answer{ID: s.ID, Verdict: wire.Overloaded}))
			return nil
		}

		answer := p.dispatch(ctx, n, from, s)
		work.Go(func() { queue(ctx, out, wire.AppendAnswer(nil, answer())) })
		return nil
	})
}

// allow applies the rate and concurrency limits, and takes a slot on success.
func (n *remote) allow(s wire.Stanza) bool {
	if !n.relayLimiter.AllowN(time.Now(), 1+len(s.XML)/relayUnit) {
		return false
	}
	select {
	case n.relaySlots <- struct{}{}:
		return true
	default:
		return false
	}
}

// dispatch delivers a request. The returned function waits for the response and releases the slot.
func (p *Port) dispatch(ctx context.Context, n *remote, from string, s wire.Stanza) func() wire.Answer {
	ctx, cancel := context.WithTimeout(ctx, p.relayTimeout)
	answer := p.cfg.Asked(ctx, from, s)
	return func() wire.Answer {
		defer func() {
			cancel()
			<-n.relaySlots
		}()

		xml := answer()
		if len(xml) == 0 || len(xml) > wire.MaxStanza {
			return wire.Answer{ID: s.ID, Verdict: wire.Unanswered}
		}
		return wire.Answer{ID: s.ID, Verdict: wire.Answered, XML: xml}
	}
}
