// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"refdesk/cmd/internal/config"
)

// tryPort checks that a local port can be bound.
func tryPort(port int) error {
	l, err := net.Listen("tcp", fmt.Sprintf(":%d", port))
	if err != nil {
		return err
	}
	return l.Close()
}

// publicHostName returns this machine's public, fully qualified name, or "" if none is known.
func publicHostName() string {
	name, err := os.Hostname()
	if err != nil {
		return ""
	}
	hosts, _ := os.ReadFile("/etc/hosts") // optional; the name may already be qualified
	return publicNameOf(name, string(hosts))
}

// publicNameOf returns the public, fully qualified form of name, given the content of /etc/hosts,
// or "".
func publicNameOf(name, hosts string) string {
	short, _, _ := strings.Cut(strings.ToLower(name), ".")
	for line := range strings.Lines(name + "\n" + hosts) {
		line, _, _ = strings.Cut(line, "#")
		for word := range strings.FieldsSeq(strings.ToLower(line)) {
			if strings.HasPrefix(word, short+".") && config.IsHost(word) && config.IsPublicHost(word) {
				return word
			}
		}
	}
	return ""
}

// machineAddress guesses the IP address at which this machine is reachable. It returns the zero
// Addr if there is no global unicast address.
func machineAddress() netip.Addr {
	all, err := net.InterfaceAddrs()
	if err != nil {
		return netip.Addr{}
	}

	var found []netip.Addr
	for _, a := range all {
		if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().IsGlobalUnicast() {
			found = append(found, p.Addr().Unmap())
		}
	}
	return preferredAddress(found)
}

// preferredAddress prefers IPv4 to IPv6, which not all clients have, and then public addresses to
// private ones.
func preferredAddress(all []netip.Addr) netip.Addr {
	for _, fits := range []func(netip.Addr) bool{
		func(a netip.Addr) bool { return a.Is4() && !a.IsPrivate() },
		netip.Addr.Is4,
		func(a netip.Addr) bool { return !a.IsPrivate() },
		netip.Addr.IsValid,
	} {
		if i := slices.IndexFunc(all, fits); i >= 0 {
			return all[i]
		}
	}
	return netip.Addr{}
}

// proxyExamplesDir returns the installed directory of sample reverse proxy configurations, or "".
func proxyExamplesDir() string {
	if dir := manualDir(); dir != "" {
		return filepath.Join(dir, "proxy")
	}
	return ""
}

// manualPath returns the path of a page of the installed manual, or else its path in the repository.
func manualPath(page string) string { return filepath.Join(cmp.Or(manualDir(), "docs"), page) }

// manualDir returns the directory of the manual that was installed with this program, or "".
func manualDir() string {
	program, err := os.Executable()
	if err != nil {
		return ""
	}

	dir := filepath.Join(filepath.Dir(filepath.Dir(program)), "share/doc/refdesk/docs")
	if _, err := os.Stat(dir); err != nil {
		return ""
	}
	return dir
}
