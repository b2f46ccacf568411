// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/egress"
)

// check validates c. The problems it returns have no line numbers.
func (c *Config) check() Problems {
	var v validator
	c.checkDesk(&v)
	c.checkHTTP(&v)
	c.checkXMPP(&v)
	c.checkACME(&v)
	c.checkComponent(&v)
	c.checkMail(&v)
	c.checkSignOn(&v)
	c.checkAlarm(&v)
	c.checkBackup(&v)
	c.checkCluster(&v)
	c.checkPorts(&v)
	c.checkLimits(&v)
	c.checkClocks(&v)
	c.checkLog(&v)
	return Problems(v)
}

// validator collects validation errors.
type validator Problems

// require records a problem for key unless ok is true.
func (v *validator) require(ok bool, key, format string, args ...any) {
	if !ok {
		*v = append(*v, Problem{Key: key, Text: fmt.Sprintf(format, args...)})
	}
}

var (
	hostName = lazyregexp.New(`^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$`)
	nodeName = lazyregexp.New(`^[a-z0-9][a-z0-9-]{0,31}$`)
)

// MaxName is the maximum length of the library's name in bytes.
const MaxName = 200

func (c *Config) checkDesk(v *validator) {
	d := c.Desk
	v.require(strings.TrimSpace(d.Name) != "" && len(d.Name) <= MaxName, "desk.name",
		"must be the library's name, %d bytes at most", MaxName)
	v.require(IsHost(d.Domain), "desk.domain", "must be a lowercase host name, such as desk.example")
	v.require(d.Dir != "", "desk.dir", "must be the path of the data directory")
}

func (c *Config) checkHTTP(v *validator) {
	h := c.HTTP
	v.require(h.Listen != "" || h.TLSListen != "", "http.listen",
		"set listen or tls_listen, or patrons cannot connect")
	checkHostPort(v, "http.listen", h.Listen, true)
	checkHostPort(v, "http.tls_listen", h.TLSListen, true)
	checkHostPort(v, "http.metrics_listen", h.MetricsListen, true)
	v.require(h.PlainOK || isLocalOnly(h.Listen), "http.listen",
		"plain HTTP on a non-loopback address can be intercepted; use tls_listen, or set "+
			"allow_plain_text_off_loopback = true if a proxy adds TLS")
	v.require(h.TLSListen == "" || c.TLS.Cert != "", "http.tls_listen", "needs tls.cert and tls.key")

	u, err := url.Parse(h.PublicURL)
	isHTTP := err == nil && (u.Scheme == "http" || u.Scheme == "https") && IsHost(u.Hostname())
	isBaseURL := isHTTP && (u.Path == "" || u.Path == "/") && u.RawQuery == "" && u.User == nil
	v.require(isBaseURL, "http.public_url", "must be scheme and host only, such as https://desk.example")
	v.require(IsHost(h.StaffHost), "http.staff_host", "must be a host name")
	v.require(IsHost(h.FilesHost), "http.files_host", "must be a host name")

	if err == nil {
		hosts := []string{u.Hostname(), h.StaffHost, h.FilesHost}
		slices.Sort(hosts)
		v.require(len(slices.Compact(hosts)) == 3, "http.staff_host",
			"patrons, staff and files need three different host names")
	}

	for _, s := range h.Sites {
		v.require(isOrigin(s), "http.sites", "%q is not an origin, such as https://www.library.example", s)
	}

	checkNetworks(v, "http.trusted_proxies", h.TrustedProxies)
	checkNetworks(v, "http.campus_networks", h.CampusNetworks)
	checkNetworks(v, "http.metrics_networks", h.MetricsFrom)
	v.require(h.CampusLimits >= 1 && h.CampusLimits <= 1000, "http.campus_limits",
		"must be a multiplier from 1 to 1000")
}

func (c *Config) checkXMPP(v *validator) {
	x := c.XMPP
	checkHostPort(v, "xmpp.listen", x.Listen, true)
	checkHostPort(v, "xmpp.tls_listen", x.TLSListen, true)
	v.require(x.TLSListen == "" || c.TLS.Cert != "", "xmpp.tls_listen", "needs tls.cert and tls.key")
	v.require(x.Listen == "" || c.TLS.Cert != "" || c.AllowsLoginWithoutTLS(), "xmpp.listen",
		"staff would log in without TLS; set tls.cert and tls.key, or set allow_login_without_tls = true")
	v.require((c.TLS.Cert == "") == (c.TLS.Key == ""), "tls.key", "cert and key must be set together")
}

