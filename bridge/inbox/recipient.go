// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// Local parts that every desk accepts, in addition to department IDs.
const (
	help       = "help"       // the default department
	postmaster = "postmaster" // required by RFC 5321 §4.5.1
	bounce     = "bounce"     // VERP address for DSNs
)

// address is the parsed local part of one of the desk's addresses.
type address struct {
	local string // before the +, in lower case
	tag   string // after the +
}

// parseAddress parses an address in domain. It rejects other domains and quoted local parts, which
// the desk never uses.
func parseAddress(s, domain string) (a address, ok bool) {
	at := strings.LastIndexByte(s, '@')
	if at <= 0 || len(s) > 320 || !utf8.ValidString(s) || !strings.EqualFold(strings.TrimSuffix(s[at+1:], "."), domain) {
		return address{}, false
	}

	local := s[:at]
	special := func(r rune) bool { return r <= ' ' || r == 0x7f || strings.ContainsRune(`"<>()[]\,;:@`, r) }
	if strings.ContainsFunc(local, special) {
		return address{}, false
	}

	a.local, a.tag, _ = strings.Cut(local, "+")
	a.local = strings.ToLower(a.local)
	return a, a.local != ""
}

// departments lists department IDs, starting with the default.
type departments []string

// forAddress returns the department that receives email for an address.
func (ds departments) forAddress(a address, keys mail.Keyring, whole string) (string, bool) {
	switch {
	case len(ds) == 0:
		return "", false
	case slices.Contains(ds, a.local):
		return a.local, true
	case a.local == help || a.local == postmaster:
		return ds[0], true
	case a.local == bounce:
		_, ours := keys.ParseBounceAddress(whole)
		return ds[0], ours
	}
	return "", false
}

// forMessage routes a message by its recipients, preferring envelope recipients.
func (ds departments) forMessage(m *mail.Message, domain string) string {
	if len(ds) == 0 {
		return ""
	}

	for _, to := range m.Recipients() {
		if a, ok := parseAddress(to.Addr, domain); ok && slices.Contains(ds, a.local) {
			return a.local
		}
	}
	return ds[0]
}

// readOwn loads the desk's own addresses and its departments.
func (ib *Inbox) readOwn(ctx context.Context) (mail.OwnIdentity, departments, error) {
	var ds departments
	var accounts []*desk.MailAccount
	err := ib.store.View(ctx, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) error {
		accounts = r.MailAccounts()
		for _, v := range r.Departments(desk.TimeOf(ib.cfg.Now())) {
			if v.Default {
				ds = slices.Insert(ds, 0, v.ID)
			} else {
				ds = append(ds, v.ID)
			}
		}

		return nil
	})
	if err != nil {
		return mail.OwnIdentity{}, nil, fmt.Errorf("read the departments: %w", err)
	}

	own := mail.OwnIdentity{Keys: ib.cfg.Keys}
	for _, local := range append([]string{help, postmaster}, ds...) {
		own.Addresses = append(own.Addresses, local+"@"+ib.cfg.Domain)
	}

	for _, a := range accounts {
		own.Addresses = append(own.Addresses, a.Address)
	}
	return own, ds, nil
}

// isOwn reports whether addr is one of the desk's addresses, ignoring any +tag.
func (ib *Inbox) isOwn(addr string, own mail.OwnIdentity) bool {
	a, ok := parseAddress(addr, ib.cfg.Domain)
	return (ok && a.local == bounce) || slices.ContainsFunc(own.Addresses, func(o string) bool {
		_, domain, _ := strings.Cut(o, "@")
		a, ok := parseAddress(addr, domain)
		return ok && strings.EqualFold(a.local+"@"+domain, o)
	})
}

// IsOwn reports whether addr is one of the desk's addresses, to which nothing must be sent. It
// returns false on a read error, since other checks also stop mail loops.
func (ib *Inbox) IsOwn(ctx context.Context, addr string) bool {
	own, _, err := ib.readOwn(ctx)
	return err == nil && ib.isOwn(addr, own)
}
