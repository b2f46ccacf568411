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

// silence is how long a connection may say nothing at all. A mail server speaks as soon as it was greeted.
const silence = 30 * time.Second

// limitedListener accepts no more than so many connections at a time; the next ones wait. One network has a quarter of them,
// so that it can't keep others out; more of it are told to come later. Close ends those that are open as well: go-smtp knows a
// connection only some time after it was accepted.
type limitedListener struct {
	net.Listener
	share int // of one network

	mu       sync.Mutex
	closed   bool
	open     map[*slotConn]bool
	networks map[netip.Prefix]int
	wg       sync.WaitGroup
}

func newLimitedListener(l net.Listener, n int) *limitedListener {
	return &limitedListener{Listener: netutil.LimitListener(l, n), share: max(1, n/4), open: map[*slotConn]bool{}, networks: map[netip.Prefix]int{}}
}

// Accept waits for a free place first.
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

// admit gives a connection the place that was kept for it; nil if its network has its share, or the listener is closed.
func (l *limitedListener) admit(c net.Conn) *slotConn {
	s := &slotConn{Conn: c, l: l, network: networkOf(peerOf(c.RemoteAddr())), silentUntil: time.Now().Add(silence)}
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.closed:
		return nil
	case l.networks[s.network] >= l.share:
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

// Close closes everything.
func (l *limitedListener) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	for c := range l.open {
		_ = c.Conn.Close() // its session sees that and closes it properly
	}
	return l.Listener.Close()
}

func (l *limitedListener) wait() { l.wg.Wait() }

// slotConn is a connection that holds a place. Its methods are called by one goroutine, but for Close.
type slotConn struct {
	net.Conn
	l           *limitedListener
	network     netip.Prefix
	silentUntil time.Time // zero once it has said something
}

// Read ends the time in which the connection has to say something.
func (c *slotConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if n > 0 {
		c.silentUntil = time.Time{}
	}
	return n, err
}

// SetReadDeadline gives a connection that has said nothing yet no more time than silence.
func (c *slotConn) SetReadDeadline(t time.Time) error {
	if !c.silentUntil.IsZero() && t.After(c.silentUntil) {
		t = c.silentUntil
	}
	return c.Conn.SetReadDeadline(t)
}

func (c *slotConn) Close() error {
	c.l.mu.Lock()
	defer c.l.mu.Unlock()
	if c.l.open[c] {
		delete(c.l.open, c)
		if c.l.networks[c.network]--; c.l.networks[c.network] == 0 {
			delete(c.l.networks, c.network)
		}
		defer c.l.wg.Done()
	}
	return c.Conn.Close()
}
