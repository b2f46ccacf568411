// SPDX-License-Identifier: Apache-2.0

package config

import (
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// ACME configures automatic certificates (RFC 8555).
type ACME struct {
	Email     string `toml:"email"`     // account contact; "" disables ACME
	Directory string `toml:"directory"` // directory URL; "" = Let's Encrypt
	CA        string `toml:"ca"`        // PEM file of roots for the directory URL; "" = system roots

	// External Account Binding (RFC 8555 §7.3.4), if the CA requires it.
	KeyID   string `toml:"eab_key_id"`
	KeyFile string `toml:"eab_key_file"`
}

// Hosts returns the names that the TLS certificate must cover: the web hosts if this node serves
// HTTPS, and the XMPP domain if it serves XMPP.
func (c *Config) Hosts() []string {
	var out []string
	if c.HTTP.TLSListen != "" {
		if u, err := url.Parse(c.HTTP.PublicURL); err == nil {
			out = append(out, u.Hostname())
		}
		out = append(out, c.HTTP.StaffHost, c.HTTP.FilesHost)
	}

	if (c.XMPP.Listen != "" || c.XMPP.TLSListen != "") && !slices.Contains(out, c.Desk.Domain) {
		out = append(out, c.Desk.Domain)
	}
	return out
}

func (c *Config) checkACME(v *validator) {
	a := c.TLS.ACME
	const section = "tls.acme."
	if a.Email == "" {
		v.require(a == ACME{}, section+"email", "required; by providing your email address, you accept the CA's terms")
		return
	}

	name, host, ok := strings.Cut(a.Email, "@")
	v.require(ok && name != "" && !strings.ContainsAny(a.Email, " ,<>") && IsHost(strings.ToLower(host)), section+"email",
		"must be one address, such as it@library.example")
	u, err := url.Parse(a.Directory)
	v.require(a.Directory == "" || (err == nil && u.Scheme == "https" && u.Host != ""), section+"directory",
		"must be the CA's ACME directory URL, such as https://ca.university.example/acme/directory")
	v.require((a.KeyID == "") == (a.KeyFile == ""), section+"eab_key_file",
		"eab_key_id and eab_key_file must be set together")

	for _, host := range c.Hosts() {
		_, err := netip.ParseAddr(host)
		v.require(err != nil, section+"email", "%s is an IP address; the CA needs a host name", host)
		v.require(a.Directory != "" || err == nil || IsPublicHost(host), section+"email",
			"Let's Encrypt cannot issue a certificate for %s: the name is not reachable from the Internet", host)
	}
}

// IsPublicHost reports whether host can be a public DNS name: it has several labels and its TLD is not
// reserved or private.
func IsPublicHost(host string) bool {
	labels := strings.Split(host, ".")
	privateTLDs := []string{
		"example", "test", "invalid", "localhost", "local", "internal", "arpa", "lan", "home", "corp", "localdomain",
	}
	return len(labels) > 1 && !slices.Contains(privateTLDs, labels[len(labels)-1])
}
