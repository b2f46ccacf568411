// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"crypto/x509"
	"errors"
	"net"
	"slices"
	"strings"
	"time"
)

// NewConstrainedCA is like NewCA, but the CA is valid only for TLS, and only for nodes,
// hosts and their subdomains (RFC 5280 §4.2.1.10). hosts must include a DNS name and an IP address,
// because a type of name without constraints is unrestricted.
func NewConstrainedCA(name string, hosts []string, now time.Time) (*CA, error) {
	t := template(name, now, caYears)
	t.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	t.PermittedDNSDomainsCritical = true

	for _, host := range hosts {
		switch ip := net.ParseIP(host); {
		case ip.To4() != nil:
			t.PermittedIPRanges = append(t.PermittedIPRanges, &net.IPNet{IP: ip.To4(), Mask: net.CIDRMask(32, 32)})
		case ip != nil:
			t.PermittedIPRanges = append(t.PermittedIPRanges, &net.IPNet{IP: ip, Mask: net.CIDRMask(128, 128)})
		case host != "": // an empty constraint permits every name
			t.PermittedDNSDomains = append(t.PermittedDNSDomains, strings.ToLower(host))
		}
	}

	if len(t.PermittedDNSDomains) == 0 || len(t.PermittedIPRanges) == 0 {
		return nil, errors.New("a constrained CA needs a host name and an IP address")
	}
	return selfSign(t)
}

// Constrained reports whether the CA is limited to certain host names and IP addresses.
func (a *CA) Constrained() bool {
	return len(a.cert.PermittedDNSDomains) > 0 && len(a.cert.PermittedIPRanges) > 0
}

// excludes reports whether host is outside the CA's name constraints.
func (a *CA) excludes(host string) bool {
	if !a.Constrained() {
		return false
	}
	if ip := net.ParseIP(host); ip != nil {
		return !slices.ContainsFunc(a.cert.PermittedIPRanges, func(r *net.IPNet) bool { return r.Contains(ip) })
	}
	return !slices.ContainsFunc(a.cert.PermittedDNSDomains, func(domain string) bool {
		return strings.HasSuffix("."+strings.ToLower(host), "."+domain)
	})
}
