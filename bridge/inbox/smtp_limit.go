// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"io"
	"net"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/net/netutil"
)

// firstCommandTimeout is how long a new client may stay silent. Real MTAs respond to the greeting
// immediately.
const firstCommandTimeout = 30 * time.Second

// limitedListener limits concurrent connections. One network may use a quarter of the slots, so
// that it cannot starve others, and gets a 421 beyond that. Close also closes open connections,
// because go-smtp registers them only some time after Accept.
type limitedListener struct {
	net.Listener
	maxPerNetwork int

	mu       sync.Mutex
	closed   bool
	open     map[*slotConn]bool
	networks map[netip.Prefix]int
	wg       sync.WaitGroup
}

func newLimitedListener(l net.Listener, n int) *limitedListener {
	return &limitedListener{
		Listener:      netutil.LimitListener(l, n),
		maxPerNetwork: max(1, n/4),
		open:          map[*slotConn]bool{},
		networks:      map[netip.Prefix]int{},
	}
}

// Accept blocks until a slot is free and a client is admitted.
func (l *limitedListener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if s := l.admit(c); s != nil {
			return s, nil
		}
		_ = c.Close()
	}
}

// admit registers a connection. It returns nil if its network is at the limit or the listener is
// closed.
func (l *limitedListener) admit(c net.Conn) *slotConn {
	s := &slotConn{Conn: c, l: l, network: networkOf(peerOf(c.RemoteAddr())), firstDeadline: time.Now().Add(firstCommandTimeout)}
	l.mu.Lock()
	defer l.mu.Unlock()

	switch {
	case l.closed:
		return nil
	case l.networks[s.network] >= l.maxPerNetwork:
		_ = c.SetWriteDeadline(time.Now().Add(time.Second)) // so short a line fits into the socket's buffer
		_, _ = io.WriteString(c, "421 4.7.0 Too many connections from your network, please come back later\r\n")
		return nil
	}

	l.open[s] = true
	l.networks[s.network]++
	l.wg.Add(1)
	return s
}

// networkOf is the /24 of an IPv4 address, the /64 of an IPv6 one.
func networkOf(a netip.Addr) netip.Prefix {
	bits := 64
	if a.Is4() {
		bits = 24
	}
	p, _ := a.Prefix(bits) // the bits fit the address
	return p
}

// Close closes the listener and all open connections.
func (l *limitedListener) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	for c := range l.open {
		_ = c.Conn.Close() // the session then fails and releases the slot
	}
	return l.Listener.Close()
}

func (l *limitedListener) wait() { l.wg.Wait() }

// slotConn is a connection that occupies a slot. Only Close is safe for concurrent use.
type slotConn struct {
	net.Conn
	l             *limitedListener
	network       netip.Prefix
	firstDeadline time.Time // zero once data has arrived
}

// Read lifts the first-command deadline once data arrives.
func (c *slotConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if n > 0 {
		c.firstDeadline = time.Time{}
	}
	return n, err
}

// SetReadDeadline caps t at the first-command deadline, if that still applies.
func (c *slotConn) SetReadDeadline(t time.Time) error {
	if !c.firstDeadline.IsZero() && t.After(c.firstDeadline) {
		t = c.firstDeadline
	}
	return c.Conn.SetReadDeadline(t)
}

func (c *slotConn) Close() error {
	c.l.mu.Lock()
	defer c.l.mu.Unlock()

	if c.l.open[c] {
		delete(c.l.open, c)
		c.l.networks[c.network]--
		if c.l.networks[c.network] == 0 {
			delete(c.l.networks, c.network)
		}
		defer c.l.wg.Done()
	}

	return c.Conn.Close()
}
