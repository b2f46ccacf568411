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
	"refdesk/cluster/egress"
	"refdesk/gateway/account"
)

// LDAPConfig describes an LDAP directory (RFC 4511), Active Directory included.
type LDAPConfig struct {
	URL      string      // "ldaps://ldap.example", or "ldap://" with StartTLS
	TLS      *tls.Config // trusted certificate authorities; nil: the system's
	Plain    bool        // no encryption: only within one machine
	User     string      // DN to search as; "" = anonymous
	Password func() (string, error)
	Base     string // DN under which people are searched
	Filter   string // who works at the desk: "(memberOf=cn=desk,ou=groups,dc=example)"
	// The names of a person's attributes. The one for Subject must never change.
	Account, Name, Email, Groups, Subject string
	// Nested are the groups in which people also are if they are in a group within them: names or DNs. Only Active Directory can tell.
	Nested []string
}

// The limits of a query to the directory.
const (
	ldapTime   = 15 * time.Second
	ldapPage   = 500
	maxPeople  = 20000
	maxSubject = 500
)

// The attributes with which Active Directory says that somebody can't sign in any more. Other directories don't have them.
const (
	accountControl = "userAccountControl"
	accountExpires = "accountExpires"
)

// LDAP is a client of a directory.
type LDAP struct {
	cfg   LDAPConfig
	probe probe
}

// NewLDAP returns a client of a directory. It opens a connection for each query.
func NewLDAP(cfg LDAPConfig) *LDAP {
	cfg.Filter = cmp.Or(cfg.Filter, "(objectClass=person)")
	cfg.Account, cfg.Name = cmp.Or(cfg.Account, "uid"), cmp.Or(cfg.Name, "cn")
	cfg.Email, cfg.Groups = cmp.Or(cfg.Email, "mail"), cmp.Or(cfg.Groups, "memberOf")
	cfg.Subject = cmp.Or(cfg.Subject, "entryUUID")
	return &LDAP{cfg: cfg}
}

// Issuer returns the directory's URL.
func (l *LDAP) Issuer() string { return l.cfg.URL }

// connect opens a connection and binds as the searching user.
func (l *LDAP) connect(ctx context.Context) (c *ldap.Conn, end func(), err error) {
	defer func() { l.probe.note(err) }()
	dialer := &net.Dialer{Timeout: ldapTime}
	dialer.Deadline, _ = ctx.Deadline()
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if l.cfg.TLS != nil {
		config = l.cfg.TLS.Clone()
	}
	config.ServerName = cmp.Or(config.ServerName, egress.HostOf(l.cfg.URL))
	if c, err = ldap.DialURL(l.cfg.URL, ldap.DialWithDialer(dialer), ldap.DialWithTLSConfig(config)); err != nil {
		return nil, nil, fmt.Errorf("connect to the directory %s: %w", l.cfg.URL, err)
	}
	c.SetTimeout(ldapTime)
	stop := context.AfterFunc(ctx, func() { _ = c.Close() })
	end = func() {
		stop()
		_ = c.Close() // nothing is under way
	}
	if !l.cfg.Plain && strings.HasPrefix(l.cfg.URL, "ldap://") {
		err = c.StartTLS(config)
	}
	if err == nil {
		err = l.bind(c)
	}
	if err != nil {
		end()
		return nil, nil, fmt.Errorf("sign in at the directory %s: %w", l.cfg.URL, err)
	}
	return c, end, nil
}

// bind signs in as the searching user.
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

// search finds people. The list is complete unless size limits it.
func (l *LDAP) search(c *ldap.Conn, filter string, size int) ([]*ldap.Entry, error) {
	return find(c, l.cfg.Base, ldap.ScopeWholeSubtree, filter, size, l.cfg.Account, l.cfg.Name, l.cfg.Email, l.cfg.Groups, l.cfg.Subject, accountControl, accountExpires)
}

// find returns the entries that a filter finds, with some of their attributes. With size 0 it asks for all of them, a page at a time.
func find(c *ldap.Conn, base string, scope int, filter string, size int, attributes ...string) (_ []*ldap.Entry, err error) {
	r := ldap.NewSearchRequest(base, scope, ldap.NeverDerefAliases, size, int(ldapTime/time.Second), false, filter, attributes, nil)
	var found *ldap.SearchResult
	if size > 0 {
		found, err = c.Search(r)
	} else {
		found, err = c.SearchWithPaging(r, ldapPage)
	}
	if err != nil {
		return nil, err
	}
	return found.Entries, nil
}

// isOver reports whether Active Directory has disabled somebody's account, or its last day has passed.
func isOver(e *ldap.Entry, now time.Time) bool {
	const disabled = 2
	if flags, err := strconv.ParseInt(e.GetEqualFoldAttributeValue(accountControl), 10, 64); err == nil && flags&disabled != 0 {
		return true
	}
	// In tenths of microseconds since 1601. 0 and the highest number mean never.
	const until1970 = 11_644_473_600
	end, err := strconv.ParseInt(e.GetEqualFoldAttributeValue(accountExpires), 10, 64)
	return err == nil && end > 0 && end < math.MaxInt64 && now.Unix() >= end/10_000_000-until1970
}

