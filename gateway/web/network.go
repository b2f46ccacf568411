// SPDX-License-Identifier: Apache-2.0

package web

import (
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"refdesk/gateway/limit"
)

// Network is the rate-limiting unit for patrons: an IPv4 /24 or an IPv6 /64. It is only kept in
// memory, for a few minutes.
type Network struct {
	Key    string
	Share  int  // multiplier for limits; above 1 for campus networks, which many people share
	Campus bool // listed in Config.CampusNetworks
}

// NetworkOf returns the client's network. X-Forwarded-For is used only if the peer is a trusted
// proxy; the rightmost untrusted address in it is the client.
func (s *Server) NetworkOf(r *http.Request) Network {
	addr := s.Address(r)
	p := limit.Network(addr)
	switch {
	case !p.IsValid():
		return Network{"unknown", 1, false}
	case contains(s.env.Load().cfg.CampusNetworks, addr):
		return Network{p.String(), s.env.Load().cfg.CampusLimits, true}
	}

	return Network{p.String(), 1, false}
}

// CampusNetworks returns the current value of Config.CampusNetworks.
func (s *Server) CampusNetworks() []netip.Prefix { return s.env.Load().cfg.CampusNetworks }

// NAT64 and Teredo addresses embed an IPv4 address in their low bits.
var (
	nat64  = netip.MustParsePrefix("64:ff9b::/32")
	teredo = netip.MustParsePrefix("2001::/32")
)

// OwnAddress returns the IP prefix that only the client's household uses: an IPv4 address, or the
// /64 within which an IPv6 device rotates its address. ok is false if many people share the
// address: on a campus, or behind a proxy that is untrusted or omits X-Forwarded-For.
func (s *Server) OwnAddress(r *http.Request) (own netip.Prefix, ok bool) {
	addr := s.Address(r)
	if slices.Contains(s.cfg.PortProxies, addr) {
		s.proxied.record(addr, r.UserAgent())
		return own, false
	}

	cfg := &s.env.Load().cfg
	unknownProxy := addr == peerAddr(r) && (addr.IsLoopback() || addr.IsPrivate()) && r.Header.Get("X-Forwarded-For") != ""
	if !addr.IsValid() || unknownProxy || contains(cfg.TrustedProxies, addr) || contains(cfg.CampusNetworks, addr) {
		return own, false
	}
	if addr.Is4() || nat64.Contains(addr) || teredo.Contains(addr) {
		return netip.PrefixFrom(addr, addr.BitLen()), true
	}

	return netip.PrefixFrom(addr, 64).Masked(), true
}

// UsesTLS reports whether the client uses TLS, either to this node or, according to
// X-Forwarded-Proto, to a trusted proxy.
func (s *Server) UsesTLS(r *http.Request) bool {
	if r.TLS != nil {
		return true
	}
	trusted := contains(s.env.Load().cfg.TrustedProxies, peerAddr(r))
	return trusted && strings.EqualFold(r.Header.Get("X-Forwarded-Proto"), "https")
}

// Proxy diagnoses a reverse proxy misconfiguration that makes UsesTLS return false. It returns
// advice for the sysadmin and the missing configuration line, or empty strings if it finds none.
func (s *Server) Proxy(r *http.Request) (advice, line string) {
	trusted := s.env.Load().cfg.TrustedProxies
	peer := peerAddr(r)
	proto := r.Header.Get("X-Forwarded-Proto")

	switch known := contains(trusted, peer); {
	case s.UsesTLS(r) || !peer.IsValid() || (known && proto != ""):
		return "", ""
	case known:
		return "Already using HTTPS? Then the reverse proxy must send the X-Forwarded-Proto header. For nginx, add this line:",
			"proxy_set_header X-Forwarded-Proto $scheme;"
	case proto == "" && r.Header.Get("X-Forwarded-For") == "" && r.Header.Get("Via") == "" && !peer.IsLoopback():
		return "", "" // a direct connection
	case len(trusted) > 0:
		return "Already using HTTPS? Then the desk doesn’t trust your reverse proxy yet. Add this address to trusted_proxies in refdesk.toml, and run systemctl reload refdesk:",
			strconv.Quote(peer.String())
	}

	return "Already using HTTPS? Then the desk doesn’t trust your reverse proxy yet. Add this line under [http] in refdesk.toml, and run systemctl reload refdesk:",
		fmt.Sprintf("trusted_proxies = [%q]", peer.String())
}

// Address returns the address of the client, without zone and unmapped if it is IPv4. It is meant
// for counting failures and must not be stored.
func (s *Server) Address(r *http.Request) netip.Addr {
	addr := peerAddr(r)
	if !addr.IsValid() || !contains(s.env.Load().cfg.TrustedProxies, addr) {
		return addr
	}

	hops := strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")
	for i := len(hops) - 1; i >= 0; i-- {
		hop, err := netip.ParseAddr(strings.TrimSpace(hops[i]))
		if err != nil {
			return addr
		}
		addr = hop.WithZone("").Unmap()
		if !contains(s.env.Load().cfg.TrustedProxies, addr) {
			return addr
		}
	}

	return addr
}

// peerAddr returns the address of the other end of the connection, which may be a proxy.
func peerAddr(r *http.Request) netip.Addr {
	ap, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return netip.Addr{}
	}
	return ap.Addr().WithZone("").Unmap()
}

func contains(list []netip.Prefix, a netip.Addr) bool {
	return slices.ContainsFunc(list, func(p netip.Prefix) bool { return p.Contains(a) })
}
