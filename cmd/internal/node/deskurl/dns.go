// SPDX-License-Identifier: Apache-2.0

package deskurl

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"refdesk/cluster/lib/egress"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/wording"
)

// Resolver is the subset of net.Resolver that this package needs.
type Resolver interface {
	LookupNetIP(ctx context.Context, network, host string) ([]netip.Addr, error)
}

// Lookup is the result of resolving a host name. If the DNS server did not respond, Addresses is
// empty and Missing is false.
type Lookup struct {
	Host      string
	Addresses []netip.Addr
	Missing   bool
}

// Resolve looks up the hosts concurrently, with a timeout of a few seconds.
func Resolve(ctx context.Context, dns Resolver, hosts ...string) []Lookup {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()

	out := make([]Lookup, len(hosts))
	var all sync.WaitGroup
	for i, host := range hosts {
		all.Go(func() {
			found, err := dns.LookupNetIP(ctx, "ip", host)
			for i, a := range found {
				found[i] = a.Unmap()
			}
			lookup, ok := errors.AsType[*net.DNSError](err)
			out[i] = Lookup{Host: host, Addresses: found, Missing: ok && lookup.IsNotFound}
		})
	}

	all.Wait()
	return out
}

// externalHosts returns the hosts of the URLs, omitting loopback addresses and special-use names
// (RFC 6761).
func externalHosts(urls ...string) (out []string) {
	for _, s := range urls {
		host := egress.HostOf(s)
		tld := host[strings.LastIndex(host, ".")+1:]
		reserved := slices.Contains([]string{"", "localhost", "example", "test", "invalid"}, tld)
		if !reserved && !net.ParseIP(host).IsLoopback() {
			out = append(out, host)
		}
	}
	return out
}

// describeUnresolved returns a warning that lists the hosts without a DNS record, or "".
func describeUnresolved(names []Lookup) string {
	var missing []string
	for _, n := range names {
		if n.Missing {
			missing = append(missing, n.Host)
		}
	}

	if len(missing) == 0 {
		return ""
	}
	return fmt.Sprintf("There is no DNS record for %s, so browsers can't reach it. Point all three of the desk's host names at the desk or its reverse proxy.",
		wording.ListWithOr(missing))
}

// CheckDNS warns about configured hosts without a DNS record, and about a public URL that resolves
// to a private IP address.
func CheckDNS(ctx context.Context, dns Resolver, cfg config.Config) (warnings []string) {
	names := Resolve(ctx, dns, externalHosts(cfg.HTTP.PublicURL, "//"+cfg.HTTP.StaffHost, "//"+cfg.HTTP.FilesHost)...)
	if unknown := describeUnresolved(names); unknown != "" {
		warnings = append(warnings, unknown)
	}
	if len(externalHosts(cfg.HTTP.PublicURL)) == 0 {
		return warnings
	}

	for _, a := range names[0].Addresses {
		// Loopback is accepted because many machines map their own name to it in /etc/hosts.
		if !a.IsLoopback() && !egress.IsPublic(a) {
			return append(warnings, fmt.Sprintf("Here, %s leads to the private address %s. If it does so for patrons on campus, too, Chrome and Firefox ask them "+
				"before a public website may show the widget. docs/admin/widget.md says what to do.", names[0].Host, a))
		}
	}
	return warnings
}
