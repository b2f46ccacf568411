// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"
)

func TestPortProxyIsSharedAndReported(t *testing.T) {
	cfg := Config{PatronHosts: []string{"desk.example"}, PortProxies: []netip.Addr{netip.MustParseAddr("172.17.0.1")}}
	s, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}

	for _, step := range []struct {
		peer, browser string
		own, reported bool
	}{
		{"172.17.0.1:1", "a", false, false},
		{"172.17.0.1:2", "a", false, false},
		{"172.17.0.1:3", "b", false, false},
		{"192.0.2.7:4", "c", true, false},
		{"172.17.0.1:5", "c", false, true},
	} {
		r := httptest.NewRequest(http.MethodPost, "/", nil)
		r.RemoteAddr = step.peer
		r.Header.Set("User-Agent", step.browser)

		_, own := s.OwnAddress(r)
		if _, reported := s.PortProxy(); own != step.own || reported != step.reported {
			t.Errorf("got own = %v, reported = %v, want %+v", own, reported, step)
		}
	}

	cfg.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("172.17.0.1/32")}
	if err := s.Reconfigure(cfg); err != nil {
		t.Fatal(err)
	}
	if addr, reported := s.PortProxy(); reported {
		t.Errorf("got a report of %v, want none for a campus network", addr)
	}
}
