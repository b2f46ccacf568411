// SPDX-License-Identifier: Apache-2.0

package web

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"testing"
)

func TestReadinessProbeIsNotLogged(t *testing.T) {
	var log strings.Builder
	s := newServer(t, func(c *Config) {
		c.Log = slog.New(slog.NewTextHandler(&log, nil))
		c.Ready = func(context.Context) error { return NotReady("no majority") }
	})

	response := ask(t, s, http.MethodGet, "http://localhost/readyz", "")
	if response.StatusCode != http.StatusServiceUnavailable || log.Len() > 0 {
		t.Errorf("got status %d and the log %q, want 503 and nothing", response.StatusCode, &log)
	}
}
