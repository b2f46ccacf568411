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

// Times of the server.
const (
	headerTime = 10 * time.Second
	idleTime   = 2 * time.Minute
	stopTime   = 5 * time.Second // for requests in progress when the node stops
)

// Hold registers a long-lived answer, such as an event stream, a long poll or a socket, and lifts its deadlines. The context ends with its
// parent, or when the server stops. The caller must call release: the server waits for it. If the server is stopping ok is false.
func (s *Server) Hold(parent context.Context, w http.ResponseWriter) (ctx context.Context, release func(), ok bool) {
	s.holdMu.Lock()
	defer s.holdMu.Unlock()
	if s.stopping.Err() != nil {
		return nil, nil, false
	}
	s.streams.Add(1)
	s.metrics.streams.Inc()
	rc := http.NewResponseController(w)
	// Recorders in tests have no deadlines; real connections do.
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

// maxHeader is the size limit of a request's first line and headers. An FAQ search has its question in the first line, where
// 4,000 letters beyond ASCII take up to nine bytes each.
const maxHeader = 48 << 10

// Run serves on the listeners until ctx ends or one of them fails. Then it shuts down: /readyz answers 503, streams end, so
// that their clients go to another node, and requests in progress get five seconds.
func (s *Server) Run(ctx context.Context, listeners ...net.Listener) error {
	base, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	srv := &http.Server{
		Handler:           s.Handler(),
		ReadHeaderTimeout: headerTime,
		IdleTimeout:       idleTime,
		MaxHeaderBytes:    maxHeader,
		BaseContext: func(l net.Listener) context.Context {
			return context.WithValue(base, metricsKey{}, l == s.cfg.MetricsOn)
		},
		ErrorLog: slog.NewLogLogger(s.log.Handler(), slog.LevelDebug),
	}
	serving, fail := context.WithCancel(ctx)
	defer fail()
	failures := make([]error, len(listeners))
	var listening sync.WaitGroup
	for i, l := range listeners {
		listening.Go(func() {
			if err := srv.Serve(l); !errors.Is(err, http.ErrServerClosed) {
				failures[i] = err
				fail()
			}
		})
	}
	<-serving.Done()
	s.Stop()
	grace, done := context.WithTimeout(base, stopTime)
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
