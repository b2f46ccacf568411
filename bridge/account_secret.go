// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"fmt"

	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
)

// mailSecret is what an account signs in with. It is sealed in the records.
type mailSecret struct {
	Password     string       `json:"password,omitempty"`
	IMAPPassword string       `json:"imap_password,omitempty"` // of the mailbox; "" = Password
	Client       string       `json:"client,omitempty"`        // the client secret, or the key of a service account
	Tokens       oauth.Tokens `json:"tokens,omitzero"`
}

func forSecret(account string) string { return desk.SecretMailAccount.AdditionalData(account) }

// secret reads what an account signs in with, and its version; 0 if it has nothing yet. The account is as it was when the secret was typed,
// so that nobody sends it to an address that it had before or has since.
func (s *mailAccounts) secret(ctx context.Context, account string) (a *desk.MailAccount, x mailSecret, version uint64, err error) {
	var kept *desk.MailSecret
	err = s.b.view(ctx, func(r desk.Reader) (err error) {
		if a, err = r.MailAccount(account); err == nil {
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
		version, err = kept.Version, s.b.open(forSecret(account), kept.Sealed, &x)
	}
	if err != nil {
		return a, x, version, fmt.Errorf("read what the mail account signs in with: %w", err)
	}
	return a, x, version, nil
}

// errMoved is an account whose addresses were changed since this node has read it.
var errMoved = &oauth.Error{Why: "its settings have just been changed"}

// secret reads what the account signs in with, unless it isn't for the addresses that this node knows.
func (a *mailAccount) secret(ctx context.Context) (mailSecret, uint64, error) {
	if a.local != nil {
		return mailSecret{Password: a.local.Account.Password, IMAPPassword: a.local.Account.IMAPPassword}, 0, nil
	}
	is, x, version, err := a.of.secret(ctx, a.ID)
	if err == nil && a.SendsSecretElsewhere(is) {
		err = errMoved
	}
	if err != nil {
		return mailSecret{}, version, err
	}
	return x, version, nil
}
