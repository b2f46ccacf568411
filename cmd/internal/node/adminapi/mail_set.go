// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"cmp"
	"context"
	"errors"
	"net"
	"slices"
	"strings"

	"refdesk/bridge"
	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/adminops"
)

// MailChange holds the arguments of "mail set". Zero values leave their field unchanged.
type MailChange struct {
	ID           string
	Server, IMAP string
	TLS, IMAPTLS string
	User         string
	SecretEnds   desk.Time
	Departments  *[]string
	Secrets      desk.MailSecrets

	Relay, RelayUser *string `json:",omitempty"` // "" removes them
	RelayTLS         string  `json:",omitempty"`

	NoSecretEnds   bool `json:",omitempty"` // remove the client secret's expiry date
	NoIMAPPassword bool `json:",omitempty"` // remove the separate IMAP password
}

// MailChanged is the result of "mail set".
type MailChanged struct {
	SignedOut   bool // the OAuth tokens were discarded because a server changed
	TokenServer bool // the new SMTP server will receive OAuth tokens
	DateCleared bool // the new client secret has no expiry date, but the old one had

	Warnings []string `json:",omitempty"`
}

func (s *Server) setMail(ctx context.Context, c MailChange) (MailChanged, error) {
	readAccount := func(r desk.Reader) (*desk.MailAccount, error) { return r.MailAccount(c.ID) }
	old, err := desk.Read(ctx, s.Store, replica.Admin(), readAccount)
	if err != nil {
		return MailChanged{}, adminops.ExplainMail(err)
	}
	if err := c.checkSecrets(old.SignIn); err != nil {
		return MailChanged{}, err
	}

	editor := bridge.AccountEditor{Bridge: s.Mail, RemoveIMAPPassword: c.NoIMAPPassword, SecretEndsGiven: c.SecretEnds != 0}
	changed, err := s.manager().SetMailAccount(ctx, editor, c.applyTo(*old), c.Secrets)
	for _, field := range []string{"password", "imap_password", "client_secret", "relay_password"} {
		if errors.Is(err, &desk.Error{Code: desk.Invalid, Field: field}) {
			flag := "--" + strings.ReplaceAll(field, "_", "-") + "-file"
			return MailChanged{}, &ctl.Error{Code: string(desk.Invalid), Text: err.Error() + " Use " + flag + "."}
		}
	}
	if err != nil {
		return MailChanged{}, err
	}

	stored, err := desk.Read(ctx, s.Store, replica.Admin(), readAccount)
	return MailChanged{
		DateCleared: err == nil && stored.SecretEnds != changed.SecretEnds,
		SignedOut:   old.SignIn == desk.MailOAuth && changed.SendsSecretElsewhere(old),
		TokenServer: old.SignIn != desk.MailPassword && changed.Server != old.Server && changed.Relay == "",
		Warnings:    s.mailWarnings(ctx, c.ID),
	}, nil
}

// checkSecrets rejects a secret that the account would never use.
func (c MailChange) checkSecrets(method desk.MailSignIn) error {
	hasPassword := c.Secrets.Password != "" || c.Secrets.IMAPPassword != ""
	switch {
	case hasPassword && method != desk.MailPassword:
		return &ctl.Error{Code: string(desk.Invalid), Text: "This account signs in with OAuth, so it has no password. For a relay, use --relay-password-file."}
	case c.Secrets.Client != "" && method == desk.MailPassword:
		return &ctl.Error{Code: string(desk.Invalid), Text: "This account signs in with a password. Use --password-file."}
	}
	return nil
}

func (c MailChange) applyTo(a desk.MailAccount) desk.MailAccount {
	server := strings.TrimSpace(c.Server)
	imap := strings.TrimSpace(c.IMAP)

	a.TLS = cmp.Or(c.TLS, tlsAfterMove(a.TLS, a.Server, server))
	a.IMAPTLS = cmp.Or(c.IMAPTLS, tlsAfterMove(a.IMAPTLS, a.IMAP, imap))
	a.Server = cmp.Or(server, a.Server)
	a.IMAP = cmp.Or(imap, a.IMAP)
	a.User = cmp.Or(strings.TrimSpace(c.User), a.User)
	a.SecretEnds = cmp.Or(c.SecretEnds, a.SecretEnds)
	if c.NoSecretEnds {
		a.SecretEnds = 0
	}
	if c.Departments != nil {
		a.Departments = *c.Departments
	}

	named := []string{server, imap}
	if c.Relay != nil {
		relay := strings.TrimSpace(*c.Relay)
		named = append(named, relay)
		a.RelayTLS = tlsAfterMove(a.RelayTLS, a.Relay, relay)
		a.Relay = relay
	}
	a.RelayTLS = cmp.Or(c.RelayTLS, a.RelayTLS)
	if c.RelayUser != nil {
		a.RelayUser = *c.RelayUser
	}

	// Only a server that is named on the command line may be in a private network.
	a.UntrustedServers = slices.DeleteFunc(slices.Clone(a.UntrustedServers), func(s string) bool { return slices.Contains(named, s) })
	return a
}

// tlsAfterMove returns the TLS mode for a server that moves; "" is the default for its port. A
// connection without TLS never follows the server off this machine.
func tlsAfterMove(mode, from, to string) string {
	if to == "" || to == from {
		return mode
	}

	host, port, _ := net.SplitHostPort(to) // SetMailAccount rejects a malformed address
	keep := !slices.Contains([]string{"25", "143", "465", "587", "993"}, port)
	if mode == maildial.NoTLS {
		keep = egress.IsLoopback(host)
	}
	if keep {
		return mode
	}
	return ""
}
