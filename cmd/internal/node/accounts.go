// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cluster/peer"
	"refdesk/gateway/account"
)

// Authority is a certificate authority of one desk; Pair a certificate with its key, both PEM.
type (
	Authority = peer.Authority
	Pair      = peer.Pair
)

// NewAuthority and LoadAuthority make and read one. The demo signs its own certificates with it.
var (
	NewAuthority  = peer.NewAuthority
	LoadAuthority = peer.LoadAuthority
)

// accountPurpose derives the secret of the account service.
const accountPurpose = "refdesk invented salts"

// newAccounts makes the service that checks sign-ins.
func (n *Node) newAccounts() (*account.Service, error) {
	c := account.Config{
		Domain: n.cfg.Desk.Domain, PlainOnly: n.cfg.LDAP.XMPP, Log: n.log,
		Secret: derive(n.keys.oldest(), accountPurpose), Passes: derive(n.keys.key, "refdesk half a sign-in"),
		SecretBox: n.sealing.box(desk.SecretSecondFactor), FormBox: n.sealing.formBox(desk.SecretSecondFactor),
	}
	c.Refused = func(name string) { n.counts.add(desk.AuditRefused, name) }
	directory, err := newDirectory(n.cfg.LDAP, n.cfg.Groups)
	if err != nil {
		return nil, err
	}
	if directory != nil {
		n.ldap.Store(directory)
		c.Directory = n.directoryGate()
	}
	return account.New(c, devices{n})
}

// devices implements account.Store: the device passwords of accounts that may sign in.
type devices struct{ n *Node }

// Devices implements account.Store.
func (d devices) Devices(ctx context.Context, name string) (out []*desk.Device, ok bool, err error) {
	err = d.n.store.View(ctx, d.n.actor(), func(r desk.Reader) error {
		p, err := r.StaffMember(name)
		if err == nil {
			out, ok = r.Devices(name), !p.Disabled
		}
		return desk.IgnoreNotFound(err)
	})
	return out, ok, err
}
