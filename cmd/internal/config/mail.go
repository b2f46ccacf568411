// SPDX-License-Identifier: Apache-2.0

package config

import (
	"cmp"
	"strings"

	"refdesk/cluster/egress"
)

// Mail configures how e-mail leaves the desk and comes in.
type Mail struct {
	Domain           string   `toml:"domain"` // of the desk's addresses; "" = desk.domain
	Listen           string   `toml:"listen"` // host:port, SMTP or LMTP in; "" = off
	LMTP             bool     `toml:"lmtp"`
	Server           string   `toml:"server"` // host:port, SMTP out; "" = mails stay on the outbox page
	TLS              string   `toml:"tls"`    // of server and imap
	User             string   `toml:"user"`
	PasswordFile     string   `toml:"password_file"`
	IMAP             string   `toml:"imap"` // host:port, a mailbox to read; "" = none
	IMAPUser         string   `toml:"imap_user"`
	IMAPPasswordFile string   `toml:"imap_password_file"`
	IMAPFolder       string   `toml:"imap_folder"`
	MaxSize          int      `toml:"max_size"`  // of a mail that comes in, in MB
	DKIMKeys         []string `toml:"dkim_keys"` // files named for their selectors
	Accounts         bool     `toml:"accounts"`  // use the mail accounts of the staff pages
	FromName         string   `toml:"from_name"` // as patrons' mail programs show the library; "" = desk.name
}

// The ways to encrypt a connection to a mail server.
const (
	MailStartTLS = "starttls"
	MailTLS      = "tls"
	MailPlain    = "none"
)

func defaultMail() Mail {
	return Mail{TLS: MailStartTLS, IMAPFolder: "INBOX", MaxSize: 40, Accounts: true, DKIMKeys: []string{}}
}

// MailDomain returns the domain of the desk's addresses.
func (c *Config) MailDomain() string { return cmp.Or(c.Mail.Domain, c.Desk.Domain) }

func (c *Config) checkMail(v *checker) {
	m := c.Mail
	v.want(m.Domain == "" || IsHost(m.Domain), "mail.domain", "write a host name in small letters, such as library.example")
	listen(v, "mail.listen", m.Listen, true)
	v.want(!m.LMTP || m.Listen != "", "mail.lmtp", "needs mail.listen")
	v.want(m.MaxSize >= 1 && m.MaxSize <= 500, "mail.max_size", "write a number of megabytes from 1 to 500")
	v.want(m.TLS == MailStartTLS || m.TLS == MailTLS || m.TLS == MailPlain, "mail.tls", "write %q, %q or %q", MailStartTLS, MailTLS, MailPlain)
	server(v, "mail.server", m.Server)
	v.want(len(m.DKIMKeys) == 0 || m.Server != "", "mail.dkim_keys", "needs mail.server")
	v.want(len(m.DKIMKeys) <= 4, "mail.dkim_keys", "name four files at most")
	server(v, "mail.imap", m.IMAP)
	v.want(m.User == "" || m.Server != "", "mail.user", "needs mail.server")
	v.want((m.User == "") == (m.PasswordFile == ""), "mail.password_file", "user and password_file belong together")
	v.want(m.User == "" || m.TLS != MailPlain || loopback(m.Server), "mail.tls", "the password would be readable on its way to %s; write starttls or tls", m.Server)
	v.want(m.IMAP == "" || m.IMAPUser != "" && m.IMAPPasswordFile != "", "mail.imap_user", "mail.imap needs imap_user and imap_password_file")
	v.want(m.IMAP == "" || m.TLS != MailPlain || loopback(m.IMAP), "mail.tls", "the password would be readable on its way to %s; write starttls or tls", m.IMAP)
	v.want(m.IMAP == "" || m.IMAPFolder != "" && !strings.ContainsAny(m.IMAPFolder, "\r\n"), "mail.imap_folder", "write the folder's name, such as INBOX")
	v.want(len(m.FromName) <= 200 && !strings.ContainsAny(m.FromName, "\r\n@"), "mail.from_name", "write the library's name, 200 bytes at most, without @")
}

// server checks the host:port of somebody else's server.
func server(v *checker, key, addr string) {
	v.want(addr == "" || egress.IsServer(addr), key, "%q is no server; write host:port, such as mail.example:587", addr)
}
