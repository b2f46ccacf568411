// SPDX-License-Identifier: Apache-2.0

package config

import (
	"net"
	"net/netip"
)

// checkPorts finds addresses that two services want.
func (c *Config) checkPorts(v *checker) {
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
			v.want(!collide(s.addr, b.addr), s.key, "%s has that port already; choose another one for one of them", b.key)
		}
		before = append(before, s)
	}
}

// collide reports whether one machine can't listen at both addresses.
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

// listenIP returns the IP address of a host to listen at, and whether that means all addresses of the machine. A name has none, other than
// localhost.
func listenIP(host string) (ip netip.Addr, all bool) {
	if host == "localhost" {
		host = "127.0.0.1"
	}
	ip, _ = netip.ParseAddr(host)
	return ip, host == "" || ip == netip.IPv6Unspecified()
}
