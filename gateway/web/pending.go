// SPDX-License-Identifier: Apache-2.0

package web

import (
	"container/list"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
)

// maxPending limits the connections that are in a TLS handshake or have unfinished request headers.
// It leaves room for all the clients of a busy node to reconnect at once.
const maxPending = 2048

// pendingSet holds the connections of all listeners that are waiting for a handshake or headers. When
// it is full it closes the oldest, whereas limit.Slots would refuse the newest and so let slow
// clients lock everybody out. It ignores IP addresses, because a proxy or a campus has only one.
type pendingSet struct {
	limit   int
	log     *slog.Logger
	warning rate.Sometimes

	mu    sync.Mutex
	conns list.List // of *conn, oldest first
}

func newPendingSet(limit int, log *slog.Logger) *pendingSet {
	return &pendingSet{limit: limit, log: log, warning: rate.Sometimes{Interval: time.Minute}}
}

// add counts c, unless it is already counted or closed.
func (p *pendingSet) add(c *conn) {
	var oldest *conn
	p.mu.Lock()
	if c.entry == nil && !c.closed {
		c.entry = p.conns.PushBack(c)
	}
	if p.conns.Len() > p.limit {
		oldest = p.conns.Front().Value.(*conn)
		p.removeLocked(oldest, true)
	}
	p.mu.Unlock()

	if oldest != nil {
		p.warning.Do(func() {
			p.log.Warn("too many http connections with unfinished headers; closing the oldest", "limit", p.limit)
		})
		_ = oldest.socket.Close() // its goroutine then fails and cleans up
	}
}

// remove stops counting c. If closed is set, c is never counted again.
func (p *pendingSet) remove(c *conn, closed bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.removeLocked(c, closed)
}

func (p *pendingSet) removeLocked(c *conn, closed bool) {
	c.closed = c.closed || closed
	if c.entry != nil {
		p.conns.Remove(c.entry)
		c.entry = nil
	}
}

// pendingListener counts each new connection as pending.
type pendingListener struct {
	net.Listener
	pending *pendingSet
}

// Accept implements net.Listener.
func (l pendingListener) Accept() (net.Conn, error) {
	accepted, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}

	c := &conn{Conn: accepted, socket: accepted, pending: l.pending}
	var result net.Conn = c
	if secure, ok := accepted.(*tls.Conn); ok {
		c.socket = secure.NetConn()
		result = &tlsConn{conn: c, tls: secure}
	}

	l.pending.add(c)
	return result, nil
}

// conn is a connection that is in a pendingSet while it waits for the headers of an HTTP/1 request.
type conn struct {
	net.Conn
	socket  net.Conn // below TLS, so that closing it writes no alert and can't block
	pending *pendingSet
	idle    atomic.Bool // between two HTTP/1 requests

	// Guarded by pending.mu.
	entry  *list.Element // nil unless the connection is counted
	closed bool
}

// trackState is the server's ConnState hook. HTTP/1 reports StateActive when it has read the headers.
func trackState(nc net.Conn, state http.ConnState) {
	c, _ := nc.(*conn)
	if secure, ok := nc.(*tlsConn); ok {
		if secure.frames != nil {
			return // in HTTP/2 the states describe streams, and say nothing about headers
		}
		c = secure.conn
	}

	c.idle.Store(state == http.StateIdle)
	if state == http.StateActive {
		c.pending.remove(c, false)
	}
}

// SetReadDeadline also notices the start of a later request, for which net/http has no hook: that is
// when it replaces the idle timeout with the header timeout. Watching Read would miss a pipelined
// request, which is already buffered.
func (c *conn) SetReadDeadline(t time.Time) error {
	if c.idle.Load() && time.Until(t) <= headerTimeout {
		c.pending.add(c)
	}
	return c.Conn.SetReadDeadline(t)
}

// CloseWrite lets net/http deliver an error response to a client that is still sending.
func (c *conn) CloseWrite() error {
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.pending.remove(c, true)
	return c.Conn.Close()
}

// tlsConn is a conn with the methods by which net/http recognises TLS. It also handles HTTP/2.
type tlsConn struct {
	*conn
	tls    *tls.Conn
	frames *frameScanner // nil unless the handshake chose HTTP/2
}

// ConnectionState returns the result of the handshake.
func (c *tlsConn) ConnectionState() tls.ConnectionState { return c.tls.ConnectionState() }

// HandshakeContext runs the TLS handshake. net/http calls it once, before any Read.
func (c *tlsConn) HandshakeContext(ctx context.Context) error {
	if err := c.tls.HandshakeContext(ctx); err != nil {
		return err
	}

	switch c.ConnectionState().NegotiatedProtocol {
	case "", "http/1.1":
	case "h2":
		c.frames = newFrameScanner(c.setReadingHeaders)
	default:
		return errors.New("the negotiated protocol is not HTTP") // an ACME challenge ends here
	}
	return nil
}

// Read implements net.Conn.
func (c *tlsConn) Read(p []byte) (int, error) {
	n, err := c.tls.Read(p)
	if c.frames != nil {
		c.frames.scan(p[:n])
	}
	return n, err
}

// setReadingHeaders counts an HTTP/2 connection while it reads headers. It also sets the header
// timeout, which net/http applies only to HTTP/1.
func (c *tlsConn) setReadingHeaders(reading bool) {
	var deadline time.Time
	if reading {
		c.pending.add(c.conn)
		deadline = time.Now().Add(headerTimeout)
	} else {
		c.pending.remove(c.conn, false)
	}
	_ = c.tls.SetReadDeadline(deadline) // fails only if closed
}
