// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"math"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/auth"
)

// LDAPConfig describes an LDAP directory (RFC 4511), Active Directory included.
type LDAPConfig struct {
	URL      string      // "ldaps://ldap.example", or "ldap://" with StartTLS
	TLS      *tls.Config // trusted certificate authorities; nil: the system's
	Plain    bool        // disables TLS; only for a server on the same host
	User     string      // bind DN for searches; "" = anonymous
	Password func() (string, error)
	Base     string // base DN for user searches
	Filter   string // selects desk staff, such as "(memberOf=cn=desk,ou=groups,dc=example)"
	// Attribute names. The value of the Subject attribute must never change for a user.
	Account, Name, Email, Groups, Subject string
	// Nested lists the groups, by name or DN, whose membership is resolved transitively. This
	// requires Active Directory.
	Nested []string
}

// Limits for LDAP queries.
const (
	ldapTimeout  = 15 * time.Second
	ldapPageSize = 500
	maxPeople    = 20000
	maxSubject   = 500
)

// Active Directory's attributes for disabled and expired accounts. Other directories lack them.
const (
	accountControl = "userAccountControl"
	accountExpires = "accountExpires"
)

// LDAP is an LDAP client for authenticating and listing staff.
type LDAP struct {
	cfg   LDAPConfig
	probe probeCache
}

// NewLDAP returns a client that opens a new connection for each operation.
func NewLDAP(cfg LDAPConfig) *LDAP {
	cfg.Filter = cmp.Or(cfg.Filter, "(objectClass=person)")
	cfg.Account = cmp.Or(cfg.Account, "uid")
	cfg.Name = cmp.Or(cfg.Name, "cn")
	cfg.Email = cmp.Or(cfg.Email, "mail")
	cfg.Groups = cmp.Or(cfg.Groups, "memberOf")
	cfg.Subject = cmp.Or(cfg.Subject, "entryUUID")
	return &LDAP{cfg: cfg}
}

// Issuer returns the directory's URL.
func (l *LDAP) Issuer() string { return l.cfg.URL }

// connect dials the server and binds as the service account. The caller must call closeConn.
func (l *LDAP) connect(ctx context.Context) (c *ldap.Conn, closeConn func(), err error) {
	defer func() { l.probe.observe(err) }()

	dialer := &net.Dialer{Timeout: ldapTimeout}
	dialer.Deadline, _ = ctx.Deadline()
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if l.cfg.TLS != nil {
		config = l.cfg.TLS.Clone()
	}

	config.ServerName = cmp.Or(config.ServerName, egress.HostOf(l.cfg.URL))
	c, err = ldap.DialURL(l.cfg.URL, ldap.DialWithDialer(dialer), ldap.DialWithTLSConfig(config))
	if err != nil {
		return nil, nil, fmt.Errorf("connect to the directory %s: %w", l.cfg.URL, err)
	}

	c.SetTimeout(ldapTimeout)
	stop := context.AfterFunc(ctx, func() { _ = c.Close() })
	closeConn = func() {
		stop()
		_ = c.Close() // no request is in flight
	}

	if !l.cfg.Plain && strings.HasPrefix(l.cfg.URL, "ldap://") {
		err = c.StartTLS(config)
	}
	if err == nil {
		err = l.bind(c)
	}
	if err != nil {
		closeConn()
		return nil, nil, fmt.Errorf("bind to the directory %s: %w", l.cfg.URL, err)
	}

	return c, closeConn, nil
}

// bind authenticates as the service account, if one is configured.
func (l *LDAP) bind(c *ldap.Conn) error {
	if l.cfg.User == "" {
		return nil
	}
	password, err := l.cfg.Password()
	if err != nil {
		return err
	}
	return c.Bind(l.cfg.User, password)
}

// searchUsers returns the user entries that match filter. A size of 0 means no limit.
func (l *LDAP) searchUsers(c *ldap.Conn, filter string, size int) ([]*ldap.Entry, error) {
	return searchEntries(c, l.cfg.Base, ldap.ScopeWholeSubtree, filter, size, l.cfg.Account, l.cfg.Name,
		l.cfg.Email, l.cfg.Groups, l.cfg.Subject, accountControl, accountExpires)
}

// searchEntries runs an LDAP search. If size is 0, it uses paging to fetch all results. Along
// with an error, it returns the entries that the server had sent before.
func searchEntries(
	c *ldap.Conn, base string, scope int, filter string, size int, attributes ...string,
) (_ []*ldap.Entry, err error) {
	r := ldap.NewSearchRequest(base, scope, ldap.NeverDerefAliases, size, int(ldapTimeout/time.Second), false,
		filter, attributes, nil)
	var found *ldap.SearchResult
	if size > 0 {
		found, err = c.Search(r)
	} else {
		found, err = c.SearchWithPaging(r, ldapPageSize)
	}

	if found == nil {
		return nil, err
	}
	return found.Entries, err
}

