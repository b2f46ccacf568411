// SPDX-License-Identifier: Apache-2.0

package web

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/lib/egress"
)

// hostKind identifies one of the server's three virtual hosts.
type hostKind string

const (
	patronHost hostKind = "patron"
	staffHost  hostKind = "staff"
	filesHost  hostKind = "files"
)

// hostTable maps each allowed host name to its kind. Requests for other names are rejected, which
// prevents DNS rebinding.
func hostTable(cfg Config) (map[string]hostKind, error) {
	if len(cfg.PatronHosts) == 0 {
		return nil, errors.New("web: no patron host name configured")
	}

	table := make(map[string]hostKind)
	for kind, names := range map[hostKind][]string{
		patronHost: cfg.PatronHosts, staffHost: cfg.StaffHosts, filesHost: cfg.FilesHosts,
	} {
		for _, name := range names {
			n := hostName(name)
			if other, ok := table[n]; ok && other != kind {
				return nil, fmt.Errorf("web: host name %q is configured for both %s and %s", n, other, kind)
			}
			table[n] = kind
		}
	}

	cfg.shared.addHosts(table)
	for _, alias := range cfg.aliases {
		SharedURLs{Patrons: alias}.addHosts(table)
	}
	return table, nil
}

// kindOf returns the kind of host, or "" if it is not configured.
func (s *Server) kindOf(host string) hostKind { return s.env.Load().hosts[hostName(host)] }

// IsPatronHost reports whether the server serves patrons under a host name, which may have a port.
func (s *Server) IsPatronHost(host string) bool { return s.kindOf(host) == patronHost }

// isMisdirectedSignInLink reports whether a staff sign-in link has arrived under a loopback name of
// the patron host. By default, nginx and Apache replace the Host header with the backend's address.
func (s *Server) isMisdirectedSignInLink(r *http.Request) bool {
	return strings.HasPrefix(r.URL.Path, "/link/") && IsLocalhost(r.Host) && s.kindOf(r.Host) == patronHost
}

// hostName normalises a Host header or a configured name: lower case, no port, no brackets, no final dot.
func hostName(s string) string {
	if h, _, err := net.SplitHostPort(s); err == nil {
		s = h
	}
	s = strings.TrimSuffix(strings.TrimPrefix(s, "["), "]")
	return strings.ToLower(strings.TrimSuffix(s, "."))
}

// IsLocalhost reports whether host is a loopback address, localhost or a subdomain of localhost
// (RFC 6761).
func IsLocalhost(host string) bool {
	host = hostName(host)
	return egress.IsLoopback(host) || strings.HasSuffix(host, ".localhost")
}

// originTable returns the origins whose pages may call the API and open its sockets: the listed
// sites, the desk's nodes, and the nodes under each of the patrons' host names, since a page from
// localhost may call a node named 127.0.0.1 and the other way round.
func originTable(cfg Config) (map[string]bool, error) {
	table := make(map[string]bool)
	for _, s := range slices.Concat(cfg.Sites, cfg.Nodes) {
		u, ok := ParseURL(s)
		if !ok {
			return nil, fmt.Errorf("web: %q is not an origin such as https://library.example", s)
		}
		table[originOf(u)] = true
	}

	for _, u := range nodeURLsWithHosts(cfg.Nodes, cfg.PatronHosts) {
		table[u.Scheme+"://"+u.Host] = true
	}

	if cfg.LoopbackSites {
		table["http://localhost:*"] = true
		table["http://127.0.0.1:*"] = true
	}
	return table, nil
}

// nodeURLsWithHosts combines each node's scheme and port with each of the host names.
func nodeURLsWithHosts(nodes, names []string) (out []*url.URL) {
	for _, s := range nodes {
		u, _ := ParseURL(s) // originTable has checked them
		for _, name := range names {
			host := strings.TrimSuffix(net.JoinHostPort(hostName(name), u.Port()), ":")
			out = append(out, &url.URL{Scheme: u.Scheme, Host: host})
		}
	}
	return out
}

// ParseURL parses s and reports whether it is an absolute HTTP or HTTPS URL.
func ParseURL(s string) (u *url.URL, ok bool) {
	u, err := url.Parse(s)
	return u, err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
}

// originOf returns the origin of a URL as browsers send it, without a default port.
func originOf(u *url.URL) string {
	host := strings.ToLower(u.Host)
	switch u.Scheme {
	case "https":
		host = strings.TrimSuffix(host, ":443")
	case "http":
		host = strings.TrimSuffix(host, ":80")
	}
	return u.Scheme + "://" + host
}

// OriginAllowed reports whether a page of an origin may send the request. Requests without an
// Origin header don't come from a page of another site and need no check.
func (s *Server) OriginAllowed(r *http.Request, origin string) bool {
	u, err := url.Parse(origin)
	if err != nil || u.Host == "" {
		return false
	}
	return strings.EqualFold(u.Host, r.Host) || s.env.Load().origins.has(u)
}

// origins is the set of allowed origins. As in a CSP, "https://*.library.example" matches all
// subdomains, and "http://localhost:*" all ports.
type origins map[string]bool

func (o origins) has(u *url.URL) bool {
	origin := originOf(u)
	if o[origin] || o[u.Scheme+"://"+u.Hostname()+":*"] {
		return true
	}

	scheme, host, _ := strings.Cut(origin, "://")
	for {
		_, parent, found := strings.Cut(host, ".")
		if !found {
			return false
		}
		host = parent
		if o[scheme+"://*."+host] {
			return true
		}
	}
}
