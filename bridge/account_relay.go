// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"strings"

	"github.com/emersion/go-sasl"

	"refdesk/bridge/maildial"
	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
)

// relaySecret is a relay's password, with the destination for which it was entered.
type relaySecret struct {
	Password  string `json:"password"`
	Server    string `json:"server"`
	Plaintext bool   `json:"plaintext,omitempty"` // it may be sent without TLS
}

// isFor reports whether the password may be sent to the account's relay.
func (x relaySecret) isFor(a *desk.MailAccount) bool {
	return strings.EqualFold(x.Server, a.Relay) && (x.Plaintext || a.RelayTLS != maildial.NoTLS)
}

// update returns the secret to store for a changed account. typed is a new password, or "".
func (x relaySecret) update(a *desk.MailAccount, typed string) (relaySecret, error) {
	switch {
	case a.Relay == "" || a.RelayUser == "":
		return relaySecret{}, nil
	case typed != "":
		return relaySecret{Password: typed, Server: a.Relay, Plaintext: a.RelayTLS == maildial.NoTLS}, nil
	case x.isFor(a):
		return x, nil
	}
	return relaySecret{}, &desk.Error{Code: desk.Invalid, Field: "relay_password"}
}

// relayCredentials is the maildial.Auth for the relay. It never uses the mailbox's password or token.
func (a *mailAccount) relayCredentials(ctx context.Context, offers func(string) bool) (sasl.Client, error) {
	x, _, err := a.secret(ctx)
	if err != nil {
		return nil, err
	}
	if !x.Relay.isFor(&a.MailAccount) {
		return nil, errServersChanged
	}
	return oauth.NewPasswordClient(a.RelayUser, x.Relay.Password, offers)
}