// isDisabledOrExpired reports whether Active Directory marks an account as disabled or expired.
func isDisabledOrExpired(e *ldap.Entry, now time.Time) bool {
	const disabled = 2
	flags, err := strconv.ParseInt(e.GetEqualFoldAttributeValue(accountControl), 10, 64)
	if err == nil && flags&disabled != 0 {
		return true
	}

	// accountExpires counts 100 ns intervals since 1601. 0 and MaxInt64 mean "never".
	const epochOffset = 11_644_473_600
	end, err := strconv.ParseInt(e.GetEqualFoldAttributeValue(accountExpires), 10, 64)
	return err == nil && end > 0 && end < math.MaxInt64 && now.Unix() >= end/10_000_000-epochOffset
}

// person converts an LDAP entry. A binary subject, such as Active Directory's objectGUID, is
// hex-encoded.
func (l *LDAP) person(e *ldap.Entry) Person {
	subject := e.GetEqualFoldAttributeValue(l.cfg.Subject)
	if strings.ContainsFunc(subject, func(r rune) bool { return r < ' ' || r > '~' }) {
		subject = fmt.Sprintf("%x", e.GetEqualFoldRawAttributeValue(l.cfg.Subject))
	}
	if len(subject) > maxSubject {
		subject = ""
	}

	p := Person{
		Subject: subject,
		Account: e.GetEqualFoldAttributeValue(l.cfg.Account),
		Name:    e.GetEqualFoldAttributeValue(l.cfg.Name),
		Email:   e.GetEqualFoldAttributeValue(l.cfg.Email),
		Login:   e.GetEqualFoldAttributeValue(l.cfg.Account),
		Groups:  e.GetEqualFoldAttributeValues(l.cfg.Groups),
	}

	for _, a := range e.Attributes {
		p.Claims = append(p.Claims, a.Name)
	}

	if len(p.Groups) == 0 {
		p.Answer = desk.GroupsAbsent
	}

	// Active Directory splits long value lists into ranges, so the groups are incomplete.
	rangePrefix := strings.ToLower(l.cfg.Groups) + ";range="
	isRanged := func(a *ldap.EntryAttribute) bool { return strings.HasPrefix(strings.ToLower(a.Name), rangePrefix) }
	if slices.ContainsFunc(e.Attributes, isRanged) {
		p.Answer = desk.GroupsWithheld
		p.Withheld = ErrTooManyGroups
	}
	return p
}

// People returns all enabled users that match the configured filter. It never returns a partial
// list.
func (l *LDAP) People(ctx context.Context) ([]Person, error) {
	list, err := l.list(ctx, nil)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(list.partial, list.skipped.Err()); err != nil {
		return nil, err
	}
	return list.people, nil
}

// Check authenticates a user by binding with their password. It returns auth.ErrCredentials if
// the password is wrong or the user doesn't match the configured filter.
func (l *LDAP) Check(ctx context.Context, username, password string) (Person, error) {
	// A bind with an empty password is unauthenticated and would succeed (RFC 4513 §5.1.2).
	if password == "" || username == "" {
		return Person{}, auth.ErrCredentials
	}

	c, closeConn, err := l.connect(ctx)
	if err != nil {
		return Person{}, err
	}
	defer closeConn()

	found, err := l.searchUsers(c, "(&"+l.cfg.Filter+l.loginFilter(username)+")", 2)
	// The size limit is exceeded if several users share an email address.
	if err != nil && !ldap.IsErrorWithCode(err, ldap.LDAPResultSizeLimitExceeded) {
		return Person{}, fmt.Errorf("search the directory %s: %w", l.cfg.URL, err)
	}
	if err != nil || len(found) != 1 || isDisabledOrExpired(found[0], time.Now()) {
		return Person{}, auth.ErrCredentials
	}

	switch err := c.Bind(found[0].DN, password); {
	case ldap.IsErrorWithCode(err, ldap.LDAPResultInvalidCredentials):
		return Person{}, auth.ErrCredentials
	case err != nil:
		return Person{}, fmt.Errorf("check a password against the directory %s: %w", l.cfg.URL, err)
	}

	if len(l.cfg.Nested) == 0 {
		return l.person(found[0]), nil
	}
	if err := l.bind(c); err != nil {
		return Person{}, fmt.Errorf("bind to the directory %s: %w", l.cfg.URL, err)
	}

	nested, err := l.nestedGroups(c, found[0].DN)
	return l.person(found[0]).withGroups(nested[found[0].DN]), err
}

// loginFilter returns the search filter for a username of the form "maya",
// "maya@university.example" or "UNIVERSITY\maya".
func (l *LDAP) loginFilter(username string) string {
	if _, after, windows := strings.Cut(username, `\`); windows {
		username = after
	}
	equals := func(attribute string) string { return "(" + attribute + "=" + ldap.EscapeFilter(username) + ")" }
	if !strings.Contains(username, "@") {
		return equals(l.cfg.Account)
	}
	return "(|" + equals(l.cfg.Account) + equals("userPrincipalName") + equals(l.cfg.Email) + ")"
}