func (c *Config) checkCluster(v *validator) {
	l := c.Cluster
	v.require(IsNodeID(l.ID), "cluster.id", "must be at most 32 lowercase letters, digits and hyphens")
	v.require(l.Profile == ProfileFast || l.Profile == ProfileSlowDisk, "cluster.profile",
		"must be %q or %q", ProfileFast, ProfileSlowDisk)
	v.require(l.Reserve >= 16 && l.Reserve <= 1<<20, "cluster.reserve",
		"must be the disk space to keep free in MB, 16 to 1048576")
	checkHostPort(v, "cluster.listen", l.Listen, true)
	checkHostPort(v, "cluster.address", l.Address, true)
	v.require(l.Listen == "" || l.PeerAddress() != "", "cluster.address",
		"must be an address that other nodes can connect to, not %q", l.Listen)
	v.require((l.CA == "") == (l.Cert == "") && (l.Cert == "") == (l.Key == ""), "cluster.ca",
		"ca, cert and key must be set together; omit all three to use the desk's own CA, if it has one")
	if len(l.Peers) == 0 {
		return
	}

	_, in := l.Peers[l.ID]
	v.require(in, "cluster.peers", "must include this node, %s", l.ID)
	v.require(l.Listen != "", "cluster.listen", "required for a cluster; set the address to listen on for other nodes")
	v.require(l.CA != "" && l.Cert != "" && l.Key != "", "cluster.ca", "ca, cert and key are required in a cluster")

	seen := map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(l.Peers)) {
		p := l.Peers[id]
		key := "cluster.peers." + id
		v.require(IsNodeID(id), key, "the node ID must consist of lowercase letters, digits and hyphens")
		checkHostPort(v, key+".address", p.Address, false)
		other, twice := seen[p.Address]
		v.require(!twice || p.Address == "", key+".address", "is also the address of %s", other)
		seen[p.Address] = id
		u, err := url.Parse(p.URL)
		v.require(p.URL == "" || (err == nil && u.Host != "" && strings.HasPrefix(u.Scheme, "http")), key+".url",
			"must be this node's public URL, such as https://n1.desk.example")
	}
}

func (c *Config) checkLimits(v *validator) {
	l := c.Limits
	for key, n := range map[string]int{
		"lines_burst":      l.LinesBurst,
		"chats_per_minute": l.ChatsPerMinute,
		"sockets":          l.Sockets,
		"rings_per_minute": l.RingsPerMinute,
	} {
		v.require(n > 0, "limits."+key, "must be a number above 0")
	}

	v.require(l.LinesPerSecond > 0, "limits.lines_per_second", "must be a number above 0")
	v.require(l.BodyBytes >= 20<<10 && l.BodyBytes <= 64<<10, "limits.body_bytes",
		"must be 20480 to 65536, to fit a complete message or command")
	v.require(l.StanzaBytes >= 20<<10 && l.StanzaBytes <= 1<<20, "limits.stanza_bytes", "must be 20480 to 1048576")
}

func (c *Config) checkClocks(v *validator) {
	for name, d := range c.Clocks {
		v.require(d.Duration > 0 && d.Hours() <= 24*366, "clocks."+name, "must be a duration above 0 and below a year")
	}
}

func (c *Config) checkLog(v *validator) {
	var l slog.Level
	v.require(l.UnmarshalText([]byte(c.Log.Level)) == nil && !strings.ContainsAny(c.Log.Level, "+-"), "log.level",
		"must be debug, info, warn or error")
	v.require(c.Log.Format == "text" || c.Log.Format == "json", "log.format", "must be text or json")
}

// checkHostPort validates a host:port. If optional is true, it also accepts "" and port 0.
func checkHostPort(v *validator, key, addr string, optional bool) {
	if addr == "" {
		v.require(optional, key, "must be host:port")
		return
	}

	host, port, err := net.SplitHostPort(addr)
	n, perr := strconv.ParseUint(port, 10, 16)
	_, ierr := netip.ParseAddr(host)
	good := err == nil && perr == nil && (host == "" || ierr == nil || IsHost(host))
	v.require(good && (n > 0 || optional), key, "%q is not a valid address; use host:port, such as 127.0.0.1:8080", addr)
}

func checkNetworks(v *validator, key string, list []string) {
	for _, s := range list {
		_, aerr := netip.ParseAddr(s)
		_, nerr := netip.ParsePrefix(s)
		v.require(aerr == nil || nerr == nil, key, "%q is not an IP address or network, such as 192.0.2.7 or 192.0.2.0/24", s)
	}
}

// isLocalOnly reports whether addr is unreachable from other machines: it is a loopback address, or
// not a host:port at all (such as "", for disabled).
func isLocalOnly(addr string) bool {
	host, _, err := net.SplitHostPort(addr)
	return err != nil || egress.IsLoopback(host)
}

// LocalOnly reports whether the XMPP ports are all disabled or on loopback.
func (x XMPP) LocalOnly() bool { return isLocalOnly(x.Listen) && isLocalOnly(x.TLSListen) }

// IsHost reports whether s is a lowercase host name or an IP address.
func IsHost(s string) bool {
	if ip, err := netip.ParseAddr(s); err == nil {
		return ip.IsValid() && ip.Zone() == ""
	}
	return len(s) <= 253 && hostName().MatchString(s)
}

// IsNodeID reports whether s is a valid node ID.
func IsNodeID(s string) bool { return nodeName().MatchString(s) }

// isOrigin reports whether s is scheme://host[:port] without a path.
func isOrigin(s string) bool {
	u, err := url.Parse(s)
	if err != nil || (u.Scheme != "https" && u.Scheme != "http") {
		return false
	}

	hostOnly := u.Path == "" && u.RawQuery == "" && u.Fragment == "" && u.User == nil
	return hostOnly && IsHost(strings.TrimPrefix(u.Hostname(), "*."))
}
