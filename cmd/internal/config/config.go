// SPDX-License-Identifier: Apache-2.0

// Package config parses and validates refdesk.toml, and provides the defaults and the commented
// sample.
//
// All errors in a file are reported together as Problems, each with its line and key. Unknown keys
// are never silently ignored: `refdesk check` rejects them, and a starting node logs a warning. The
// package has no global state; callers pass in the environment (see ReadWithEnv).
package config

import (
	"cmp"
	"maps"
	"net"
	"net/netip"
	"path/filepath"
	"time"

	"refdesk/cluster/desk"
)

// Config is one node's configuration. The zero value is not usable; start from Default.
type Config struct {
	Desk    Desk                `toml:"desk"`
	HTTP    HTTP                `toml:"http"`
	XMPP    XMPP                `toml:"xmpp"`
	TLS     TLS                 `toml:"tls"`
	Mail    Mail                `toml:"mail"`
	Alarm   Alarm               `toml:"alarm"`
	Backup  Backup              `toml:"backup"`
	Cluster Cluster             `toml:"cluster"`
	OIDC    OIDC                `toml:"oidc"`
	LDAP    LDAP                `toml:"ldap"`
	Groups  Groups              `toml:"groups"`
	Limits  Limits              `toml:"limits"`
	Clocks  map[string]Duration `toml:"clocks"` // timeouts, keyed by the names in desk.Timeouts
	Log     Log                 `toml:"log"`
}

// Desk holds the installation's name, XMPP domain and data directory.
type Desk struct {
	Name   string `toml:"name"`   // shown to patrons and staff
	Domain string `toml:"domain"` // XMPP domain of the staff's accounts
	Dir    string `toml:"dir"`    // data directory, relative to the file
	Trial  bool   `toml:"trial"`  // label the desk as a trial copy, and send no push notifications
}

// HTTP configures the web server for patrons and staff.
type HTTP struct {
	Listen         string   `toml:"listen"`     // host:port, plain; "" = off
	TLSListen      string   `toml:"tls_listen"` // host:port; "" = off
	PublicURL      string   `toml:"public_url"` // base URL for patrons, without a path
	StaffHost      string   `toml:"staff_host"`
	FilesHost      string   `toml:"files_host"`
	Sites          []string `toml:"sites"`            // origins that may embed the widget
	TrustedProxies []string `toml:"trusted_proxies"`  // addresses or CIDR networks
	CampusNetworks []string `toml:"campus_networks"`  // addresses or CIDR networks that many people share
	CampusLimits   int      `toml:"campus_limits"`    // multiplier for the limits of CampusNetworks
	MetricsFrom    []string `toml:"metrics_networks"` // addresses or CIDR networks that may read /metrics, beside loopback
	MetricsListen  string   `toml:"metrics_listen"`   // host:port, plain; "" = use the main listeners
	PageTitles     bool     `toml:"keep_page_titles"` // record the titles of referring pages
	DemoPage       bool     `toml:"demo_page"`        // serve a fictional library's page with the widget at /
	PlainOK        bool     `toml:"allow_plain_text_off_loopback"`
}

// XMPP configures the XMPP server for staff.
type XMPP struct {
	Listen    string `toml:"listen"`     // host:port, STARTTLS; "" = off
	TLSListen string `toml:"tls_listen"` // host:port, direct TLS; "" = off
	PlainOK   bool   `toml:"allow_login_without_tls"`

	Component Component `toml:"component"`
}

// AllowsLoginWithoutTLS reports whether XMPP logins are allowed without TLS: either explicitly, or because the
// listener is on loopback and there is no certificate.
func (c *Config) AllowsLoginWithoutTLS() bool {
	return c.XMPP.PlainOK || (c.TLS.Cert == "" && isLocalOnly(c.XMPP.Listen))
}

// TLS names the certificate of the web and the XMPP server, PEM files relative to the configuration file.
type TLS struct {
	Cert string `toml:"cert"`
	Key  string `toml:"key"`

	ACME ACME `toml:"acme"`
}

// Cluster configures the node's connections to the desk's other nodes.
type Cluster struct {
	ID      string          `toml:"id"`
	Listen  string          `toml:"listen"`  // host:port for peers, mutual TLS; "" = single node only
	Address string          `toml:"address"` // host:port advertised to peers; "" = Listen
	CA      string          `toml:"ca"`
	Cert    string          `toml:"cert"`
	Key     string          `toml:"key"`
	Profile string          `toml:"profile"` // "fast" or "slow-disk"
	Reserve int             `toml:"reserve"` // disk space to keep free, in MB
	Hold    bool            `toml:"hold"`    // don't raise the feature level; see also holdFile
	Peers   map[string]Peer `toml:"peers"`   // by node id, this node included
}

// PeerAddress returns the host:port advertised to peers, or "" if it cannot be determined.
func (c Cluster) PeerAddress() string {
	if named := cmp.Or(c.Peers[c.ID].Address, c.Address); named != "" {
		return named
	}

	host, port, err := net.SplitHostPort(c.Listen)
	ip, ierr := netip.ParseAddr(host)
	if err != nil || host == "" || port == "0" || (ierr == nil && ip.IsUnspecified()) {
		return ""
	}
	return c.Listen
}

// Peer holds the addresses of one cluster node.
type Peer struct {
	Address string `toml:"address"` // host:port for cluster traffic
	URL     string `toml:"url"`     // base URL for patrons
}

