// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/hashicorp/raft"
)

// Address is a node's Raft address, which is its ID. Host and port are resolved separately, so a
// node can move without a Raft configuration change.
type Address string

// Network returns the name of the address family.
func (Address) Network() string { return "refdesk" }

// String returns the node's id.
func (a Address) String() string { return string(a) }

// Raft returns the stream layer for Raft's network transport.
func (p *Port) Raft() raft.StreamLayer { return &streamLayer{p} }

type streamLayer struct{ p *Port }

// Accept waits for the next connection that another node's raft has made.
func (l *streamLayer) Accept() (net.Conn, error) {
	select {
	case c := <-l.p.raft:
		return c, nil
	case <-l.p.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Dial opens a Raft connection to the node with the given ID. Closing the port closes it, since a
// leader with a hung disk would otherwise keep sending heartbeats.
func (l *streamLayer) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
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

// tracked registers conn's underlying connection, raw, to be closed with the port.
func (l *streamLayer) tracked(conn, raw net.Conn) (net.Conn, error) {
	if !l.p.track(raw) {
		return nil, errors.Join(net.ErrClosed, raw.Close())
	}
	return &closeNotifier{Conn: conn, done: func() { l.p.untrack(raw) }}, nil
}

// dialSelf connects this node's raft to itself, without the network.
func (l *streamLayer) dialSelf(ctx context.Context) (net.Conn, error) {
	here, there := net.Pipe()
	select {
	case l.p.raft <- there:
		return l.tracked(here, here)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// Close does nothing. The Port owns the listener.
func (l *streamLayer) Close() error { return nil }

// Addr returns this node's id.
func (l *streamLayer) Addr() net.Addr { return Address(l.p.cfg.ID) }
