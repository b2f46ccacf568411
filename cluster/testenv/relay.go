// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"testing"
)

// Relay is a proxy between clients and a server on this machine, like a network that can fail silently. It is closed when the
// test ends.
type Relay struct {
	Addr string // where clients connect

	work     sync.WaitGroup
	silences atomic.Int64 // a connection works as long as this is what it was at its beginning
}

// NewRelay returns a Relay to an address.
func NewRelay(t testing.TB, to string) *Relay {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return RelayFrom(t, l, to)
}

// RelayFrom is NewRelay for the connections of a listener.
func RelayFrom(t testing.TB, l net.Listener, to string) *Relay {
	r := &Relay{Addr: l.Addr().String()}
	ctx, end := context.WithCancel(context.Background())
	context.AfterFunc(ctx, func() { _ = l.Close() })
	r.work.Go(func() { r.run(ctx, l, to) })
	t.Cleanup(r.work.Wait)
	t.Cleanup(end)
	return r
}

// Silence stops all traffic on the open connections without closing them, as if somebody had pulled the cable. New connections
// work.
func (r *Relay) Silence() { r.silences.Add(1) }

func (r *Relay) run(ctx context.Context, l net.Listener, to string) {
	for {
		near, err := l.Accept()
		if err != nil {
			return
		}
		far, err := net.Dial("tcp", to)
		if err != nil {
			_ = near.Close()
			continue
		}
		silences := r.silences.Load()
		r.work.Go(func() { r.pass(ctx, near, far, silences) })
		r.work.Go(func() { r.pass(ctx, far, near, silences) })
	}
}

// pass copies one direction of a connection, until ctx ends.
func (r *Relay) pass(ctx context.Context, from, to net.Conn, silences int64) {
	context.AfterFunc(ctx, func() { _ = from.Close() })
	defer to.Close()
	buf := make([]byte, 32<<10)
	for {
		n, err := from.Read(buf)
		if r.silences.Load() != silences {
			<-ctx.Done()
			return
		}
		if n > 0 {
			if _, err := to.Write(buf[:n]); err != nil {
				return
			}
		}
		if err != nil {
			return
		}
	}
}