// Limits holds the rate and size limits for clients.
type Limits struct {
	LinesBurst     int     `toml:"lines_burst"`      // message burst per chat
	LinesPerSecond float64 `toml:"lines_per_second"` // refill rate of LinesBurst
	ChatsPerMinute int     `toml:"chats_per_minute"` // new chats per network
	Sockets        int     `toml:"sockets"`          // concurrent connections per network
	RingsPerMinute int     `toml:"rings_per_minute"` // per staff member; further rings are batched
	BodyBytes      int     `toml:"body_bytes"`       // HTTP body and WebSocket frame
	StanzaBytes    int     `toml:"stanza_bytes"`     // XMPP stanza after login
}

// Log configures what is written to standard error.
type Log struct {
	Level  string `toml:"level"`  // debug, info, warn or error
	Format string `toml:"format"` // text or json
}

// Duration is a time.Duration written as a Go duration string ("1m30s").
type Duration struct{ time.Duration }

// UnmarshalText reads a Go duration string.
func (d *Duration) UnmarshalText(b []byte) (err error) {
	d.Duration, err = time.ParseDuration(string(b))
	return err
}

// MarshalText writes a Go duration string.
func (d Duration) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// Default returns the configuration of an empty file. It equals the commented sample.
func Default() Config {
	c := Config{
		Desk: Desk{Name: "Library", Domain: "localhost", Dir: "data"},
		HTTP: HTTP{
			Listen: "127.0.0.1:8080", PublicURL: "http://localhost:8080",
			StaffHost: "staff.localhost", FilesHost: "files.localhost",
			Sites: []string{}, TrustedProxies: []string{}, MetricsFrom: []string{},
			CampusNetworks: []string{}, CampusLimits: 50,
		},
		XMPP:    XMPP{Listen: "127.0.0.1:5222"},
		Mail:    defaultMail(),
		OIDC:    defaultOIDC(),
		LDAP:    defaultLDAP(),
		Groups:  Groups{Roles: []string{}, Departments: []string{}},
		Alarm:   Alarm{Targets: []string{}, Networks: []string{}},
		Backup:  Backup{At: "02:30", Keep: 14},
		Cluster: Cluster{ID: "n0", Profile: ProfileFast, Reserve: 512, Peers: map[string]Peer{}},
		Limits: Limits{
			LinesBurst: 20, LinesPerSecond: 2, ChatsPerMinute: 60, Sockets: 2000, RingsPerMinute: 30,
			BodyBytes: 64 << 10, StanzaBytes: 256 << 10,
		},
		Clocks: map[string]Duration{},
		Log:    Log{Level: "info", Format: "text"},
	}

	for _, i := range desk.Timeouts() {
		c.Clocks[i.Name] = Duration{i.Default}
	}
	return c
}

// Values of Cluster.Profile, which selects the Raft timeouts.
const (
	ProfileFast     = "fast"
	ProfileSlowDisk = "slow-disk"
)

// Clone returns a copy that shares no map or slice with c.
func (c *Config) Clone() Config {
	n := *c
	n.Clocks = maps.Clone(c.Clocks)
	n.Cluster.Peers = maps.Clone(c.Cluster.Peers)

	for _, list := range []*[]string{
		&n.HTTP.Sites, &n.HTTP.TrustedProxies, &n.HTTP.CampusNetworks, &n.HTTP.MetricsFrom, &n.Mail.DKIMKeys,
		&n.Alarm.Targets, &n.Alarm.Networks, &n.OIDC.Scopes, &n.Groups.Roles, &n.Groups.Departments,
	} {
		*list = append([]string{}, *list...)
	}

	return n
}

// File is a file path and the configuration key that holds it.
type File struct{ Key, Path string }

// Files returns the configured input files, such as certificates and passwords.
func (c *Config) Files() (all []File) {
	c.eachFile(func(key string, path *string) {
		if *path != "" {
			all = append(all, File{key, *path})
		}
	})
	return all
}

// eachFile calls f for each key that holds the path of an input file.
func (c *Config) eachFile(f func(key string, path *string)) {
	f("tls.cert", &c.TLS.Cert)
	f("tls.key", &c.TLS.Key)
	f("tls.acme.ca", &c.TLS.ACME.CA)
	f("tls.acme.eab_key_file", &c.TLS.ACME.KeyFile)
	f("cluster.ca", &c.Cluster.CA)
	f("cluster.cert", &c.Cluster.Cert)
	f("cluster.key", &c.Cluster.Key)
	f("xmpp.component.secret_file", &c.XMPP.Component.SecretFile)
	f("oidc.secret_file", &c.OIDC.SecretFile)
	f("ldap.ca", &c.LDAP.CA)
	f("ldap.password_file", &c.LDAP.PasswordFile)
	f("mail.password_file", &c.Mail.PasswordFile)
	f("mail.imap_password_file", &c.Mail.IMAPPasswordFile)
	for i := range c.Mail.DKIMKeys {
		f("mail.dkim_keys", &c.Mail.DKIMKeys[i])
	}
}

// resolvePaths makes the relative paths in c absolute by joining them to base.
func (c *Config) resolvePaths(base string) {
	absolute := func(_ string, path *string) {
		if *path != "" && !filepath.IsAbs(*path) {
			*path = filepath.Join(base, *path)
		}
	}
	absolute("desk.dir", &c.Desk.Dir)
	absolute("backup.dir", &c.Backup.Dir)
	c.eachFile(absolute)
}
