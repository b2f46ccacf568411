// SPDX-License-Identifier: Apache-2.0

package web

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"runtime/debug"
	"time"

	"refdesk/cluster/lifetime"
)

// Handler returns the handler of all requests.
func (s *Server) Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := time.Now()
		a := &responseWriter{ResponseWriter: w}
		s.answer(a, r)
		s.logRequest(a, r, time.Since(start))
	})
}

// answer answers probes, which may use any host name, and dispatches all other requests.
func (s *Server) answer(w *responseWriter, r *http.Request) {
	defer s.recoverPanic(w, r)
	s.setSecurityHeaders(w.Header(), r)
	switch get := r.Method == http.MethodGet || r.Method == http.MethodHead; {
	case get && r.URL.Path == "/metrics":
		s.showMetrics(w, r)
	case onMetricsListener(r):
		probe(w, http.StatusNotFound, "only /metrics is here")
	case get && r.URL.Path == "/healthz":
		s.showHealth(w, r)
	case get && r.URL.Path == "/readyz":
		s.showReadiness(w, r)
	case get && s.cfg.AnswerChallenge != nil && s.cfg.AnswerChallenge(w, r):
	default:
		if err := s.dispatch(w, r); err != nil {
			s.WriteProblem(w, r, err)
		}
	}
}

// dispatch passes a request to the mux of its host name, or returns why it is refused.
func (s *Server) dispatch(w http.ResponseWriter, r *http.Request) error {
	if answered, err := s.cors(w, r); answered || err != nil {
		return err
	}
	if !s.isOpen() {
		return Unavailable(time.Second, "This node is starting; try again, here or on another node.")
	}

	setDeadlines(w, r)
	mux := s.muxes[s.kindOf(r.Host)]
	if mux == nil {
		return NewProblem(http.StatusMisdirectedRequest, CodeHost, "This desk does not go by that host name.")
	}
	mux.routes.ServeHTTP(w, r)
	return nil
}

// isOpen reports whether the node is ready for requests (Config.Open).
func (s *Server) isOpen() bool { return s.cfg.Open == nil || lifetime.Closed(s.cfg.Open) }

// responseWriter records status and size of an answer, for logRequest and recoverPanic.
type responseWriter struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (a *responseWriter) WriteHeader(status int) {
	if a.status < 200 {
		a.status = status
	}
	a.ResponseWriter.WriteHeader(status)
}

func (a *responseWriter) Write(b []byte) (int, error) {
	a.status = cmp.Or(a.status, http.StatusOK)
	n, err := a.ResponseWriter.Write(b)
	a.bytes += int64(n)
	return n, err
}

// Unwrap lets http.ResponseController reach the connection (deadlines, flush, hijack).
func (a *responseWriter) Unwrap() http.ResponseWriter { return a.ResponseWriter }

// clientGone is the status logged for a request whose client left before the answer, as in nginx. It is never sent.
const clientGone = 499

// logRequest counts and logs a request. It logs the route, never path, query, client address or headers, which may contain
// tokens, personal data or texts.
func (s *Server) logRequest(a *responseWriter, r *http.Request, took time.Duration) {
	if a.status >= 500 && errors.Is(r.Context().Err(), context.Canceled) {
		a.status = clientGone
	}
	route := cmp.Or(r.Pattern, "none")
	s.metrics.request(route, a.status, took)
	level := slog.LevelDebug
	switch {
	case a.status >= 500 && a.status != http.StatusNotImplemented:
		level = slog.LevelWarn
	case a.status >= 400:
		level = slog.LevelInfo
	}
	s.log.LogAttrs(r.Context(), level, "http request",
		slog.String("method", methodName(r.Method)), slog.String("route", route), slog.Int("status", a.status),
		slog.Int64("bytes", a.bytes), slog.Duration("took", took))
}

// methodName returns a known method or "other", so that clients can't put their own text into the log.
func methodName(m string) string {
	switch m {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions:
		return m
	}
	return "other"
}

// recoverPanic is deferred. It turns a panic into a 500, or closes the connection if the answer has begun.
func (s *Server) recoverPanic(w *responseWriter, r *http.Request) {
	v := recover()
	if v == nil {
		return
	}
	if v == http.ErrAbortHandler {
		panic(v)
	}
	s.log.ErrorContext(r.Context(), "http handler panicked", "route", r.Pattern, "panic", v, "stack", string(debug.Stack()))
	if w.status != 0 {
		panic(http.ErrAbortHandler)
	}
	s.WriteProblem(w, r, NewProblem(http.StatusInternalServerError, CodeInternal, "Something went wrong on our side."))
}