// person converts an entry. The subject of Active Directory has 16 bytes, which become hex.
func (l *LDAP) person(e *ldap.Entry) Person {
	subject := e.GetAttributeValue(l.cfg.Subject)
	if strings.ContainsFunc(subject, func(r rune) bool { return r < ' ' || r > '~' }) {
		subject = fmt.Sprintf("%x", e.GetRawAttributeValue(l.cfg.Subject))
	}
	if len(subject) > maxSubject {
		subject = ""
	}
	p := Person{
		Subject: subject, Account: e.GetAttributeValue(l.cfg.Account), Name: e.GetAttributeValue(l.cfg.Name), Email: e.GetAttributeValue(l.cfg.Email),
		Login: e.GetAttributeValue(l.cfg.Account), Groups: e.GetAttributeValues(l.cfg.Groups),
	}
	for _, a := range e.Attributes {
		p.Claims = append(p.Claims, a.Name)
	}
	if len(p.Groups) == 0 {
		p.Answer = desk.GroupsAbsent
	}
	part := strings.ToLower(l.cfg.Groups) + ";range="
	if slices.ContainsFunc(e.Attributes, func(a *ldap.EntryAttribute) bool { return strings.HasPrefix(strings.ToLower(a.Name), part) }) {
		p.Answer, p.Withheld = desk.GroupsWithheld, ErrTooManyGroups // Active Directory lists them in parts
	}
	return p
}

// People lists everybody who works at the desk, without those whose accounts are disabled in the directory. The list is complete, or
// there is an error.
func (l *LDAP) People(ctx context.Context) ([]Person, error) {
	c, end, err := l.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer end()
	found, err := l.search(c, l.cfg.Filter, 0)
	if err != nil {
		return nil, fmt.Errorf("search the directory %s: %w", l.cfg.URL, err)
	}
	if len(found) > maxPeople {
		return nil, fmt.Errorf("the filter of the directory finds %d people; %d are the most. Narrow it to those who work at the desk", len(found), maxPeople)
	}
	nested, err := l.nestedGroups(c, "")
	if err != nil {
		return nil, err
	}
	people := make([]Person, 0, len(found))
	for _, e := range found {
		if isOver(e, time.Now()) {
			continue
		}
		p := l.person(e).within(nested[e.DN])
		if p.Subject == "" || p.Account == "" {
			return nil, fmt.Errorf("%s has no %s or %s in the directory", e.DN, l.cfg.Subject, l.cfg.Account)
		}
		people = append(people, p)
	}
	return people, nil
}

// Check authenticates somebody with their password of the directory. If nobody who works at the desk has that name and password, the
// error is account.ErrCredentials.
func (l *LDAP) Check(ctx context.Context, username, password string) (Person, error) {
	if password == "" || username == "" { // a server takes no password for an anonymous sign-in, and says yes (RFC 4513 §5.1.2)
		return Person{}, account.ErrCredentials
	}
	c, end, err := l.connect(ctx)
	if err != nil {
		return Person{}, err
	}
	defer end()
	found, err := l.search(c, "(&"+l.cfg.Filter+l.called(username)+")", 2)
	if err != nil && !ldap.IsErrorWithCode(err, ldap.LDAPResultSizeLimitExceeded) { // that is an address which several people share
		return Person{}, fmt.Errorf("search the directory %s: %w", l.cfg.URL, err)
	}
	if len(found) != 1 || isOver(found[0], time.Now()) {
		return Person{}, account.ErrCredentials
	}
	switch err := c.Bind(found[0].DN, password); {
	case ldap.IsErrorWithCode(err, ldap.LDAPResultInvalidCredentials):
		return Person{}, account.ErrCredentials
	case err != nil:
		return Person{}, fmt.Errorf("check a password at the directory %s: %w", l.cfg.URL, err)
	}
	if len(l.cfg.Nested) == 0 {
		return l.person(found[0]), nil
	}
	if err := l.bind(c); err != nil {
		return Person{}, fmt.Errorf("sign in at the directory %s: %w", l.cfg.URL, err)
	}
	nested, err := l.nestedGroups(c, found[0].DN)
	return l.person(found[0]).within(nested[found[0].DN]), err
}

// called returns a filter for what people type as their name: "maya", "maya@university.example", or "UNIVERSITY\maya" as in Windows.
func (l *LDAP) called(typed string) string {
	if _, after, windows := strings.Cut(typed, `\`); windows {
		typed = after
	}
	is := func(attribute string) string { return "(" + attribute + "=" + ldap.EscapeFilter(typed) + ")" }
	if !strings.Contains(typed, "@") {
		return is(l.cfg.Account)
	}
	return "(|" + is(l.cfg.Account) + is("userPrincipalName") + is(l.cfg.Email) + ")"
}
