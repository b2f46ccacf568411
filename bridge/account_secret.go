// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"fmt"

	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
)

// mailSecret holds an account's credentials. It is stored encrypted.
type mailSecret struct {
	Password     string       `json:"password,omitempty"`
	IMAPPassword string       `json:"imap_password,omitempty"` // defaults to Password
	Client       string       `json:"client,omitempty"`        // the client secret, or the key of a service account
	Tokens       oauth.Tokens `json:"tokens,omitzero"`
	Relay        relaySecret  `json:"relay,omitzero"`
}

func secretPurpose(account string) string { return desk.SecretMailAccount.AdditionalData(account) }

// secret returns an account with its credentials and their version, which is 0 if it has none. Both
// are read in one transaction, so that credentials only go to the servers they were entered for.
func (s *mailAccounts) secret(
	ctx context.Context, account string,
) (a *desk.MailAccount, x mailSecret, version uint64, err error) {
	var kept *desk.MailSecret
	err = s.b.view(ctx, func(r desk.Reader) (err error) {
		a, err = r.MailAccount(account)
		if err == nil {
			kept, err = r.MailSecret(account)
		}
		return err
	})

	switch {
	case a != nil && desk.IsNotFound(err):
		return a, x, 0, nil
	case err != nil:
	case len(kept.Sealed) == 0:
		return a, x, kept.Version, nil
	default:
		version = kept.Version
		err = s.b.open(secretPurpose(account), kept.Sealed, &x)
	}

	if err != nil {
		return a, x, version, fmt.Errorf("read mail account credentials: %w", err)
	}
	return a, x, version, nil
}

// errServersChanged means that the account's servers changed since this node cached it.
var errServersChanged = &oauth.Error{Why: "its settings have just been changed"}

// secret returns the account's credentials and their version, or errServersChanged if a is stale.
func (a *mailAccount) secret(ctx context.Context) (mailSecret, uint64, error) {
	if a.local != nil {
		return mailSecret{Password: a.local.Account.Password, IMAPPassword: a.local.Account.IMAPPassword}, 0, nil
	}

	stored, x, version, err := a.owner.secret(ctx, a.ID)
	if err == nil && a.SendsSecretElsewhere(stored) {
		err = errServersChanged
	}
	if err != nil {
		return mailSecret{}, version, err
	}
	return x, version, nil
}
