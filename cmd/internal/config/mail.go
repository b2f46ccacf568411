// SPDX-License-Identifier: Apache-2.0

package config

import (
	"cmp"
	"strings"

	"refdesk/cluster/lib/egress"
)

// Mail configures incoming and outgoing email.
type Mail struct {
	Domain           string   `toml:"domain"` // email domain; "" = desk.domain
	Listen           string   `toml:"listen"` // host:port, SMTP or LMTP in; "" = off
	LMTP             bool     `toml:"lmtp"`
	Server           string   `toml:"server"` // host:port of the SMTP relay; "" = email stays in the outbox
	TLS              string   `toml:"tls"`    // TLS mode for Server and IMAP
	User             string   `toml:"user"`
	PasswordFile     string   `toml:"password_file"`
	IMAP             string   `toml:"imap"` // host:port, a mailbox to read; "" = none
	IMAPUser         string   `toml:"imap_user"`
	IMAPPasswordFile string   `toml:"imap_password_file"`
	IMAPFolder       string   `toml:"imap_folder"`
	MaxSize          int      `toml:"max_size"`  // limit for incoming messages, in MB
	DKIMKeys         []string `toml:"dkim_keys"` // files named for their selectors
	Accounts         bool     `toml:"accounts"`  // use the email accounts configured in the staff pages
	FromName         string   `toml:"from_name"` // display name in From; "" = desk.name
}

// Values of Mail.TLS.
const (
	MailStartTLS = "starttls"
	MailTLS      = "tls"
	MailPlain    = "none"
)

func defaultMail() Mail {
	return Mail{TLS: MailStartTLS, IMAPFolder: "INBOX", MaxSize: 40, Accounts: true, DKIMKeys: []string{}}
}

// MailDomain returns the domain of the desk's email addresses.
func (c *Config) MailDomain() string { return cmp.Or(c.Mail.Domain, c.Desk.Domain) }

func (c *Config) checkMail(v *validator) {
	m := c.Mail
	v.require(m.Domain == "" || IsHost(m.Domain), "mail.domain",
		"must be a lowercase host name, such as library.example")
	checkHostPort(v, "mail.listen", m.Listen, true)
	v.require(!m.LMTP || m.Listen != "", "mail.lmtp", "needs mail.listen")
	v.require(m.MaxSize >= 1 && m.MaxSize <= 500, "mail.max_size", "must be a number of megabytes from 1 to 500")
	v.require(m.TLS == MailStartTLS || m.TLS == MailTLS || m.TLS == MailPlain, "mail.tls",
		"must be %q, %q or %q", MailStartTLS, MailTLS, MailPlain)

	checkServer(v, "mail.server", m.Server)
	v.require(len(m.DKIMKeys) == 0 || m.Server != "", "mail.dkim_keys", "needs mail.server")
	v.require(len(m.DKIMKeys) <= 4, "mail.dkim_keys", "must list at most four files")
	checkServer(v, "mail.imap", m.IMAP)
	v.require(m.User == "" || m.Server != "", "mail.user", "needs mail.server")
	v.require((m.User == "") == (m.PasswordFile == ""), "mail.password_file",
		"user and password_file must be set together")
	v.require(m.User == "" || m.TLS != MailPlain || isLocalOnly(m.Server), "mail.tls",
		"the password would be sent to %s unencrypted; use starttls or tls", m.Server)

	v.require(m.IMAP == "" || (m.IMAPUser != "" && m.IMAPPasswordFile != ""), "mail.imap_user",
		"mail.imap needs imap_user and imap_password_file")
	v.require(m.IMAP == "" || m.TLS != MailPlain || isLocalOnly(m.IMAP), "mail.tls",
		"the password would be sent to %s unencrypted; use starttls or tls", m.IMAP)
	v.require(m.IMAP == "" || (m.IMAPFolder != "" && !strings.ContainsAny(m.IMAPFolder, "\r\n")), "mail.imap_folder",
		"must be the folder's name, such as INBOX")
	v.require(len(m.FromName) <= 200 && !strings.ContainsAny(m.FromName, "\r\n@"), "mail.from_name",
		"must be the library's name, 200 bytes at most, without @")
}

// checkServer validates the host:port of a remote server.
func checkServer(v *validator, key, addr string) {
	v.require(addr == "" || egress.IsServer(addr), key, "%q is not a valid server address; use host:port, such as mail.example:587", addr)
}
