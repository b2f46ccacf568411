// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"refdesk/cluster/egress"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/wording"
)

// Resolver looks names up, as net.Resolver does.
type Resolver interface {
	LookupNetIP(ctx context.Context, network, host string) ([]netip.Addr, error)
}

// Name is what the DNS says of a host name. If it doesn't answer, a name has no addresses, and isn't missing either.
type Name struct {
	Host      string
	Addresses []netip.Addr
	Missing   bool
}

// LookUpNames looks host names up, all at once and for a few seconds at most.
func LookUpNames(ctx context.Context, dns Resolver, hosts ...string) []Name {
	ctx, cancel := context.WithTimeout(ctx, reachWait)
	defer cancel()
	out := make([]Name, len(hosts))
	var all sync.WaitGroup
	for i, host := range hosts {
		all.Go(func() {
			found, err := dns.LookupNetIP(ctx, "ip", host)
			for i, a := range found {
				found[i] = a.Unmap()
			}
			lookup, ok := errors.AsType[*net.DNSError](err)
			out[i] = Name{Host: host, Addresses: found, Missing: ok && lookup.IsNotFound}
		})
	}
	all.Wait()
	return out
}

// hostsOf returns the hosts of those URLs that other machines could use: not this machine's loopback, and no name for examples or tests
// (RFC 6761).
func hostsOf(urls ...string) (out []string) {
	for _, s := range urls {
		host := egress.HostOf(s)
		last := host[strings.LastIndex(host, ".")+1:]
		if !net.ParseIP(host).IsLoopback() && !slices.Contains([]string{"", "localhost", "example", "test", "invalid"}, last) {
			out = append(out, host)
		}
	}
	return out
}

// unknownNames says which names the DNS doesn't have; "" if it has all.
func unknownNames(names []Name) string {
	var missing []string
	for _, n := range names {
		if n.Missing {
			missing = append(missing, n.Host)
		}
	}
	if len(missing) == 0 {
		return ""
	}
	return fmt.Sprintf("The DNS has no record for %s, so browsers find nothing there. Have all three of the desk's names lead to it, or to the web server in front.", wording.Either(missing))
}

// CheckNames warns about names of the desk that the DNS doesn't have, and about a private address for patrons.
func CheckNames(ctx context.Context, dns Resolver, cfg config.Config) (warnings []string) {
	names := LookUpNames(ctx, dns, hostsOf(cfg.HTTP.PublicURL, "//"+cfg.HTTP.StaffHost, "//"+cfg.HTTP.FilesHost)...)
	if unknown := unknownNames(names); unknown != "" {
		warnings = append(warnings, unknown)
	}
	if len(hostsOf(cfg.HTTP.PublicURL)) == 0 {
		return warnings
	}
	for _, a := range names[0].Addresses {
		if !a.IsLoopback() && !egress.IsPublic(a) { // many machines have their own name on loopback, for themselves alone
			return append(warnings, fmt.Sprintf("Here, %s leads to the private address %s. If it does so for patrons on campus, too, Chrome asks them "+
				"before a public website may show the chat button. docs/website.md says what to do.", names[0].Host, a))
		}
	}
	return warnings
}
