// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"encoding/hex"
	"fmt"
	"slices"
	"time"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// listing holds the enabled users that match the configured filter.
type listing struct {
	people     []Person
	incomplete []Person            // entries without a username or subject
	skipped    lifetime.ItemErrors // names the incomplete entries
	partial    error               // why users who have no account may be missing, if they are
}

// list returns the users that match the filter. If the server cuts the search short, it looks up
// the known subjects one by one, so that a known user is absent from the result only if they have
// left.
func (l *LDAP) list(ctx context.Context, known []string) (*listing, error) {
	c, closeConn, err := l.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer closeConn()

	list := &listing{}
	entries, err := l.searchUsers(c, l.cfg.Filter, 0)
	limited := ldap.IsErrorAnyOf(err, ldap.LDAPResultSizeLimitExceeded, ldap.LDAPResultAdminLimitExceeded, ldap.LDAPResultTimeLimitExceeded)
	switch {
	case len(entries) > maxPeople:
		list.partial = fmt.Errorf("ldap.filter matches more than %d entries; narrow it to desk staff", maxPeople)
		entries = nil // too many to be staff
	case limited:
		list.partial = fmt.Errorf("the server's size or time limit ended the search after %d entries, so only existing accounts "+
			"are fully checked; narrow ldap.filter or raise the limit for ldap.user", len(entries))
	case err != nil:
		return nil, fmt.Errorf("search the directory %s: %w", l.cfg.URL, err)
	}

	var nested map[string][]string
	if list.partial == nil {
		nested, err = l.nestedGroups(c, "")
	} else {
		entries, nested, err = l.completeEntries(c, entries, known)
	}
	if err != nil {
		return nil, err
	}

	for _, e := range entries {
		p := l.person(e).withGroups(nested[e.DN])
		switch {
		case isDisabledOrExpired(e, time.Now()):
		case p.Account == "":
			list.skip(p, e.DN, l.cfg.Account)
		case p.Subject == "":
			list.skip(p, e.DN, l.cfg.Subject)
		default:
			list.people = append(list.people, p)
		}
	}
	return list, nil
}

func (list *listing) skip(p Person, dn, missingAttribute string) {
	list.incomplete = append(list.incomplete, p)
	list.skipped.Add(fmt.Errorf("skipped %s, which has no %s", dn, missingAttribute))
}

// completeEntries adds the known users that a partial search did not reach, and resolves the nested
// groups of each entry.
func (l *LDAP) completeEntries(c *ldap.Conn, entries []*ldap.Entry, known []string) ([]*ldap.Entry, map[string][]string, error) {
	listed := map[string]bool{}
	sample := ""
	for _, e := range entries {
		if subject := l.person(e).Subject; subject != "" {
			listed[subject] = true
			sample = subject
		}
	}

	unlisted := slices.DeleteFunc(slices.Clone(known), func(subject string) bool { return listed[subject] })
	found, err := l.lookUp(c, l.cfg.Filter, unlisted)
	if err != nil {
		return nil, nil, err
	}

	// Finding none of them proves nothing unless the server can search by subject.
	if len(found) == 0 && len(unlisted) > 0 && sample != "" {
		control, err := l.lookUp(c, l.cfg.Filter, []string{sample})
		if err != nil {
			return nil, nil, err
		}
		if len(control) == 0 {
			return nil, nil, fmt.Errorf("the server limits searches and cannot search by %s; raise the limit for ldap.user", l.cfg.Subject)
		}
	}

	entries = append(entries, found...)
	nested := map[string][]string{}
	for _, e := range entries {
		groups, err := l.nestedGroups(c, e.DN)
		if err != nil {
			return nil, nil, err
		}
		nested[e.DN] = groups[e.DN]
	}
	return entries, nested, nil
}

// existing returns the enabled users with the given subjects, whether or not they match the filter.
// Their groups are marked as withheld.
func (l *LDAP) existing(ctx context.Context, subjects []string) ([]Person, error) {
	c, closeConn, err := l.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer closeConn()

	var people []Person
	entries, err := l.lookUp(c, "", subjects)
	for _, e := range entries {
		if p := l.person(e); slices.Contains(subjects, p.Subject) && !isDisabledOrExpired(e, time.Now()) {
			p.Answer = desk.GroupsWithheld
			people = append(people, p)
		}
	}
	return people, err
}

// lookUp searches for each subject separately, among the entries that match filter, which may be "".
func (l *LDAP) lookUp(c *ldap.Conn, filter string, subjects []string) (entries []*ldap.Entry, err error) {
	equals := func(value string) string { return "(" + l.cfg.Subject + "=" + ldap.EscapeFilter(value) + ")" }
	for _, subject := range subjects {
		match := equals(subject)
		if raw, err := hex.DecodeString(subject); err == nil { // person hex-encodes binary subjects
			match = "(|" + match + equals(string(raw)) + ")"
		}

		found, err := l.searchUsers(c, "(&"+filter+match+")", 2)
		if err != nil {
			return nil, fmt.Errorf("search the directory %s by %s: %w", l.cfg.URL, l.cfg.Subject, err)
		}
		entries = append(entries, found...)
	}
	return entries, nil
}
