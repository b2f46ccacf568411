// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"fmt"
	"slices"
	"strings"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
)

// matchingRuleInChain is the OID of Active Directory's LDAP_MATCHING_RULE_TRANSITIVE_EVAL, which
// follows nested groups.
const matchingRuleInChain = "1.2.840.113556.1.4.1941"

// nestedGroups maps user DNs to the LDAPConfig.Nested groups that they belong to, directly or
// transitively. It covers userDN or, if that is "", all desk staff.
func (l *LDAP) nestedGroups(c *ldap.Conn, userDN string) (map[string][]string, error) {
	base := userDN
	scope := ldap.ScopeBaseObject
	if userDN == "" {
		base = l.cfg.Base
		scope = ldap.ScopeWholeSubtree
	}

	memberships := map[string][]string{}
	for _, name := range l.cfg.Nested {
		groups, err := l.groupDNs(c, name)
		if err != nil {
			return nil, fmt.Errorf("look up the group %s in the directory %s: %w", name, l.cfg.URL, err)
		}

		for _, group := range groups {
			members, err := findDNs(c, base, scope,
				"(&"+l.cfg.Filter+"(memberOf:"+matchingRuleInChain+":="+ldap.EscapeFilter(group)+"))")
			if err != nil {
				return nil, fmt.Errorf("list members of the group %s in the directory %s: %w", name, l.cfg.URL, err)
			}
			for _, dn := range members {
				memberships[dn] = append(memberships[dn], group)
			}
		}
	}

	return memberships, nil
}

// groupDNs returns the DNs of all groups in the domain with the given name. A DN is returned as is.
func (l *LDAP) groupDNs(c *ldap.Conn, name string) ([]string, error) {
	if strings.Contains(name, "=") {
		return []string{name}, nil
	}
	name = ldap.EscapeFilter(name)
	return findDNs(c, domainOf(l.cfg.Base), ldap.ScopeWholeSubtree,
		"(&(objectClass=group)(|(cn="+name+")(sAMAccountName="+name+")))")
}

// domainOf returns the domain components of dn, such as "dc=university,dc=example", or dn itself if
// it has none.
func domainOf(dn string) string {
	parts := strings.Split(dn, ",")
	first := slices.IndexFunc(parts, func(p string) bool {
		return strings.HasPrefix(strings.ToLower(strings.TrimSpace(p)), "dc=")
	})
	return strings.Join(parts[max(0, first):], ",")
}

// findDNs returns the DNs of the entries that match filter.
func findDNs(c *ldap.Conn, base string, scope int, filter string) (dns []string, err error) {
	const noAttributes = "1.1" // RFC 4511 §4.5.1.8
	found, err := searchEntries(c, base, scope, filter, 0, noAttributes)
	for _, e := range found {
		dns = append(dns, e.DN)
	}
	return dns, err
}

// withGroups returns p with groups added, skipping duplicates.
func (p Person) withGroups(groups []string) Person {
	for _, g := range groups {
		if !slices.ContainsFunc(p.Groups, func(have string) bool { return foldGroup(have) == foldGroup(g) }) {
			p.Groups = append(p.Groups, g)
		}
	}

	if len(p.Groups) > 0 && p.Answer == desk.GroupsAbsent {
		p.Answer = desk.GroupsListed
	}
	return p
}
