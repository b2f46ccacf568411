// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
)

// relay forwards the connections of a client to a server, and can lose them as a change of networks does: the client notices, and the
// server goes on writing to nobody.
type relay struct {
	net.Listener
	t    testing.TB
	to   atomic.Pointer[string] // where new connections go
	work sync.WaitGroup

	mu   sync.Mutex
	open []*carried
}

// carried is a connection of the client with its other half.
type carried struct {
	client, server net.Conn
	lost           atomic.Bool  // what either side writes goes nowhere
	heard          atomic.Int64 // bytes that the client has written since then
}

// newRelay listens on loopback for connections to a TCP address. It ends with the test.
func newRelay(t testing.TB, to string) *relay {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	r := &relay{Listener: l, t: t}
	r.to.Store(&to)
	r.work.Go(func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", *r.to.Load())
			if err != nil {
				client.Close()
				continue
			}
			r.carry(&carried{client: client, server: server})
		}
	})
	t.Cleanup(func() {
		l.Close()
		r.mu.Lock()
		for _, c := range r.open {
			c.client.Close()
			c.server.Close()
		}
		r.mu.Unlock()
		r.work.Wait()
	})
	return r
}

func (r *relay) carry(c *carried) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.open = append(r.open, c)
	r.work.Go(func() { c.copy(c.server, c.client) })
	r.work.Go(func() { c.copy(c.client, c.server) })
}

// copy copies until an end is closed. A connection that is lost stays open at the server.
func (c *carried) copy(to, from net.Conn) {
	_, _ = io.Copy(writerFunc(func(p []byte) (int, error) {
		if !c.lost.Load() {
			return to.Write(p)
		}
		if from == c.client {
			c.heard.Add(int64(len(p)))
		}
		return len(p), nil
	}), from)
	if !c.lost.Load() {
		c.client.Close()
		c.server.Close()
	}
}

type writerFunc func([]byte) (int, error)

// Write implements io.Writer.
func (f writerFunc) Write(p []byte) (int, error) { return f(p) }

// lose drops what is sent on the open connections, without a sign to either side.
func (r *relay) lose() {
	r.t.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range r.open {
		c.lost.Store(true)
	}
}

// hangUp closes the client's ends of the lost connections.
func (r *relay) hangUp() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range r.open {
		if c.lost.Load() {
			c.client.Close()
		}
	}
}

// heard returns how many bytes the client has written since its connection was lost.
func (r *relay) heard() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := int64(0)
	for _, c := range r.open {
		n += c.heard.Load()
	}
	return int(n)
}
