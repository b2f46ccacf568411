// SPDX-License-Identifier: Apache-2.0

package web

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestMetricsRejectProxyWithoutForwardedFor(t *testing.T) {
	f := newServer(t)
	for _, header := range []string{"X-Forwarded-Proto", "X-Real-IP", "Forwarded", "Via"} {
		r := httptest.NewRequestWithContext(t.Context(), "GET", "http://127.0.0.1/metrics", nil)
		r.RemoteAddr = "127.0.0.1:1"
		r.Header.Set(header, "x")
		if resp := send(f, r); resp.StatusCode != http.StatusForbidden {
			t.Errorf("with %s: %d", header, resp.StatusCode)
		}
	}
}

func TestMetricsOnTheirOwnListener(t *testing.T) {
	listen := func() net.Listener {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		return l
	}

	pages := listen()
	metrics := listen()
	f := newServer(t)
	f.cfg.MetricsOn = metrics
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- f.Run(ctx, pages, metrics) }()

	for url, want := range map[string]int{
		metrics.Addr().String() + "/metrics": 200, metrics.Addr().String() + "/widget.js": 404,
		pages.Addr().String() + "/metrics": 403, pages.Addr().String() + "/healthz": 200,
	} {
		resp, err := http.Get("http://" + url)
		if err != nil {
			t.Error(err)
			continue
		}

		_ = resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("%s: %d, want %d", url, resp.StatusCode, want)
		}
	}

	stop()
	if err := <-done; err != nil {
		t.Error(err)
	}
}
