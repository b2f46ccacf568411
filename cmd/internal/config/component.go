// SPDX-License-Identifier: Apache-2.0

package config

import "cmp"

// Component configures the link to the library's own XMPP server, where the staff have their
// accounts (XEP-0114).
type Component struct {
	Server      string `toml:"server"`       // host:port of the component listener; "" = off
	Domain      string `toml:"domain"`       // component domain; "" = "chat." + desk.domain
	Secret      string `toml:"secret"`       // shared secret
	SecretFile  string `toml:"secret_file"`  // alternative to Secret
	StaffDomain string `toml:"staff_domain"` // domain of the staff's JIDs
	Archive     bool   `toml:"allow_archive"`
	Tunnel      bool   `toml:"protected_by_tunnel"`
}

// ChatDomain returns the XMPP domain of the bot and of the per-chat JIDs.
func (c *Config) ChatDomain() string {
	chat := "chat." + c.Desk.Domain
	if c.XMPP.Component.Server == "" {
		return chat
	}
	return cmp.Or(c.XMPP.Component.Domain, chat)
}

func (c *Config) checkComponent(v *validator) {
	x := c.XMPP.Component
	const section = "xmpp.component."
	if x.Server == "" {
		v.require(x == Component{}, section+"server",
			"must be the host:port of your XMPP server's component listener, such as 127.0.0.1:5347")
		return
	}

	checkServer(v, section+"server", x.Server)
	v.require(x.Tunnel || isLocalOnly(x.Server), section+"server",
		"the component connection to %s is unencrypted; set up a tunnel, use its address here and set protected_by_tunnel = true", x.Server)
	v.require(IsHost(c.ChatDomain()), section+"domain",
		"must be a lowercase host name, such as desk.library.example")
	v.require(c.ChatDomain() != c.Desk.Domain && c.ChatDomain() != x.StaffDomain, section+"domain",
		"the component needs its own domain; %s is the domain of staff accounts", c.ChatDomain())
	v.require(IsHost(x.StaffDomain), section+"staff_domain",
		"must be the domain of the staff's accounts on that server, such as library.example")
	v.require((x.Secret == "") != (x.SecretFile == ""), section+"secret",
		"set the shared secret, or secret_file to read it from a file")
}
