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

// Limits on the questions that sessions on one node ask those on another. Both sides enforce them: the asking node to bound its
// own memory, the answering one because it doesn't rely on that.
const (
	relayQueue = 256     // that wait to be sent
	relayLimit = 1024    // that have no answer yet
	relayBytes = 8 << 20 // of those together
	relayUnit  = 4 << 10 // bytes of a question that cost as much as the question itself
	relayRate  = 1000    // a second, in that cost
	relayBurst = 4000
	relayRetry = 30 * time.Second // until a node that refused questions is asked again
)

// ErrOverloaded means that too many questions to the other node have no answer yet.
var ErrOverloaded = errors.New("peer: too many questions")

// ErrUnanswered means that the other node has no such session, or that the session didn't answer in time.
var ErrUnanswered = errors.New("peer: no answer")

// Waiter waits for the answer to a question, at most ten seconds after it was asked. It must be called once. Its errors are
// ErrUnsent, ErrBroken, ErrOverloaded, ErrUnanswered, and that of ctx.
type Waiter func(ctx context.Context) (xml []byte, err error)

// Ask sends another node a stanza for one of its sessions. It returns at once. Questions to one node arrive there in the order
// in which they were asked.
func (p *Port) Ask(to string, s wire.Stanza) Waiter {
	n := p.remote(to)
	if n == nil {
		return notAsked(ErrUnsent)
	}
	return n.relay.ask(s)
}

func notAsked(err error) Waiter { return func(context.Context) ([]byte, error) { return nil, err } }

// relay sends questions to one peer. It connects when there is one to send.
type relay struct {
	to           *remote
	queue        chan []byte // frames
	refusedUntil time.Time   // no connection before; used by run only

	mu      sync.Mutex
	last    uint64
	waiting map[uint64]*pendingQuestion
	bytes   int // of those that wait
}

// pendingQuestion is a question that has no answer yet.
type pendingQuestion struct {
	size   int
	answer chan wire.Answer // closed when there won't be one
}

func (r *relay) ask(s wire.Stanza) Waiter {
	q := &pendingQuestion{size: len(s.XML), answer: make(chan wire.Answer, 1)}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.to.ctx.Err() != nil || q.size > wire.MaxStanza:
		return notAsked(ErrUnsent)
	case len(r.waiting) >= relayLimit || r.bytes+q.size > relayBytes:
		return notAsked(ErrOverloaded)
	}
	r.last++
	s.ID = r.last
	select {
	case r.queue <- wire.AppendStanza(nil, s):
	default:
		return notAsked(ErrOverloaded)
	}
	r.waiting[s.ID] = q
	r.bytes += q.size
	late := time.NewTimer(r.to.port.relayTime)
	return func(ctx context.Context) ([]byte, error) {
		defer late.Stop()
		defer r.take(s.ID)
		select {
		case a, ok := <-q.answer:
			return verdict(a, ok)
		case <-late.C:
			return nil, ErrUnanswered
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// verdict turns an answer into a Waiter's result; ok is false when none came.
func verdict(a wire.Answer, ok bool) ([]byte, error) {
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

// take removes a question from those that wait, and returns it; nil if it isn't there.
func (r *relay) take(id uint64) *pendingQuestion {
	r.mu.Lock()
	defer r.mu.Unlock()
	q := r.waiting[id]
	if q != nil {
		delete(r.waiting, id)
		r.bytes -= q.size
	}
	return q
}

// run sends questions until the node stops being a peer.
func (r *relay) run() {
	defer r.giveUp()
	for {
		select {
		case first := <-r.queue:
			if err := r.send(first); err != nil && r.to.ctx.Err() == nil {
				r.to.port.cfg.Log.Debug("a peer can't be asked", "node", r.to.id, "err", err)
			}
			r.giveUp()
		case <-r.to.ctx.Done():
			return
		}
	}
}

// giveUp fails all questions that have no answer.
func (r *relay) giveUp() {
	r.mu.Lock()
	defer r.mu.Unlock()
	discard(r.queue)
	for _, q := range r.waiting {
		close(q.answer)
	}
	clear(r.waiting)
	r.bytes = 0
}

// send connects and sends questions until the connection ends.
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

// receive delivers an answer to its question.
func (r *relay) receive(_ context.Context, kind wire.Kind, payload []byte) error {
	if kind == wire.RefusalKind {
		r.to.port.cfg.Log.Info("a peer takes no questions of the staff's clients", "node", r.to.id, "why", string(payload))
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

// serveStanzas answers the questions of another node, until the connection ends and all answers are done. It delivers each before it
// reads the next, so that they stay in order; the answers may arrive in any order.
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

// allow reports whether the peer may ask another question, and counts it.
func (n *remote) allow(s wire.Stanza) bool {
	if !n.pace.AllowN(time.Now(), 1+len(s.XML)/relayUnit) {
		return false
	}
	select {
	case n.asked <- struct{}{}:
		return true
	default:
		return false
	}
}

// dispatch delivers a question that was allowed. The function that it returns waits for the answer.
func (p *Port) dispatch(ctx context.Context, n *remote, from string, s wire.Stanza) func() wire.Answer {
	ctx, cancel := context.WithTimeout(ctx, p.relayTime)
	answer := p.cfg.Asked(ctx, from, s)
	return func() wire.Answer {
		defer func() {
			cancel()
			<-n.asked
		}()
		xml := answer()
		if len(xml) == 0 || len(xml) > wire.MaxStanza {
			return wire.Answer{ID: s.ID, Verdict: wire.Unanswered}
		}
		return wire.Answer{ID: s.ID, Verdict: wire.Answered, XML: xml}
	}
}
