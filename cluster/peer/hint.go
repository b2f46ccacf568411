// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"net"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

// hintQueue is how many hints wait for one peer; more are dropped.
const hintQueue = 256

// How long to wait before the next attempt to reach a peer.
const (
	minRetry = 100 * time.Millisecond
	maxRetry = time.Second
)

// Hint broadcasts an ephemeral message. It never blocks, and drops the message for peers whose
// queue is full.
func (p *Port) Hint(h wire.Hint) error {
	if err := wire.CheckHint(h); err != nil {
		return err
	}

	frame := wire.AppendHint(nil, h)
	p.mu.Lock()
	defer p.mu.Unlock()

	for _, n := range p.peers {
		select {
		case n.hints <- frame:
		default:
		}
	}
	return nil
}

// sendHints connects to the peer as soon as there is a hint, and again after a failure.
func (n *remote) sendHints() {
	wait := minRetry
	for {
		var first []byte
		select {
		case first = <-n.hints:
		case <-n.ctx.Done():
			return
		}

		conn, err := n.port.dial(n.ctx, n.id, hintByte)
		if err == nil {
			wait = minRetry
			err = exchangeFrames(n.ctx, conn, first, n.hints, n.hintsRefused)
		}
		if n.ctx.Err() != nil {
			return
		}

		n.port.cfg.Log.Debug("failed to notify peer", "node", n.id, "err", err)
		if !lifetime.Sleep(n.ctx, wait) {
			return
		}

		wait = min(2*wait, maxRetry)
		discard(n.hints) // they are too old
	}
}

// hintsRefused handles a refusal, the only frame that comes back for hints. The peer may say that
// this node was removed from the desk.
func (n *remote) hintsRefused(_ context.Context, kind wire.Kind, why []byte) error {
	if kind != wire.RefusalKind {
		return wire.ErrDamaged
	}
	if string(why) != convertingText { // which that node reports itself
		n.port.cfg.Log.Warn("peer rejected this node", "node", n.id, "why", string(why))
	}
	if string(why) == removedText && n.port.cfg.Removed != nil {
		n.port.cfg.Removed(n.id)
	}
	return ErrRefused
}

// serveHints reads a peer's hints until the connection ends.
func (p *Port) serveHints(conn net.Conn, from string) error {
	return readFrames(p.ctx, conn, func(_ context.Context, kind wire.Kind, payload []byte) error {
		h, err := wire.ParseHint(payload)
		if kind != wire.HintKind || err != nil {
			return wire.ErrDamaged
		}
		p.cfg.Hinted(from, h)
		return nil
	})
}
