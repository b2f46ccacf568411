// SPDX-License-Identifier: Apache-2.0

package web

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"
)

// Server timeouts.
const (
	headerTimeout   = 10 * time.Second
	idleTimeout     = 2 * time.Minute
	shutdownTimeout = 5 * time.Second // for requests in progress when the node stops
)

// RegisterLongLived registers a long-lived response, such as an event stream, long poll or WebSocket, and lifts
// its deadlines. ctx is cancelled with its parent or when the server stops. The caller must call
// release, since shutdown waits for it. ok is false if the server is already stopping.
func (s *Server) RegisterLongLived(parent context.Context, w http.ResponseWriter) (ctx context.Context, release func(), ok bool) {
	s.holdMu.Lock()
	defer s.holdMu.Unlock()

	if s.stopping.Err() != nil {
		return nil, nil, false
	}

	s.streams.Add(1)
	s.metrics.streams.Inc()
	rc := http.NewResponseController(w)

	// Ignore errors: httptest.ResponseRecorder does not support deadlines.
	_ = rc.SetReadDeadline(time.Time{})
	_ = rc.SetWriteDeadline(time.Time{})
	ctx, cancel := context.WithCancel(parent)
	disarm := context.AfterFunc(s.stopping, cancel)

	return ctx, func() {
		disarm()
		cancel()
		s.metrics.streams.Dec()
		s.streams.Done()
	}, true
}

// maxHeader limits the size of the request line and headers. An FAQ query can have 4,000 non-ASCII
// characters, which take up to nine bytes each when percent-encoded.
const maxHeader = 48 << 10

// Run serves on the listeners until ctx ends or one of them fails. Then it shuts down: /readyz
// answers 503, streams end, so that their clients go to another node, and requests in progress get
// five seconds.
func (s *Server) Run(ctx context.Context, listeners ...net.Listener) error {
	base, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()

	srv := &http.Server{
		Handler:           s.Handler(),
		ReadHeaderTimeout: headerTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeader,
		HTTP2:             &http.HTTP2Config{MaxReadFrameSize: maxFrame},
		ConnState:         trackState,
		BaseContext: func(l net.Listener) context.Context {
			return context.WithValue(base, metricsKey{}, l.(pendingListener).Listener == s.cfg.MetricsOn)
		},
		ErrorLog: slog.NewLogLogger(s.log.Handler(), slog.LevelDebug),
	}

	serving, fail := context.WithCancel(ctx)
	defer fail()

	failures := make([]error, len(listeners))
	var listening sync.WaitGroup
	for i, l := range listeners {
		listening.Go(func() {
			if err := srv.Serve(pendingListener{l, s.pending}); !errors.Is(err, http.ErrServerClosed) {
				failures[i] = err
				fail()
			}
		})
	}

	<-serving.Done()
	s.Stop()
	grace, done := context.WithTimeout(base, shutdownTimeout)
	defer done()

	err := srv.Shutdown(grace)
	if err != nil {
		err = srv.Close()
	}

	cancel()
	s.streams.Wait()
	listening.Wait()
	return errors.Join(append(failures, err)...)
}

// Stop ends the streams and makes /readyz answer 503. Run calls it; calling it twice is harmless.
func (s *Server) Stop() {
	s.holdMu.Lock()
	defer s.holdMu.Unlock()
	s.stop()
}
