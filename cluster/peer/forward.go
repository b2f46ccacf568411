// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/wire"
)

// ErrUnsent means that a command certainly did not reach the other node.
var ErrUnsent = errors.New("peer: not sent")

// ErrBroken means that the connection ended after a command was written to it: whether the other
// node has it is unknown.
var ErrBroken = errors.New("peer: connection broken")

// Forward sends a command to another node and waits for the result. Calls are multiplexed over one
// connection. The error wraps ErrUnsent, or is ErrBroken or ctx's error; the last two leave the
// outcome unknown.
func (p *Port) Forward(ctx context.Context, to string, r desk.Request) (wire.Reply, error) {
	n := p.remote(to)
	if n == nil {
		return wire.Reply{}, errors.Join(ErrUnsent, errors.New("no such node"))
	}

	timeout := defaultForwardTimeout
	if end, ok := ctx.Deadline(); ok {
		timeout = time.Until(end)
	}

	s, err := n.session(ctx)
	if err != nil {
		return wire.Reply{}, errors.Join(ErrUnsent, err)
	}

	answer, err := s.send(ctx, r, timeout)
	if err != nil {
		return wire.Reply{}, err
	}

	select {
	case reply, ok := <-answer:
		if !ok {
			return wire.Reply{}, ErrBroken
		}
		return reply, nil
	case <-ctx.Done():
		return wire.Reply{}, ctx.Err()
	}
}

const defaultForwardTimeout = time.Minute

// session returns the forwarding connection to the peer, dialling if necessary.
func (n *remote) session(ctx context.Context) (*session, error) {
	n.dialling.Lock()
	defer n.dialling.Unlock()

	if n.forward != nil && n.forward.ctx.Err() == nil {
		return n.forward, nil
	}
	if err := n.ctx.Err(); err != nil {
		return nil, err
	}

	conn, err := n.port.dial(ctx, n.id, forwardByte)
	if err != nil {
		return nil, err
	}

	s := &session{out: make(chan []byte, 64), waiting: map[uint64]chan wire.Reply{}}
	s.ctx, s.cancel = context.WithCancel(n.ctx)
	started := n.port.spawn(func() {
		defer s.close()
		_ = exchangeFrames(s.ctx, conn, nil, s.out, s.receive)
	})
	if !started {
		hangUp(conn)
		return nil, net.ErrClosed
	}

	n.forward = s
	return s, nil
}

// session is a connection for forwarding commands.
type session struct {
	ctx    context.Context // ends with the connection
	cancel context.CancelFunc
	out    chan []byte

	mu      sync.Mutex
	lastID  uint64
	waiting map[uint64]chan wire.Reply // by request ID; nil once closed
}

func (s *session) send(ctx context.Context, r desk.Request, timeout time.Duration) (<-chan wire.Reply, error) {
	answer := make(chan wire.Reply, 1)
	s.mu.Lock()
	if s.waiting == nil {
		s.mu.Unlock()
		return nil, ErrUnsent
	}

	s.lastID++
	id := s.lastID
	s.waiting[id] = answer
	s.mu.Unlock()
	frame := wire.AppendRequest(nil, wire.Request{ID: id, Timeout: timeout, Request: r})

	select {
	case s.out <- frame:
		return answer, nil
	case <-s.ctx.Done():
	case <-ctx.Done():
	}

	s.mu.Lock()
	delete(s.waiting, id)
	s.mu.Unlock()
	return nil, errors.Join(ErrUnsent, ctx.Err())
}

// receive delivers an answer to the call of send that waits for it.
func (s *session) receive(_ context.Context, kind wire.Kind, payload []byte) error {
	if kind != wire.ReplyKind {
		return wire.ErrDamaged
	}

	reply, err := wire.ParseReply(payload)
	if err != nil {
		return err
	}

	s.mu.Lock()
	answer := s.waiting[reply.ID]
	delete(s.waiting, reply.ID)
	s.mu.Unlock()
	if answer != nil {
		answer <- reply
	}
	return nil
}

// close fails all calls that wait for an answer.
func (s *session) close() {
	s.cancel()
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, answer := range s.waiting {
		close(answer)
	}
	s.waiting = nil
}

// serveRequests handles forwarded commands until the connection closes, and waits for the handlers.
func (p *Port) serveRequests(conn net.Conn, from string) error {
	out := make(chan []byte, 64)
	limit := make(chan struct{}, forwardLimit)
	var work sync.WaitGroup
	defer work.Wait()

	return exchangeFrames(p.ctx, conn, nil, out, func(ctx context.Context, kind wire.Kind, payload []byte) error {
		if kind != wire.RequestKind {
			return wire.ErrDamaged
		}

		select {
		case limit <- struct{}{}:
		case <-ctx.Done():
			return ctx.Err()
		}

		work.Go(func() {
			defer func() { <-limit }()
			queue(ctx, out, wire.AppendReply(nil, p.handleForwarded(ctx, from, payload)))
		})
		return nil
	})
}

func (p *Port) handleForwarded(ctx context.Context, from string, payload []byte) wire.Reply {
	request, err := wire.ParseRequest(payload)
	if err != nil {
		p.cfg.Log.Warn("failed to decode forwarded command", "node", from, "err", err)
		return wire.Reply{ID: request.ID, Outcome: wire.Unreadable}
	}

	ctx, cancel := context.WithTimeout(ctx, request.Timeout)
	defer cancel()

	reply := p.cfg.Forwarded(ctx, from, request)
	reply.ID = request.ID
	return reply
}
