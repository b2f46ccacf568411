// SPDX-License-Identifier: Apache-2.0

package config

import (
	"net"
	"net/netip"
)

// checkPorts reports listeners whose addresses conflict.
func (c *Config) checkPorts(v *validator) {
	type service struct{ key, addr string }
	var before []service
	for _, s := range []service{
		{"http.listen", c.HTTP.Listen},
		{"http.tls_listen", c.HTTP.TLSListen},
		{"http.metrics_listen", c.HTTP.MetricsListen},
		{"xmpp.listen", c.XMPP.Listen},
		{"xmpp.tls_listen", c.XMPP.TLSListen},
		{"mail.listen", c.Mail.Listen},
		{"cluster.listen", c.Cluster.Listen},
	} {
		for _, b := range before {
			v.require(!collide(s.addr, b.addr), s.key, "%s already uses that port; change one of them", b.key)
		}
		before = append(before, s)
	}
}

// collide reports whether two listen addresses conflict.
func collide(a, b string) bool {
	hostA, portA, errA := net.SplitHostPort(a)
	hostB, portB, errB := net.SplitHostPort(b)
	if errA != nil || errB != nil || portA != portB || portA == "0" {
		return false
	}

	ipA, allA := listenIP(hostA)
	ipB, allB := listenIP(hostB)
	switch {
	case hostA == hostB || allA || allB:
		return true
	case ipA.IsUnspecified() || ipB.IsUnspecified(): // 0.0.0.0
		return ipA.Is4() && ipB.Is4()
	}

	return ipA.IsValid() && ipA == ipB
}

// listenIP parses the host of a listen address and reports whether it is a dual-stack wildcard.
// Names other than localhost are not resolved.
func listenIP(host string) (ip netip.Addr, all bool) {
	if host == "localhost" {
		host = "127.0.0.1"
	}
	ip, _ = netip.ParseAddr(host)
	return ip, host == "" || ip == netip.IPv6Unspecified()
}
