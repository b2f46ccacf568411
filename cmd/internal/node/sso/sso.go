// SPDX-License-Identifier: Apache-2.0

// Package sso configures single sign-on for staff through OpenID Connect and LDAP.
package sso

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/web/staff/session"
)

// Service holds the current OIDC provider and LDAP directory. It is safe for concurrent use.
type Service struct {
	store         *replica.Store
	currentConfig func() config.Config
	baseURL       string // of the staff pages
	log           *slog.Logger

	provider atomic.Pointer[signon.OIDC]
	ldap     atomic.Pointer[signon.LDAP]
	syncNow  lifetime.Flag // triggers an LDAP sync

	fingerprintKey []byte                 // the same on all nodes
	probeFailure   atomic.Pointer[string] // result of the last ProbeOIDC
}

// New returns a Service for the current configuration. It contacts no server.
func New(store *replica.Store, current func() config.Config, staffURL string, fingerprintKey []byte, log *slog.Logger) (*Service, error) {
	cfg := current()
	ldap, err := NewLDAP(cfg.LDAP, cfg.Groups)
	if err != nil {
		return nil, err
	}

	s := &Service{store: store, currentConfig: current, baseURL: staffURL, log: log, syncNow: lifetime.NewFlag()}
	s.fingerprintKey = fingerprintKey
	s.ldap.Store(ldap)
	s.provider.Store(s.newProvider(cfg.OIDC))
	return s, nil
}

// OIDC returns the provider, or nil if none is configured.
func (s *Service) OIDC() *signon.OIDC { return s.provider.Load() }

// LDAP returns the directory, or nil if none is configured.
func (s *Service) LDAP() *signon.LDAP { return s.ldap.Load() }

// Rules returns the mapping from OIDC and LDAP groups to roles and departments.
func (s *Service) Rules() signon.Rules {
	g := s.currentConfig().Groups
	return signon.Rules{Roles: g.RolesByGroup(), Departments: g.DepartmentsByGroup(), Default: desk.ParseRole(g.Others)}
}

// newProvider returns the configured OIDC provider, or nil.
func (s *Service) newProvider(o config.OIDC) *signon.OIDC {
	if o.Issuer == "" {
		return nil
	}
	return signon.NewOIDC(signon.OIDCConfig{
		Issuer:       o.Issuer,
		Name:         o.Name,
		ClientID:     o.ClientID,
		ClientSecret: secretReader("oidc.secret_file", o.SecretFile),
		Scopes:       o.Scopes,
		Account:      o.Account,
		Groups:       o.Groups,
		Domain:       o.Domain,
		Redirect:     s.baseURL + session.CallbackPath,
		Report:       s.recordOutcome,
	})
}

// NewLDAP returns a client for the configured LDAP directory, or nil.
func NewLDAP(l config.LDAP, groups config.Groups) (*signon.LDAP, error) {
	if l.URL == "" {
		return nil, nil
	}

	c := signon.LDAPConfig{
		URL:      l.URL,
		Plain:    l.PlainOK,
		User:     l.User,
		Password: secretReader("ldap.password_file", l.PasswordFile),
		Base:     l.Base,
		Filter:   l.Filter,
		Account:  l.Account,
		Name:     l.Name,
		Email:    l.Email,
		Groups:   l.Groups,
		Subject:  l.Subject,
	}

	if l.Nested {
		c.Nested = groups.Names()
	}

	if l.CA != "" {
		pem, err := os.ReadFile(l.CA)
		if err != nil {
			return nil, fmt.Errorf("read ldap.ca: %w", err)
		}

		roots := x509.NewCertPool()
		if !roots.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("%s contains no certificate (ldap.ca)", l.CA)
		}
		c.TLS = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	}

	return signon.NewLDAP(c), nil
}

// secretReader returns a function that rereads a secret from its file on every call.
func secretReader(key, file string) func() (string, error) {
	return func() (string, error) { return config.ReadSecret(key, file) }
}

// Gate returns the authenticator for LDAP users.
func (s *Service) Gate() *signon.LDAPAuthenticator {
	return &signon.LDAPAuthenticator{
		Directory: s.ldap.Load,
		Rules:     s.Rules,
		Store:     s.store,
		Node:      s.store.NodeID,
		Log:       s.log,
	}
}

// Reload applies new OIDC settings, and new LDAP settings if LDAP was enabled at startup.
func (s *Service) Reload(cfg config.Config) error {
	s.provider.Store(s.newProvider(cfg.OIDC))
	if s.ldap.Load() == nil || cfg.LDAP.URL == "" {
		return nil
	}

	d, err := NewLDAP(cfg.LDAP, cfg.Groups)
	if err != nil {
		return err
	}

	s.ldap.Store(d)
	s.syncNow.Set()
	return nil
}

// RunLDAPSync updates staff accounts from LDAP whenever this node is the leader.
func (s *Service) RunLDAPSync(ctx context.Context) error {
	if s.ldap.Load() == nil {
		return nil
	}

	sync := &signon.Sync{
		LDAPAuthenticator: s.Gate(),
		Every:             func() time.Duration { return time.Duration(s.currentConfig().LDAP.Every) * time.Minute },
		Trigger:           s.syncNow,
	}
	return s.store.WhileLeading(ctx, sync.Run)
}

// LDAPIssuer returns the issuer under which LDAP identities are stored, or "" without LDAP.
func (s *Service) LDAPIssuer() string {
	if d := s.ldap.Load(); d != nil {
		return d.Issuer()
	}
	return ""
}

// Issuers returns the configured OIDC and LDAP issuers.
func (s *Service) Issuers() []string { return signon.Issuers(s.OIDC(), s.LDAPIssuer()) }
