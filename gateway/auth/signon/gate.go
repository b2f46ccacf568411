// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
)

// LDAPAuthenticator authenticates staff against an LDAP directory and provisions their accounts. It implements
// auth.Directory.
type LDAPAuthenticator struct {
	Directory func() *LDAP // returns the currently configured directory
	Rules     func() Rules
	Store     desk.Store
	Node      string
	Log       *slog.Logger
}

func (g *LDAPAuthenticator) identities() auth.Identities {
	return auth.Identities{Store: g.Store, Node: g.Node}
}

// SignIn verifies an LDAP password, creates or updates the user's desk account, and returns its
// name. If owner is set, the LDAP user is linked to that existing account.
func (g *LDAPAuthenticator) SignIn(ctx context.Context, username, password, owner string) (name string, err error) {
	directory := g.Directory()
	p, err := directory.Check(ctx, username, password)
	if errors.Is(err, auth.ErrCredentials) {
		return "", err
	}
	if err != nil {
		return "", fmt.Errorf("%w: %w", auth.ErrDirectoryUnavailable, err)
	}

	x := g.Rules().SignIn(directory.Issuer(), p)
	if owner == "" {
		name, err = g.identities().Admit(ctx, x)
	} else {
		err = g.identities().Link(ctx, x, owner)
		if err == nil {
			name = owner
		}
	}

	if e := auth.AsRefusal(err); e != nil {
		g.Log.Info("LDAP user denied access", "err", e)
	}
	if err := Report(ctx, g.Store, g.Node, directory.Issuer(), name, p); err != nil {
		g.Log.Debug("failed to record sign-in groups", "err", err)
	}
	return name, err
}

// IsLinkedAccount reports whether the account is linked to an LDAP user, with no unresolved username
// conflict.
func (g *LDAPAuthenticator) IsLinkedAccount(ctx context.Context, name string) (bool, error) {
	return g.identities().IsLinked(ctx, g.Directory().Issuer(), name)
}
