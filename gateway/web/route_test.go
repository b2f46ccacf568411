// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/limit"
)

func mount(m *Mux, pattern string, h http.HandlerFunc) {
	m.Mount(PublicRoute(pattern, SmallBody, HighRateLimit(), h))
}

func TestMountRequiresLimits(t *testing.T) {
	for _, tt := range []struct {
		name  string
		route Route
		want  any
	}{
		{"neither", Route{}, "web: route /x has no body limit"},
		{"rate only", Route{Rate: LowRateLimit()}, "web: route /x has no body limit"},
		{"body only", Route{Body: SmallBody}, "web: route /x has no rate limit"},
		{"both", Route{Body: SmallBody, Rate: LowRateLimit()}, nil},
		{"authenticated", Route{Body: SmallBody, Authenticated: true}, nil},
	} {
		t.Run(tt.name, func(t *testing.T) {
			defer func() {
				if got := recover(); got != tt.want {
					t.Errorf("got panic %v, want %v", got, tt.want)
				}
			}()

			tt.route.Pattern = "/x"
			new(Mux).Mount(tt.route)
		})
	}
}

func TestRouteRateIsPerNetwork(t *testing.T) {
	s := newServer(t, func(c *Config) {
		c.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("198.51.100.0/24")}
		c.CampusLimits = 3
	})
	served := 0
	count := func(http.ResponseWriter, *http.Request) { served++ }
	s.Patron().Mount(PublicRoute("/x", SmallBody, limit.NewBuckets(time.Hour, 2), count))

	for _, tt := range []struct {
		addr string
		want int
	}{{"192.0.2.1", 2}, {"192.0.2.2", 0}, {"203.0.113.1", 2}, {"198.51.100.1", 6}} {
		served = 0
		var last *http.Response
		for range 10 {
			r := httptest.NewRequestWithContext(t.Context(), "GET", "http://desk.example/x", nil)
			r.RemoteAddr = tt.addr + ":1234"
			last = send(s, r)
		}

		if served != tt.want {
			t.Errorf("%s: served %d requests, want %d", tt.addr, served, tt.want)
		}
		if last.StatusCode != http.StatusTooManyRequests || last.Header.Get("Retry-After") == "" {
			t.Errorf("%s: got %d %v, want 429 with Retry-After", tt.addr, last.StatusCode, last.Header)
		}
	}
}

func TestExpectContinueIsAnsweredWithoutWaiting(t *testing.T) {
	s := newServer(t)
	mount(s.Patron(), "/refuse", func(w http.ResponseWriter, _ *http.Request) {
		_ = http.NewResponseController(w).SetReadDeadline(time.Time{}) // waiting for the body would never end
		w.WriteHeader(http.StatusForbidden)
	})
	server := httptest.NewServer(s.Handler())
	defer server.Close()

	client := http.Client{Transport: &http.Transport{ExpectContinueTimeout: time.Hour}, Timeout: testenv.Timeout}
	defer client.CloseIdleConnections()

	for path, want := range map[string]int{"/refuse": http.StatusForbidden, "/api/v1/echo": http.StatusOK} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL+path, strings.NewReader("text"))
		if err != nil {
			t.Fatal(err)
		}
		r.Host = "desk.example"
		r.Header.Set("Expect", "100-continue")

		resp, err := client.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != want {
			t.Errorf("%s: got %d, want %d", path, resp.StatusCode, want)
		}
	}
}
