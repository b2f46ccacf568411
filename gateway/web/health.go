// SPDX-License-Identifier: Apache-2.0

package web

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// metrics are the server's own metrics.
type metrics struct {
	requests *prometheus.CounterVec
	took     *prometheus.HistogramVec
	streams  prometheus.Gauge
	page     http.Handler // shows all of the registry
}

func newMetrics(reg *prometheus.Registry) *metrics {
	registered := promauto.With(reg)
	return &metrics{
		requests: registered.NewCounterVec(prometheus.CounterOpts{
			Name: "refdesk_http_requests_total", Help: "HTTP requests answered, by route and status.",
		}, []string{"route", "status"}),
		took: registered.NewHistogramVec(prometheus.HistogramOpts{
			Name: "refdesk_http_request_seconds", Help: "Time to answer, streams included.",
			Buckets: []float64{.001, .005, .02, .1, .5, 2, 10, 60},
		}, []string{"route"}),
		streams: registered.NewGauge(prometheus.GaugeOpts{
			Name: "refdesk_http_streams", Help: "Sockets, event streams and long polls open now.",
		}),
		page: promhttp.HandlerFor(reg, promhttp.HandlerOpts{}),
	}
}

func (m *metrics) request(route string, status int, took time.Duration) {
	m.requests.WithLabelValues(route, strconv.Itoa(status)).Inc()
	m.took.WithLabelValues(route).Observe(took.Seconds())
}

// NotReady is the reason why a node can't commit, in words for whoever probes it.
type NotReady string

func (e NotReady) Error() string { return string(e) }

// NodeHeader is the header in which /healthz names the node that answers. With it the desk finds out which node its shared address leads to.
const NodeHeader = "Refdesk-Node"

// showHealth handles /healthz: it says that the process answers, and under the patrons' host name which node it is.
func (s *Server) showHealth(w http.ResponseWriter, r *http.Request) {
	if s.cfg.ID != "" && s.kindOf(r.Host) == patronHost {
		w.Header().Set(NodeHeader, s.cfg.ID)
	}
	probe(w, http.StatusOK, "ok")
}

// showReadiness handles /readyz: it says that this node answers requests and can commit, or else is 503 and says why.
func (s *Server) showReadiness(w http.ResponseWriter, r *http.Request) {
	err := s.ready(r.Context())
	if err == nil {
		probe(w, http.StatusOK, "ready")
		return
	}
	w.Header().Set("Retry-After", "1")
	text := "not ready"
	if why, ok := errors.AsType[NotReady](err); ok {
		text += ": " + string(why)
	}
	probe(w, http.StatusServiceUnavailable, text)
}

// showMetrics handles /metrics.
func (s *Server) showMetrics(w http.ResponseWriter, r *http.Request) {
	switch {
	case s.cfg.MetricsOn != nil && !onMetricsListener(r):
		s.WriteProblem(w, r, NewProblem(http.StatusForbidden, CodeForbidden, "Metrics have an address of their own (http.metrics_listen)."))
	case !s.mayReadMetrics(r):
		s.WriteProblem(w, r, NewProblem(http.StatusForbidden, CodeForbidden, "Metrics are not for this network."))
	default:
		s.metrics.page.ServeHTTP(w, r)
	}
}

// metricsKey is the key under which a request's context says whether it came by Config.MetricsOn.
type metricsKey struct{}

func onMetricsListener(r *http.Request) bool { return r.Context().Value(metricsKey{}) == true }

// mayReadMetrics reports whether a request comes from one of the listed networks. A proxy has to be trusted, and say for whom it asks; one
// that adds no header at all can't be told from a program on its machine.
func (s *Server) mayReadMetrics(r *http.Request) bool {
	cfg := s.env.Load().cfg
	if r.Header.Get("X-Forwarded-For") == "" || !contains(cfg.TrustedProxies, peerAddr(r)) {
		for _, sign := range []string{"X-Forwarded-For", "X-Forwarded-Proto", "X-Forwarded-Host", "X-Real-IP", "Forwarded", "Via"} {
			if r.Header.Get(sign) != "" {
				return false
			}
		}
	}
	return contains(cfg.MetricsFrom, s.Address(r))
}

func (s *Server) ready(ctx context.Context) error {
	if s.stopping.Err() != nil {
		return http.ErrServerClosed
	}
	if s.cfg.Ready != nil {
		ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
		defer cancel()
		if err := s.cfg.Ready(ctx); err != nil {
			return err
		}
	}
	if !s.isOpen() {
		return NotReady("this node is starting")
	}
	return nil
}

func probe(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	// An error means that the client has hung up.
	_, _ = io.WriteString(w, text+"\n")
}
