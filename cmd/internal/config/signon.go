// SPDX-License-Identifier: Apache-2.0

package config

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
)

// OIDC configures an OpenID Connect provider at which staff sign in.
type OIDC struct {
	Issuer     string   `toml:"issuer"` // "" = off
	Name       string   `toml:"name"`   // what staff call these accounts, shown at sign-in
	ClientID   string   `toml:"client_id"`
	SecretFile string   `toml:"secret_file"`
	Scopes     []string `toml:"scopes"`  // in addition to openid
	Account    string   `toml:"account"` // claim that holds the username
	Groups     string   `toml:"groups"`
	Domain     string   `toml:"domain"` // required Google Workspace domain; "" = any
}

// LDAP configures staff authentication and account synchronisation against an LDAP directory.
type LDAP struct {
	URL          string `toml:"url"` // "" = off
	CA           string `toml:"ca"`
	User         string `toml:"user"`
	PasswordFile string `toml:"password_file"`
	Base         string `toml:"base"`
	Filter       string `toml:"filter"`
	Account      string `toml:"account"` // Account through Subject are attribute names
	Name         string `toml:"name"`
	Email        string `toml:"email"`
	Groups       string `toml:"groups"`
	Subject      string `toml:"subject"`
	Nested       bool   `toml:"nested"` // resolve nested groups
	Every        int    `toml:"every_minutes"`
	XMPP         bool   `toml:"xmpp"`
	PlainOK      bool   `toml:"allow_plain_text_off_loopback"`
}

// Groups maps OIDC and LDAP groups to roles and departments.
type Groups struct {
	Roles       []string `toml:"roles"`       // "ROLE GROUP"
	Departments []string `toml:"departments"` // "DEPARTMENT GROUP"
	Others      string   `toml:"others"`      // role of users in no listed group; "" denies access
}

func defaultOIDC() OIDC {
	return OIDC{
		Name:    "university account",
		Scopes:  []string{"profile", "email"},
		Account: "preferred_username",
		Groups:  "groups",
	}
}

func defaultLDAP() LDAP {
	return LDAP{
		Filter:  "(objectClass=person)",
		Account: "uid",
		Name:    "cn",
		Email:   "mail",
		Groups:  "memberOf",
		Subject: "entryUUID",
		Every:   15,
	}
}

// RolesByGroup maps group names to roles.
func (g Groups) RolesByGroup() map[string]desk.Role {
	out := map[string]desk.Role{}
	for _, x := range g.Roles {
		role, group, _ := strings.Cut(x, " ")
		out[strings.TrimSpace(group)] = desk.ParseRole(role)
	}
	return out
}

// Names returns all groups that are mapped to a role or a department, sorted.
func (g Groups) Names() []string {
	names := slices.Collect(maps.Keys(g.RolesByGroup()))
	names = slices.AppendSeq(names, maps.Keys(g.DepartmentsByGroup()))
	slices.Sort(names)
	return slices.Compact(names)
}

// DepartmentsByGroup maps group names to department IDs.
func (g Groups) DepartmentsByGroup() map[string]string {
	out := map[string]string{}
	for _, x := range g.Departments {
		department, group, _ := strings.Cut(x, " ")
		out[strings.TrimSpace(group)] = department
	}
	return out
}

func (c *Config) checkSignOn(v *validator) {
	o := c.OIDC
	l := c.LDAP
	g := c.Groups

	u, err := url.Parse(o.Issuer)
	secure := err == nil && (u.Scheme == "https" || (u.Scheme == "http" && egress.IsLoopback(u.Hostname())))
	v.require(o.Issuer == "" || (secure && u.Host != ""), "oidc.issuer",
		"must be the provider's issuer URL, such as https://login.university.example")
	v.require(o.Issuer == "" || o.ClientID != "", "oidc.client_id", "must be the client ID from your provider")
	v.require(o.Issuer == "" || o.Name != "", "oidc.name", "must be the account name to show on the sign-in button")
	v.require(o.Issuer == "" || o.Account != "", "oidc.account", "must be a claim, such as preferred_username")
	v.require(!strings.ContainsAny(o.Domain, "@/ "), "oidc.domain",
		"must be a domain, such as library.example")

	u, err = url.Parse(l.URL)
	v.require(l.URL == "" || (err == nil && (u.Scheme == "ldaps" || u.Scheme == "ldap") && u.Host != ""), "ldap.url",
		"must be an LDAP URL, such as ldaps://ldap.university.example")
	v.require(l.URL == "" || l.Base != "", "ldap.base",
		"must be the search base DN, such as ou=people,dc=university,dc=example")
	v.require(l.URL == "" || (strings.HasPrefix(l.Filter, "(") && strings.HasSuffix(l.Filter, ")")), "ldap.filter",
		"must be a filter in parentheses, such as (memberOf=cn=library-desk,ou=groups,dc=university,dc=example)")
	v.require(l.URL == "" || (l.Account != "" && l.Subject != ""), "ldap.account",
		"account and subject must be attribute names, such as uid and entryUUID")
	v.require((l.User == "") == (l.PasswordFile == ""), "ldap.password_file",
		"user and password_file must be set together")
	v.require(l.Every >= 1 && l.Every <= 1440, "ldap.every_minutes",
		"must be the sync interval in minutes, 1 to 1440")
	v.require(!l.XMPP || l.URL != "", "ldap.xmpp", "needs ldap.url")

	for _, x := range g.Roles {
		role, group, _ := strings.Cut(x, " ")
		v.require(desk.ParseRole(role) != 0 && strings.TrimSpace(group) != "", "groups.roles",
			"%q: must be a role and a group, such as \"operator library-desk\"; the roles are viewer, trainee, operator, lead and admin", x)
	}
	for _, x := range g.Departments {
		department, group, _ := strings.Cut(x, " ")
		v.require(department != "" && strings.TrimSpace(group) != "", "groups.departments",
			"%q: must be a department's id and a group, such as \"reference ref-team\"", x)
	}
	v.require(g.Others == "" || desk.ParseRole(g.Others) != 0, "groups.others",
		"%q is not a role; use viewer, trainee, operator, lead or admin", g.Others)
}
