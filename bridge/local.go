// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
)

// Local is what a node's configuration says about mail, as far as it may change while the bridge runs.
type Local struct {
	// FromName is the library as patrons' mail programs show it; "" = the desk's name.
	FromName string
	// DKIM are the keys that sign e-mails from the desk's own domain; none = its mail server does that.
	DKIM []outbox.DKIMKey
	// Account is the mail account of the configuration; the zero value is none. It becomes the desk's by ShareLocal.
	Account LocalAccount
}

// LocalAccount is a mail account with its passwords.
type LocalAccount struct {
	desk.MailAccount
	Password     string
	IMAPPassword string // "" = Password
}

// newLocal gives the account the ID under which its findings are kept.
func newLocal(l Local) *Local {
	l.Account.ID, l.Account.SignIn = desk.ConfiguredMail, desk.MailPassword
	return &l
}

// Change has the bridge go by another configuration. E-mails that are on their way end as they began.
func (b *Bridge) Change(ctx context.Context, l Local) error {
	now := newLocal(l)
	if reflect.DeepEqual(b.local.Load(), now) {
		return nil
	}
	b.local.Store(now)
	return b.accounts.read(ctx)
}

// digest identifies what the configuration says about its account, without giving anything away; "" = it has none.
func (b *Bridge) digest(a LocalAccount) string {
	if a.Server == "" && a.IMAP == "" {
		return ""
	}
	sum := hmac.New(sha256.New, b.mailboxKey)
	for _, s := range []string{a.Server, a.TLS, a.User, a.Password, a.IMAP, a.IMAPTLS, a.IMAPUser, a.IMAPPassword, a.Folder} {
		fmt.Fprintf(sum, "%d %s\n", len(s), s)
	}
	return hex.EncodeToString(sum.Sum(nil)[:16])
}

// ShareLocal makes the account of this node's configuration the desk's, so that every node uses it and admins can change it. It does so only if
// somebody has changed the configuration since: last is what the node's last call returned, "" if there was none. On a machine that has joined
// the desk, which got its configuration from there, the desk's account stays. As long as there are nodes that can't read such a record, each node
// goes by its own configuration, and the result is "".
func (b *Bridge) ShareLocal(ctx context.Context, last string, joined bool) (now string, err error) {
	own := b.local.Load().Account
	if now = b.digest(own); b.cfg.NoAccounts || now == last {
		return last, nil
	}
	is, err := read(ctx, b, func(r desk.Reader) (*desk.MailAccount, error) { return r.MailAccount(desk.ConfiguredMail) })
	if err = desk.IgnoreNotFound(err); err != nil {
		return last, err
	}
	switch {
	case is != nil && (is.Source == now || last == "" && joined):
	case is != nil && now == "":
		_, err = b.propose(ctx, &desk.RemoveMailAccount{ID: desk.ConfiguredMail})
	case now == "":
	default:
		a := own.MailAccount
		if is != nil { // what the configuration doesn't say stays
			a.Address, a.Departments, a.Off, a.Version = is.Address, is.Departments, is.Off, is.Version
		}
		a.Source = now
		c := &desk.SetMailAccount{Account: a}
		if c.Secret, err = b.seal(forSecret(a.ID), mailSecret{Password: own.Password, IMAPPassword: own.IMAPPassword}); err != nil {
			return last, err
		}
		if _, err = b.propose(ctx, c); errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "id"}) {
			return "", nil // there are older nodes yet
		}
	}
	if err != nil {
		return last, fmt.Errorf("make the configuration's mail account the desk's: %w", err)
	}
	b.shared.Store(now != "")
	return now, b.accounts.read(ctx)
}

// Accounts lists the mail accounts that the desk goes by, that of the configuration first.
func (b *Bridge) Accounts(r desk.Reader) []*desk.MailAccount { return b.withLocal(r.MailAccounts()) }

// withLocal puts the account of the configuration before the others. It is that of the records, once they have had it. A desk that leaves the
// accounts of its records alone goes by its configuration in any case.
func (b *Bridge) withLocal(all []*desk.MailAccount) []*desk.MailAccount {
	own := &b.local.Load().Account.MailAccount
	if b.shared.Load() && !b.cfg.NoAccounts {
		own = &desk.MailAccount{}
	}
	if i := slices.IndexFunc(all, func(a *desk.MailAccount) bool { return a.ID == desk.ConfiguredMail }); i >= 0 {
		if !b.cfg.NoAccounts {
			own = all[i]
		}
		all = slices.Delete(all, i, i+1)
	}
	if own.Server == "" && own.IMAP == "" {
		return all
	}
	return slices.Insert(all, 0, own)
}
