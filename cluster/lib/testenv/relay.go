// SPDX-License-Identifier: Apache-2.0

package testenv

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"testing"
)

// Relay is a local TCP proxy that can simulate silent network failures. It is closed when the test
// ends.
type Relay struct {
	Addr string // where clients connect

	work       sync.WaitGroup
	generation atomic.Int64 // incremented by Silence; older connections drop their traffic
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

// RelayFrom is like NewRelay with an existing listener.
func RelayFrom(t testing.TB, l net.Listener, to string) *Relay {
	r := &Relay{Addr: l.Addr().String()}
	ctx, end := context.WithCancel(context.Background())
	context.AfterFunc(ctx, func() { _ = l.Close() })
	r.work.Go(func() { r.run(ctx, l, to) })
	t.Cleanup(r.work.Wait)
	t.Cleanup(end)
	return r
}

// Silence drops all traffic on the open connections without closing them. New connections work.
func (r *Relay) Silence() { r.generation.Add(1) }

func (r *Relay) run(ctx context.Context, l net.Listener, to string) {
	for {
		client, err := l.Accept()
		if err != nil {
			return
		}

		server, err := net.Dial("tcp", to)
		if err != nil {
			_ = client.Close()
			continue
		}

		generation := r.generation.Load()
		r.work.Go(func() { r.forward(ctx, client, server, generation) })
		r.work.Go(func() { r.forward(ctx, server, client, generation) })
	}
}

// forward copies one direction of a connection, until ctx ends.
func (r *Relay) forward(ctx context.Context, from, to net.Conn, generation int64) {
	context.AfterFunc(ctx, func() { _ = from.Close() })
	defer to.Close()

	buf := make([]byte, 32<<10)
	for {
		n, err := from.Read(buf)
		if r.generation.Load() != generation {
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
