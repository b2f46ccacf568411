// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/limit"
)

// Server serves XMPP streams. Its methods may be called concurrently.
type Server struct {
	cfg      Config
	auth     Authenticator
	handler  Handler
	log      *slog.Logger
	starttls *tls.Config
	direct   *tls.Config

	unauthenticated *limit.Slots // streams that have not signed in
	perNetwork      *limit.Slots // the same, by network
	accounts        accountLimiters
	buffers         bufferPool

	mu       sync.Mutex
	sessions map[string]*Session // bound, by ID
}

// Listener is a listening socket. Direct means that connections start with a TLS handshake
// (XEP-0368) instead of using STARTTLS.
type Listener struct {
	net.Listener
	Direct bool
}

// Run serves the listeners until ctx ends. Then it closes them, ends every stream with
// system-shutdown, and returns nil when all have ended. If a listener fails, everything ends and
// Run returns the error.
func (s *Server) Run(ctx context.Context, listeners ...Listener) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)

	var wg sync.WaitGroup
	for _, l := range listeners {
		wg.Go(func() {
			if err := s.accept(ctx, &wg, l); err != nil {
				stop(fmt.Errorf("listen for xmpp on %s: %w", l.Addr(), err))
			}
		})
	}

	<-ctx.Done()
	for _, l := range listeners {
		l.Close() // can only fail if already closed
	}

	wg.Wait()
	if err := context.Cause(ctx); !errors.Is(err, context.Canceled) && !errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return nil
}

// accept runs a listener's accept loop. It backs off on temporary errors such as EMFILE.
func (s *Server) accept(ctx context.Context, wg *sync.WaitGroup, l Listener) error {
	for wait := time.Duration(0); ; {
		conn, err := l.Accept()
		if err == nil {
			wait = 0
			wg.Go(func() { s.Serve(ctx, conn, l.Direct) })
			continue
		}

		if ctx.Err() != nil {
			return nil
		}

		var temporary interface{ Temporary() bool }
		if !errors.As(err, &temporary) || !temporary.Temporary() {
			return err
		}

		wait = min(max(2*wait, 5*time.Millisecond), time.Second)
		s.log.Warn("xmpp connection not accepted", "err", err)
		lifetime.Sleep(ctx, wait)
	}
}

// Serve serves one connection until it ends, and closes it. When ctx ends, the stream ends with
// system-shutdown.
func (s *Server) Serve(ctx context.Context, conn net.Conn, direct bool) {
	defer conn.Close()
	release, ok := s.unauthenticated.Take("")
	if !ok {
		s.log.Warn("too many xmpp streams before sign-in")
		return
	}
	defer release()

	network := remoteNetwork(conn)
	releaseNetwork, ok := s.perNetwork.Take(network)
	if !ok {
		s.log.Debug("too many xmpp streams before sign-in from one network", "network", network)
		return
	}
	defer releaseNetwork()

	if tcp, ok := conn.(*net.TCPConn); ok {
		tcp.SetKeepAliveConfig(net.KeepAliveConfig{
			Enable:   true,
			Idle:     30 * time.Second,
			Interval: 10 * time.Second,
			Count:    3,
		})
	}

	st := newStream(s, conn)
	stop := context.AfterFunc(ctx, st.interrupt)
	defer stop()

	session, err := st.negotiate(ctx, direct)
	if err != nil && !errors.Is(err, errResumed) {
		st.fail(ctx, err)
		return
	}

	release()
	releaseNetwork()
	stop()
	if session == nil { // a resumed session took over the connection
		<-st.released
		return
	}
	session.serve(ctx)
}

// remoteNetwork returns the peer's network prefix, the key for limiting unauthenticated streams.
func remoteNetwork(conn net.Conn) string {
	if a, ok := conn.RemoteAddr().(*net.TCPAddr); ok {
		return limit.Network(a.AddrPort().Addr()).String()
	}
	return ""
}

// Session returns the bound session with the given ID, or nil.
func (s *Server) Session(id string) *Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sessions[id]
}

func (s *Server) add(x *Session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sessions[x.id] = x
}

func (s *Server) remove(x *Session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.sessions, x.id)
}
