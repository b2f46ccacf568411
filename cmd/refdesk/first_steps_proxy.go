// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
)

// exampleUpstream is the address to which the configurations in docs/proxy forward requests.
const exampleUpstream = "127.0.0.1:8080"

// nginxSiteFile sorts last, because nginx gives unknown host names to the first site that it reads,
// unless one is marked as default_server.
const nginxSiteFile = "zz-refdesk.conf"

// nginxSitesDir returns the directory below nginx's configuration directory that it reads last.
func nginxSitesDir(configDir string) string {
	sites := filepath.Join(configDir, "sites-enabled")
	if info, err := os.Stat(sites); err == nil && info.IsDir() {
		return sites
	}
	return filepath.Join(configDir, "conf.d")
}

// proxyStep explains how to configure the reverse proxy.
func (s firstSteps) proxyStep() string {
	if s.examplesDir == "" {
		step := "Set up the reverse proxy to forward all three host names to " + s.upstream() + ".\n" +
			"refdesk's docs/proxy directory has complete configurations for nginx, Caddy, Apache and HAProxy."
		if s.proxyIP != "" {
			step += "\nAllow only " + s.proxyIP + " to reach that port, because the connection isn't encrypted."
		}
		return step
	}
	if s.proxyIP != "" {
		return fmt.Sprintf("Set up the reverse proxy on %s. These are complete configurations for nginx, Caddy, Apache and "+
			"HAProxy; point yours at %s:\n\n%s\n\n"+
			"Allow only %[1]s to reach that port, because the connection isn't encrypted.", s.proxyIP, s.upstream(), indent(s.examplesDir))
	}

	nginxFile := filepath.Join(s.nginxDir, nginxSiteFile)
	paragraphs := []string{
		"Set up the reverse proxy. For nginx, get a certificate for the three host names first, as \"Reverse proxy\" in\n" +
			filepath.Join(filepath.Dir(s.examplesDir), "operations/configuration.md") + " describes. Then run:",
		indent(s.fillCommand("nginx.conf")+" >"+nginxFile) + "\n" +
			indent("nginx -t && systemctl reload nginx"),
		"If nginx -t fails or reports a conflicting server name, remove " + nginxFile + " until you have fixed the cause.",
		"Caddy obtains the certificate itself:",
		indent(s.fillCommand("Caddyfile")+" | cat - /etc/caddy/Caddyfile >/etc/caddy/Caddyfile.new") + "\n" +
			indent("caddy adapt --config /etc/caddy/Caddyfile.new >/dev/null && mv /etc/caddy/Caddyfile.new /etc/caddy/Caddyfile && systemctl reload caddy"),
		"If your Caddyfile has a block of global options, merge it into the one at the top of Caddyfile.new between those commands.",
		"For Apache, follow the comment in " + filepath.Join(s.examplesDir, "apache.conf") + ". The desk listens on " + s.localUpstream() + ".",
	}
	return strings.Join(paragraphs, "\n\n")
}

// fillCommand returns a command that prints an example with the desk's host name and port.
func (s firstSteps) fillCommand(example string) string {
	script := `s/desk\.example/` + s.host + `/g`
	if upstream := s.localUpstream(); upstream != exampleUpstream {
		script += `; s/` + strings.ReplaceAll(exampleUpstream, ".", `\.`) + `/` + upstream + `/`
	}
	return "sed '" + script + "' " + filepath.Join(s.examplesDir, example)
}

// upstream names the address to which the reverse proxy forwards requests.
func (s firstSteps) upstream() string {
	if port, ok := wildcardPort(s.listen); ok {
		return "port " + port + " of this machine"
	}
	return "http://" + s.listen
}

// localUpstream returns the host and port at which a reverse proxy on this machine reaches the desk.
func (s firstSteps) localUpstream() string {
	if port, ok := wildcardPort(s.listen); ok {
		return net.JoinHostPort("127.0.0.1", port)
	}
	return s.listen
}

// wildcardPort returns the port of a listen address, and whether the address covers all interfaces.
func wildcardPort(listen string) (port string, ok bool) {
	host, port, _ := net.SplitHostPort(listen)
	ip, err := netip.ParseAddr(host)
	return port, host == "" || (err == nil && ip.IsUnspecified())
}
