// SPDX-License-Identifier: Apache-2.0

// Package deskurl computes the desk's public URLs and checks that they reach its nodes.
//
// Each node has its own URL in its configuration. A desk may also have a shared URL, which is a
// desk-wide setting. Every node serves it, and links in emails and embed code use it.
package deskurl

import (
	"maps"
	"net"
	"net/netip"
	"net/url"
	"slices"

	"refdesk/cluster/lib/egress"
	"refdesk/cmd/internal/config"
)

// Nodes returns the public URLs of the configured nodes: this node's first, the rest ordered by ID.
func Nodes(cfg config.Config) []string {
	out := []string{cfg.HTTP.PublicURL}
	for _, id := range slices.Sorted(maps.Keys(cfg.Cluster.Peers)) {
		if u := cfg.Cluster.Peers[id].URL; u != "" && !slices.Contains(out, u) {
			out = append(out, u)
		}
	}
	return out
}

// PatronHosts returns the hosts that serve patron pages: those of the node URLs, plus the loopback
// names if the node listens on loopback.
func PatronHosts(cfg config.Config) []string {
	var out []string
	for _, s := range Nodes(cfg) {
		out = append(out, egress.HostOf(s))
	}

	if at, err := netip.ParseAddrPort(cfg.HTTP.Listen); err == nil && at.Addr().IsLoopback() {
		out = append(out, "localhost", "127.0.0.1", "::1")
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// Files returns the base URL for file downloads.
func Files(cfg config.Config) string { return withHost(cfg, cfg.HTTP.FilesHost) }

// Upload returns the base URL for XMPP file uploads. The demo serves browsers over plain HTTP,
// which some XMPP clients refuse, so it uses its HTTPS port here.
func Upload(cfg config.Config) string {
	if !cfg.HTTP.DemoPage || cfg.HTTP.TLSListen == "" {
		return Files(cfg)
	}
	_, port, _ := net.SplitHostPort(cfg.HTTP.TLSListen) // the configuration has been checked
	return "https://" + net.JoinHostPort(cfg.HTTP.FilesHost, port)
}

// Staff returns the base URL of the staff pages.
func Staff(cfg config.Config) string { return withHost(cfg, cfg.HTTP.StaffHost) }

// withHost returns the public URL's scheme and port with another host.
func withHost(cfg config.Config, host string) string {
	u, err := url.Parse(cfg.HTTP.PublicURL)
	if err != nil {
		return "" // the configuration has been checked
	}
	if port := u.Port(); port != "" {
		host = net.JoinHostPort(host, port)
	}
	return u.Scheme + "://" + host
}

// Main returns the URL with the desk's own host name, from which init derived the staff host. It
// prefers this node's URL to those in others, and falls back to it.
func Main(cfg config.Config, others []string) string {
	for _, u := range append([]string{cfg.HTTP.PublicURL}, others...) {
		if "staff."+egress.HostOf(u) == cfg.HTTP.StaffHost {
			return u
		}
	}
	return cfg.HTTP.PublicURL
}

// SSHTunnel returns the command that forwards the ports of listen addresses to the user's computer.
func SSHTunnel(addrs ...string) string {
	command := "ssh"
	for _, addr := range addrs {
		_, port, _ := net.SplitHostPort(addr)
		command += " -L " + port + ":localhost:" + port
	}
	return command + " USER@SERVER"
}
