// SPDX-License-Identifier: Apache-2.0

package sso

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"refdesk/cmd/internal/config"
	"refdesk/gateway/auth/signon"
)

// failureState names the replicated oidcFailure.
const failureState = "oidc"

// oidcFailure is the outcome of a failed sign-in. It is replicated, so that it survives restarts and
// a sign-in on any node can clear it. The zero value means that there is none.
type oidcFailure struct {
	Node        string `json:"node"`
	Credentials string `json:"credentials"` // see Service.fingerprint
	Reason      string `json:"reason"`
	Outage      bool   `json:"outage"`
}

// fingerprint identifies this node's current OIDC credentials without revealing the secret.
func (s *Service) fingerprint() (string, error) {
	o := s.currentConfig().OIDC
	secret, err := config.ReadSecret("oidc.secret_file", o.SecretFile)
	if err != nil {
		return "", err
	}

	mac := hmac.New(sha256.New, s.fingerprintKey)
	mac.Write(fmt.Appendf(nil, "%q %q %q", o.Issuer, o.ClientID, secret))
	return hex.EncodeToString(mac.Sum(nil)[:16]), nil
}

func (s *Service) loadFailure(ctx context.Context) (f oidcFailure) {
	if err := s.store.LoadHealthState(ctx, failureState, &f); err != nil {
		s.log.Debug("failed to read single sign-on health", "err", err)
	}
	return f
}

func (s *Service) saveFailure(ctx context.Context, f oidcFailure) {
	if err := s.store.SaveHealthState(ctx, failureState, f); err != nil && ctx.Err() == nil {
		s.log.Warn("failed to record single sign-on health", "err", err)
	}
}

// recordOutcome commits only changes of state, so that visitors cannot fill the Raft log.
func (s *Service) recordOutcome(ctx context.Context, outcome signon.Outcome) {
	credentials, err := s.fingerprint()
	if err != nil {
		return // OIDCProblem reports it
	}

	last := s.loadFailure(ctx)
	known := s.affectedBy(last, credentials)
	switch {
	case outcome.Failure == "":
		if known {
			s.saveFailure(ctx, oidcFailure{})
		}
	case outcome.Outage && last.Credentials == credentials && !last.Outage: // the secret's failure will outlast it
	case !known || last.Outage != outcome.Outage:
		s.saveFailure(ctx, oidcFailure{Node: s.store.NodeID, Credentials: credentials, Reason: outcome.Failure, Outage: outcome.Outage})
	}
}

// affectedBy reports whether a failure applies to this node. An outage may be due to one node's network.
func (s *Service) affectedBy(f oidcFailure, credentials string) bool {
	return f.Credentials == credentials && (!f.Outage || f.Node == s.store.NodeID)
}

// ProbeOIDC checks that the provider is reachable, and clears this node's failure once the provider
// is back or the credentials have changed.
func (s *Service) ProbeOIDC(ctx context.Context) {
	provider := s.OIDC()
	if provider == nil {
		s.probeFailure.Store(nil)
		return
	}

	failure := provider.Probe(ctx)
	s.probeFailure.Store(&failure)

	last := s.loadFailure(ctx)
	credentials, err := s.fingerprint()
	if err != nil || last.Node != s.store.NodeID {
		return
	}
	if last.Credentials != credentials || (last.Outage && failure == "" && provider.ProbeTokens(ctx)) {
		s.saveFailure(ctx, oidcFailure{})
	}
}

// OIDCProblem returns the cause and remedy if OIDC sign-in fails on this node, and otherwise "". It
// does not contact the provider.
func (s *Service) OIDCProblem(ctx context.Context) string {
	if s.OIDC() == nil {
		return ""
	}

	credentials, err := s.fingerprint()
	if err != nil {
		return fmt.Sprintf("the client secret can’t be read (%v). Check the file in oidc.secret_file.", err)
	}
	if failure := s.probeFailure.Load(); failure != nil && *failure != "" {
		return *failure
	}
	if last := s.loadFailure(ctx); s.affectedBy(last, credentials) {
		return last.Reason
	}
	return ""
}
