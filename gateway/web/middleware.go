// SPDX-License-Identifier: Apache-2.0

package web

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"runtime/debug"
	"strings"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// Handler returns the handler of all requests.
func (s *Server) Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := time.Now()
		rw := &responseWriter{ResponseWriter: w}
		s.serve(rw, r)
		s.logRequest(rw, r, time.Since(start))
	})
}

// serve handles health checks, metrics and ACME challenges, which may use any host name, and
// dispatches all other requests.
func (s *Server) serve(w *responseWriter, r *http.Request) {
	defer s.recoverPanic(w, r)
	s.setSecurityHeaders(w.Header(), r)

	switch get := r.Method == http.MethodGet || r.Method == http.MethodHead; {
	case get && r.URL.Path == "/metrics":
		s.showMetrics(w, r)
	case onMetricsListener(r):
		writeProbe(w, http.StatusNotFound, "only /metrics is served here")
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

// dispatch passes a request to its host's mux. It returns an error if the request is rejected
// first.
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
		detail := strings.TrimSpace("This desk does not serve that host name. " + s.cfg.WrongHostAdvice)
		return NewProblem(http.StatusMisdirectedRequest, CodeHost, detail)
	}
	if s.isMisdirectedSignInLink(r) {
		return NewProblem(http.StatusMisdirectedRequest, CodeHost,
			"This sign-in link did not reach the staff host. A reverse proxy must pass the Host header on: "+
				"nginx needs “proxy_set_header Host $host”, and Apache “ProxyPreserveHost On”.")
	}

	mux.routes.ServeHTTP(w, r)
	return nil
}

// isOpen reports whether the node is ready for requests (Config.Open).
func (s *Server) isOpen() bool { return s.cfg.Open == nil || lifetime.IsClosed(s.cfg.Open) }

// responseWriter records the response's status and size for logRequest and recoverPanic.
type responseWriter struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (rw *responseWriter) WriteHeader(status int) {
	if rw.status < 200 {
		rw.status = status
	}
	rw.ResponseWriter.WriteHeader(status)
}

func (rw *responseWriter) Write(b []byte) (int, error) {
	rw.status = cmp.Or(rw.status, http.StatusOK)
	n, err := rw.ResponseWriter.Write(b)
	rw.bytes += int64(n)
	return n, err
}

// Unwrap lets http.ResponseController reach the connection (deadlines, flush, hijack).
func (rw *responseWriter) Unwrap() http.ResponseWriter { return rw.ResponseWriter }

// statusClientClosed is logged when the client disconnects before the response, as in nginx. It is
// never sent.
const statusClientClosed = 499

// logRequest counts and logs a request. It logs the route, never path, query, client address or
// headers, which may contain tokens, personal data or texts.
func (s *Server) logRequest(rw *responseWriter, r *http.Request, took time.Duration) {
	if rw.status >= 500 && errors.Is(r.Context().Err(), context.Canceled) {
		rw.status = statusClientClosed
	}

	route := cmp.Or(r.Pattern, "none")
	s.metrics.observeRequest(route, rw.status, took)

	level := slog.LevelDebug
	switch {
	case rw.status == http.StatusServiceUnavailable && r.URL.Path == "/readyz": // an answer, not a failure
	case rw.status >= 500 && rw.status != http.StatusNotImplemented:
		level = slog.LevelWarn
	case rw.status >= 400:
		level = slog.LevelInfo
	}

	s.log.LogAttrs(r.Context(), level, "http request",
		slog.String("method", methodName(r.Method)), slog.String("route", route), slog.Int("status", rw.status),
		slog.Int64("bytes", rw.bytes), slog.Duration("took", took))
}

// methodName returns a known method or "other", so that clients can't put their own text into the log.
func methodName(m string) string {
	switch m {
	case http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut,
		http.MethodPatch, http.MethodDelete, http.MethodOptions:
		return m
	}
	return "other"
}

// recoverPanic must be deferred. It turns a panic into a 500, or aborts the connection if the
// response has already started.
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
