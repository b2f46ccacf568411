// SPDX-License-Identifier: Apache-2.0

// Package egress makes outbound connections to user-supplied hosts. To prevent SSRF, it rejects
// hosts that resolve to non-public addresses.
package egress

import (
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"refdesk/cluster/desk/lazyregexp"
)

// reserved lists special-purpose networks that netip treats as global unicast.
var reserved = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"),
	netip.MustParsePrefix("100.64.0.0/10"),
	netip.MustParsePrefix("192.0.0.0/24"),
	netip.MustParsePrefix("198.18.0.0/15"),
	netip.MustParsePrefix("240.0.0.0/4"),
	netip.MustParsePrefix("192.88.99.0/24"),
	netip.MustParsePrefix("2001::/23"), // includes Teredo, which tunnels to any IPv4 address
	netip.MustParsePrefix("2002::/16"), // 6to4, likewise
}

var (
	internet6 = netip.MustParsePrefix("2000::/3")     // the allocated global unicast range
	nat64     = netip.MustParsePrefix("64:ff9b::/96") // the last four bytes are an IPv4 address (RFC 6052)
)

// IsPublic reports whether ip is routable on the public internet.
func IsPublic(ip netip.Addr) bool {
	ip = ip.WithZone("").Unmap()
	if nat64.Contains(ip) {
		ip = netip.AddrFrom4([4]byte(ip.AsSlice()[12:]))
	}

	global := (ip.Is4() || internet6.Contains(ip)) && ip.IsGlobalUnicast()
	isReserved := slices.ContainsFunc(reserved, func(p netip.Prefix) bool { return p.Contains(ip) })
	return global && !ip.IsPrivate() && !isReserved
}

// IsLoopback reports whether host is "localhost" or a loopback IP address.
func IsLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || (err == nil && ip.IsLoopback())
}

// ErrNotPublic means that a host resolved to a private, loopback or reserved address.
var ErrNotPublic = errors.New("it resolves to an address that isn't public")

// NewDialer returns a dialer that connects only to public addresses and those that allowPrivate
// accepts.
func NewDialer(timeout time.Duration, allowPrivate func(netip.Addr) bool) *net.Dialer {
	return &net.Dialer{Timeout: timeout, Control: func(_, address string, _ syscall.RawConn) error {
		to, err := netip.ParseAddrPort(address)
		if err != nil || (!IsPublic(to.Addr()) && !allowPrivate(to.Addr().WithZone("").Unmap())) {
			return ErrNotPublic
		}
		return nil
	}}
}

// NewClient returns an HTTP client that uses NewDialer and follows no redirects. It uses no proxy,
// which would hide the resolved address.
func NewClient(timeout time.Duration, allowPrivate func(netip.Addr) bool) *http.Client {
	dialer := NewDialer(timeout, allowPrivate)
	return &http.Client{
		Transport: &http.Transport{
			DialContext:         dialer.DialContext,
			TLSHandshakeTimeout: timeout,
			MaxIdleConnsPerHost: 2,
			IdleConnTimeout:     time.Minute,
			ForceAttemptHTTP2:   true,
		},
		Timeout:       timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// RetryAfter parses a Retry-After header (RFC 9110 §10.2.3), capped at one hour. It returns 0 for
// an invalid value.
func RetryAfter(value string, now time.Time) time.Duration {
	if seconds, err := strconv.ParseUint(strings.TrimSpace(value), 10, 32); err == nil {
		return min(time.Duration(seconds)*time.Second, time.Hour)
	}
	if at, err := http.ParseTime(value); err == nil {
		return min(max(at.Sub(now), 0), time.Hour)
	}
	return 0
}

var hostAndPort = lazyregexp.New(`^([\pL\pN_.-]+|\[[^\s\]]+\]):[\w-]+$`)

// IsServer reports whether address has the form host:port. The port may be a service name.
func IsServer(address string) bool {
	port, err := strconv.Atoi(address[strings.LastIndexByte(address, ':')+1:])
	return hostAndPort().MatchString(address) && (err != nil || (port > 0 && port < 1<<16))
}

// HostOf returns the host of a URL, or "" if it has none.
func HostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Hostname()
}
