// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"
	"time"
)

func TestIsPublic(t *testing.T) {
	for address, want := range map[string]bool{
		"127.0.0.1": false, "::ffff:127.0.0.1": false, "10.1.2.3": false, "192.168.1.1": false, "172.16.0.1": false, "100.64.1.1": false, "0.0.0.0": false, "fe80::1%eth0": false, "fd00::1": false,
		"::": false, "224.0.0.1": false, "255.255.255.255": false, "64:ff9b::a00:1": false, "203.0.113.7": true, "2001:db8::7": true,
		"::127.0.0.1": false, "::ffff:0:127.0.0.1": false, "fec0::1": false, "2001:0:cb00:7107::80ff:fffe": false, "2002:7f00:1::": false, "100::1": false,
		"64:ff9b:1::1": false, "192.88.99.1": false, "64:ff9b::203.0.113.7": true, "::ffff:203.0.113.7": true,
	} {
		if got := IsPublic(netip.MustParseAddr(address)); got != want {
			t.Errorf("%s is public: %t", address, got)
		}
	}
}

// TestPrivateAddresses: a name may lead anywhere, so the connection itself is refused, unless the
// address is allowed.
func TestPrivateAddresses(t *testing.T) {
	asked := 0
	srv := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { asked++ }))
	defer srv.Close()

	for _, allowed := range []bool{false, true} {
		c := NewClient(time.Second, func(netip.Addr) bool { return allowed })
		res, err := c.Get(srv.URL)
		if err == nil {
			_ = res.Body.Close()
		}
		if errors.Is(err, ErrNotPublic) == allowed || (asked == 1) != allowed {
			t.Errorf("allowed %v: %v, asked %d times", allowed, err, asked)
		}

		c.CloseIdleConnections()
	}
}

func TestRetryAfter(t *testing.T) {
	now := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	for value, want := range map[string]time.Duration{
		"": 0, "120": 2 * time.Minute, " 60 ": time.Minute, "-1": 0, "soon": 0, "99999999999999999999": 0, "86400": time.Hour, "999999": time.Hour,
		"Mon, 02 Mar 2026 12:05:00 GMT": 5 * time.Minute, "Mon, 02 Mar 2026 11:00:00 GMT": 0,
	} {
		if got := RetryAfter(value, now); got != want {
			t.Errorf("%q: %v, want %v", value, got, want)
		}
	}
}

func TestIsLoopback(t *testing.T) {
	if IsLoopback("mail.example") || IsLoopback("192.0.2.1") || !IsLoopback("127.0.0.1") || !IsLoopback("localhost") {
		t.Error("loopback is this machine, and nothing else is")
	}
}
