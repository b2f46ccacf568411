// SPDX-License-Identifier: Apache-2.0

// Package egress connects to addresses that people or browsers have given to the desk. Such an address may be made up to reach what
// only the desk's machine can, so a connection is refused if the name leads to an address that isn't public.
package egress

import (
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// reserved lists networks that netip takes for public, and that lead to nobody's server.
var reserved = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"), netip.MustParsePrefix("100.64.0.0/10"), netip.MustParsePrefix("192.0.0.0/24"), netip.MustParsePrefix("198.18.0.0/15"),
	netip.MustParsePrefix("240.0.0.0/4"), netip.MustParsePrefix("192.88.99.0/24"),
	netip.MustParsePrefix("2001::/23"), netip.MustParsePrefix("2002::/16"), // with Teredo and 6to4, which are tunnels to any IPv4 address
}

var (
	internet6 = netip.MustParsePrefix("2000::/3")     // all of IPv6 that is given out
	nat64     = netip.MustParsePrefix("64:ff9b::/96") // how machines without IPv4 reach the address in the last four bytes (RFC 6052)
)

// IsPublic reports whether an address is one of the internet's, not of this machine or its network.
func IsPublic(ip netip.Addr) bool {
	ip = ip.WithZone("").Unmap()
	if nat64.Contains(ip) {
		ip = netip.AddrFrom4([4]byte(ip.AsSlice()[12:]))
	}
	return (ip.Is4() || internet6.Contains(ip)) && ip.IsGlobalUnicast() && !ip.IsPrivate() && !slices.ContainsFunc(reserved, func(p netip.Prefix) bool { return p.Contains(ip) })
}

// IsLoopback reports whether a host is this machine, by its name or its address.
func IsLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.IsLoopback()
}

// ErrNotPublic means that an address leads into the library's own network, or to the desk's machine.
var ErrNotPublic = errors.New("it leads to an address that isn't public")

// NewDialer returns a dialer that connects to public addresses and those that inner allows.
func NewDialer(timeout time.Duration, inner func(netip.Addr) bool) *net.Dialer {
	return &net.Dialer{Timeout: timeout, Control: func(_, address string, _ syscall.RawConn) error {
		to, err := netip.ParseAddrPort(address)
		if err != nil || !IsPublic(to.Addr()) && !inner(to.Addr().WithZone("").Unmap()) {
			return ErrNotPublic
		}
		return nil
	}}
}

// NewClient returns a client that connects as NewDialer does, and follows no redirects. It uses no proxy: behind one, nobody could tell where a
// name leads.
func NewClient(timeout time.Duration, inner func(netip.Addr) bool) *http.Client {
	dialer := NewDialer(timeout, inner)
	return &http.Client{
		Transport:     &http.Transport{DialContext: dialer.DialContext, TLSHandshakeTimeout: timeout, MaxIdleConnsPerHost: 2, IdleConnTimeout: time.Minute, ForceAttemptHTTP2: true},
		Timeout:       timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// RetryAfter reads how long a server asks the desk to wait: seconds or a date (RFC 9110 §10.2.3). It is an hour at most, and 0 if the value
// is neither.
func RetryAfter(value string, now time.Time) time.Duration {
	if seconds, err := strconv.ParseUint(strings.TrimSpace(value), 10, 32); err == nil {
		return min(time.Duration(seconds)*time.Second, time.Hour)
	}
	if at, err := http.ParseTime(value); err == nil {
		return min(max(at.Sub(now), 0), time.Hour)
	}
	return 0
}

var hostAndPort = regexp.MustCompile(`^([\pL\pN_.-]+|\[[^\s\]]+\]):[\w-]+$`)

// IsServer reports whether an address names a server and its port, by number or by name, as in mail.example:587.
func IsServer(address string) bool {
	port, err := strconv.Atoi(address[strings.LastIndexByte(address, ':')+1:])
	return hostAndPort.MatchString(address) && (err != nil || port > 0 && port < 1<<16)
}

// HostOf returns the host of a URL, or "" if it has none.
func HostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Hostname()
}
