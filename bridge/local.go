// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"

	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// LocalConfig is the part of a node's mail configuration that can be reloaded at run time.
type LocalConfig struct {
	// FromName is the display name in From. It defaults to the desk's name.
	FromName string
	// DKIM holds the signing keys for the desk's domain. Leave it empty if the mail server signs.
	DKIM []smtpclient.DKIMKey
	// Account is the account in the configuration file, if any. ShareConfiguredAccount replicates it.
	Account LocalAccount
}

// LocalAccount is a mail account with its passwords.
type LocalAccount struct {
	desk.MailAccount
	Password     string
	IMAPPassword string // "" = Password
}

// newLocal returns a copy of l with the fixed ID and sign-in method of the configured account.
func newLocal(l LocalConfig) *LocalConfig {
	l.Account.ID = desk.ConfiguredMail
	l.Account.SignIn = desk.MailPassword
	return &l
}

// Reconfigure applies a new configuration. Messages in flight finish with the old one.
func (b *Bridge) Reconfigure(ctx context.Context, l LocalConfig) error {
	current := newLocal(l)
	if reflect.DeepEqual(b.local.Load(), current) {
		return nil
	}
	b.local.Store(current)
	return b.accounts.reload(ctx)
}

// digest returns an HMAC of the configured account's settings, or "" if there is no account.
func (b *Bridge) digest(a LocalAccount) string {
	if a.Server == "" && a.IMAP == "" {
		return ""
	}
	sum := hmac.New(sha256.New, b.mailboxKey)
	fields := []string{a.Server, a.TLS, a.User, a.Password, a.IMAP, a.IMAPTLS, a.IMAPUser, a.IMAPPassword, a.Folder}
	for _, s := range fields {
		fmt.Fprintf(sum, "%d %s\n", len(s), s)
	}
	return hex.EncodeToString(sum.Sum(nil)[:16])
}

// ShareConfiguredAccount copies the configured account to the store, so that every node uses it and admins can
// edit it. It returns a digest to pass as last in the next call, and does nothing if the
// configuration is unchanged.
//
// The first call on a joined node, whose configuration came from the cluster, keeps the stored
// account.
func (b *Bridge) ShareConfiguredAccount(ctx context.Context, last string, joined bool) (current string, err error) {
	own := b.local.Load().Account
	current = b.digest(own)
	if b.cfg.NoAccounts || current == last {
		return last, nil
	}

	stored, err := read(ctx, b, func(r desk.Reader) (*desk.MailAccount, error) { return r.MailAccount(desk.ConfiguredMail) })
	if err = desk.IgnoreNotFound(err); err != nil {
		return last, err
	}

	switch {
	case stored != nil && (stored.Source == current || (last == "" && joined)):
	case stored != nil && current == "":
		_, err = b.propose(ctx, &desk.RemoveMailAccount{ID: desk.ConfiguredMail})
	case current == "":
	default:
		a := own.MailAccount
		if stored != nil { // keep the fields that the configuration file lacks
			a.Address = stored.Address
			a.Departments = stored.Departments
			a.Off = stored.Off
			a.Version = stored.Version
		}

		a.Source = current
		c := &desk.SetMailAccount{Account: a}
		c.Secret, err = b.seal(secretPurpose(a.ID), mailSecret{Password: own.Password, IMAPPassword: own.IMAPPassword})
		if err != nil {
			return last, err
		}

		_, err = b.propose(ctx, c)
	}

	if err != nil {
		return last, fmt.Errorf("save the mail account from the configuration: %w", err)
	}

	b.shared.Store(current != "")
	return current, b.accounts.reload(ctx)
}

// Accounts lists the effective mail accounts, starting with the configured one.
func (b *Bridge) Accounts(r desk.Reader) []*desk.MailAccount { return b.withLocal(r.MailAccounts()) }

// withLocal puts the configured account first in all. Once the account is shared, the stored
// version wins over the configuration file, unless NoAccounts is set.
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
