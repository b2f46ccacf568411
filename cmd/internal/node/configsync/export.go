// SPDX-License-Identifier: Apache-2.0

package configsync

import "refdesk/cmd/internal/config"

// Standalone converts a configuration to that of a single-node desk, for a backup. It omits the
// paths of the cluster's certificates.
func Standalone(cfg config.Config) config.Config {
	c := cfg.Clone()
	l := cfg.Cluster
	c.Desk.Dir = config.Default().Desk.Dir

	c.Cluster = config.Cluster{
		ID:      l.ID,
		Listen:  l.Listen,
		Profile: l.Profile,
		Reserve: l.Reserve,
		Peers:   map[string]config.Peer{},
	}

	if at := l.PeerAddress(); at != l.Listen {
		c.Cluster.Address = at
	}
	if c.Mail.User == "" { // otherwise keep the path; the password itself is never copied
		c.Mail.PasswordFile = ""
	}
	if c.Mail.IMAP == "" {
		c.Mail.IMAPPasswordFile = ""
	}

	return c
}

// Shared returns the TOML configuration for a joining node: Standalone without the listen
// addresses and the server certificate.
func Shared(cfg config.Config) string {
	c := Standalone(cfg)
	own := config.Default()
	c.Cluster = own.Cluster
	c.TLS = config.TLS{ACME: cfg.TLS.ACME}
	c.XMPP = own.XMPP
	c.XMPP.Component = cfg.XMPP.Component
	c.HTTP.Listen = own.HTTP.Listen
	c.HTTP.TLSListen = own.HTTP.TLSListen
	c.HTTP.PlainOK = own.HTTP.PlainOK
	c.Mail.Listen = ""
	c.Mail.LMTP = false
	c.HTTP.MetricsListen = ""
	return string(c.Encode())
}
