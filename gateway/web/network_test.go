// SPDX-License-Identifier: Apache-2.0

package web

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"
)

func TestNetworks(t *testing.T) {
	f := newServer(t, func(c *Config) {
		c.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("fd00::/8")}
		c.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("198.51.100.0/24")}
	})
	for _, c := range []struct {
		name, peer, forwarded, key string
		share                      int
	}{
		{"IPv4 by /24", "203.0.113.7:1000", "", "203.0.113.0/24", 1},
		{"IPv6 by /64", "[2001:db8:1:2:3:4:5:6]:1000", "", "2001:db8:1:2::/64", 1},
		{"IPv4 in IPv6", "[::ffff:203.0.113.7]:1000", "", "203.0.113.0/24", 1},
		{"with a zone", "[fe80::1%eth0]:1000", "", "fe80::/64", 1},
		{"campus", "198.51.100.9:1000", "", "198.51.100.0/24", 50},
		{"a stranger's header is not believed", "203.0.113.7:1000", "198.51.100.9", "203.0.113.0/24", 1},
		{"a trusted proxy's is", "10.1.1.1:1000", "192.0.2.55", "192.0.2.0/24", 1},
		{"campus behind a proxy", "10.1.1.1:1000", "198.51.100.9", "198.51.100.0/24", 50},
		{"what the patron put before counts not", "10.1.1.1:1000", "198.51.100.9, 192.0.2.55", "192.0.2.0/24", 1},
		{"two proxies", "10.1.1.1:1000", "192.0.2.55, 10.2.2.2", "192.0.2.0/24", 1},
		{"proxies of both families", "[fd00::1]:1000", "2001:db8:9::1, 10.2.2.2", "2001:db8:9::/64", 1},
		{"garbage ends the search", "10.1.1.1:1000", "192.0.2.55, unknown, 10.2.2.2", "10.2.2.0/24", 1},
		{"a proxy that says nothing", "10.1.1.1:1000", "", "10.1.1.0/24", 1},
		{"no address at all", "@", "", "unknown", 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := httptest.NewRequestWithContext(t.Context(), "GET", "http://desk.example/", nil)
			r.RemoteAddr = c.peer
			if c.forwarded != "" {
				r.Header.Set("X-Forwarded-For", c.forwarded)
			}
			if got := f.NetworkOf(r); got.Key != c.key || got.Share != c.share {
				t.Errorf("%+v, want %s %d", got, c.key, c.share)
			}
		})
	}
}

func TestForwardedInSeveralHeaders(t *testing.T) {
	f := newServer(t, func(c *Config) { c.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")} })
	r := httptest.NewRequestWithContext(t.Context(), "GET", "http://desk.example/", nil)
	r.RemoteAddr = "10.1.1.1:1000"
	r.Header.Add("X-Forwarded-For", "198.51.100.9")
	r.Header.Add("X-Forwarded-For", "192.0.2.55")
	if got := f.NetworkOf(r).Key; got != "192.0.2.0/24" {
		t.Errorf("%s: the last header was added by the proxy", got)
	}
}

func TestConfigReload(t *testing.T) {
	f := newServer(t)
	r := httptest.NewRequestWithContext(t.Context(), "GET", "http://desk.example/", nil)
	r.RemoteAddr = "10.1.1.1:1000"
	r.Header.Set("X-Forwarded-For", "198.51.100.9")
	const site = "https://new.example"
	if got := f.NetworkOf(r); got != (Network{"10.1.1.0/24", 1, false}) || f.OriginAllowed(r, site) {
		t.Fatalf("%+v, before anything has changed", got)
	}

	nodes := f.Nodes()
	err := f.Reconfigure(Config{
		Sites: []string{site}, TrustedProxies: []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")},
		CampusNetworks: []netip.Prefix{netip.MustParsePrefix("198.51.100.0/24")}, CampusLimits: 7,
	})

	if got := f.NetworkOf(r); err != nil || got != (Network{"198.51.100.0/24", 7, true}) || !f.OriginAllowed(r, site) {
		t.Errorf("NetworkOf = %+v, %v; want {198.51.100.0/24 7 true}, with origin %s allowed", got, err, site)
	}
	if err := f.Reconfigure(Config{MetricsFrom: []netip.Prefix{netip.MustParsePrefix("198.51.100.9/32")}, TrustedProxies: []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")}, Sites: []string{site}}); err != nil {
		t.Fatal(err)
	}

	r.URL.Path = "/metrics"
	if send(f, r).StatusCode != http.StatusOK {
		t.Error("who has been added may not read the metrics")
	}
	if err := f.SetNodes(nodes, SharedURLs{}); err != nil || !f.OriginAllowed(r, site) {
		t.Errorf("another list of nodes forgets the sites; %v", err)
	}
}

// Proxy suggests the missing reverse proxy setting, but never suggests trusting a direct client.
func TestProxy(t *testing.T) {
	for name, c := range map[string]struct{ trusted, remote, forwarded, proto, want string }{
		"a browser":                      {"", "192.0.2.7:1", "", "", ""},
		"on this machine":                {"", "127.0.0.1:1", "", "", `trusted_proxies = ["127.0.0.1"]`},
		"on another machine":             {"", "192.0.2.7:1", "198.51.100.9", "https", `trusted_proxies = ["192.0.2.7"]`},
		"a second one":                   {"10.0.0.0/8", "[fd00::7]:1", "198.51.100.9", "https", `"fd00::7"`},
		"one that says nothing":          {"10.0.0.0/8", "10.0.0.7:1", "198.51.100.9", "", "proxy_set_header X-Forwarded-Proto $scheme;"},
		"one with a browser that is not": {"10.0.0.0/8", "10.0.0.7:1", "198.51.100.9", "http", ""},
		"one that is believed":           {"10.0.0.0/8", "10.0.0.7:1", "198.51.100.9", "https", ""},
	} {
		f := newServer(t, func(cfg *Config) {
			if c.trusted != "" {
				cfg.TrustedProxies = []netip.Prefix{netip.MustParsePrefix(c.trusted)}
			}
		})

		r := httptest.NewRequest(http.MethodGet, "http://staff.desk.example/sign-in", nil)
		r.RemoteAddr = c.remote
		r.Header.Set("X-Forwarded-For", c.forwarded)
		r.Header.Set("X-Forwarded-Proto", c.proto)
		if words, line := f.Proxy(r); line != c.want || (words == "") != (line == "") {
			t.Errorf("%s: %q, %q; want %q", name, words, line, c.want)
		}
	}
}
