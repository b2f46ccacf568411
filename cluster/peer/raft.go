// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/hashicorp/raft"
)

// Address is a node's address within raft: its id. Host and port are the configuration's business alone, so that a node
// can move without a change of raft's members.
type Address string

// Network returns the name of the address family.
func (Address) Network() string { return "refdesk" }

// String returns the node's id.
func (a Address) String() string { return string(a) }

// Raft returns the layer that raft's transport runs on.
func (p *Port) Raft() raft.StreamLayer { return &layer{p} }

type layer struct{ p *Port }

// Accept waits for the next connection that another node's raft has made.
func (l *layer) Accept() (net.Conn, error) {
	select {
	case c := <-l.p.raft:
		return c, nil
	case <-l.p.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Dial connects to the raft of a node, named by its id. The connection ends with the port at the latest: a leader that
// can't be shut down, because its disk hangs, would go on sending over it.
func (l *layer) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(l.p.ctx, timeout)
	defer cancel()
	if string(to) == l.p.cfg.ID {
		return l.dialSelf(ctx)
	}
	conn, err := l.p.dial(ctx, string(to), raftByte)
	if err != nil {
		return nil, err
	}
	return l.tracked(conn, conn.NetConn())
}

// tracked returns conn, and has the port close raw, on which it runs, at its end.
func (l *layer) tracked(conn, raw net.Conn) (net.Conn, error) {
	if !l.p.track(raw) {
		return nil, errors.Join(net.ErrClosed, raw.Close())
	}
	return &closeNotifier{Conn: conn, done: func() { l.p.untrack(raw) }}, nil
}

// dialSelf connects this node's raft to itself, without the network.
func (l *layer) dialSelf(ctx context.Context) (net.Conn, error) {
	here, there := net.Pipe()
	select {
	case l.p.raft <- there:
		return l.tracked(here, here)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Close is the port's business.
func (l *layer) Close() error { return nil }

// Addr returns this node's id.
func (l *layer) Addr() net.Addr { return Address(l.p.cfg.ID) }
