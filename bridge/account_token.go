// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Retry delays and timeouts for token refreshes.
const (
	maxRefreshDelay = 5 * time.Minute  // also used after errors that an admin must fix
	minRefreshDelay = 10 * time.Second // doubles with each failure
	commitTimeout   = 15 * time.Second
	tokenTimeout    = 30 * time.Second // for the provider's response
)

// authState tracks the health of an account's access token and SMTP server.
type authState struct {
	refreshing atomic.Bool // this node refreshes the token

	mu          sync.Mutex
	servers     [protoIMAP + 1]tokenResults
	tokenErr    *oauth.Error
	since       time.Time
	failures    int            // consecutive
	retryAt     time.Time      // earliest time of the next refresh
	version     uint64         // version of the secret whose refresh failed
	sendProblem accountProblem // the sender's last account-level error
	sendOK      bool           // the last SMTP transaction had no account-level error
}

// tokenResults records which access tokens a mail server accepted and rejected.
type tokenResults struct {
	accepted, refused string // the last token of either kind
	replaced          bool   // a refused token was replaced early, and no token has been accepted since
}

// accountProblem is an error that stops an account from working.
type accountProblem struct {
	reason    string
	permanent bool
	since     time.Time
}

func (s *authState) tokenProblem() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.tokenErr == nil {
		return nil
	}
	return s.tokenErr
}

// recordAuth records whether a server accepted a token.
func (s *authState) recordAuth(server protocol, token string, accepted bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if accepted {
		s.servers[server] = tokenResults{accepted: token}
	} else {
		s.servers[server].refused = token
	}
}

// needsEarlyRefresh reports whether a token must be replaced before it expires. A server that
// rejects a token is offered one replacement. If that is rejected too, the token is not the cause,
// and further refreshes would only trigger the provider's loop detection.
func (s *authState) needsEarlyRefresh(token string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.refreshing.Load() && slices.ContainsFunc(s.servers[:], func(v tokenResults) bool {
		return v.refused == token && (v.accepted == token || !v.replaced)
	})
}

// markReplaced records that a rejected token was replaced.
func (s *authState) markReplaced(token string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for server, v := range s.servers {
		if token != "" && v.refused == token {
			s.servers[server].replaced = true
		}
	}
}

// refreshLoop refreshes the account's tokens until ctx is cancelled.
func (a *mailAccount) refreshLoop(ctx context.Context) {
	a.refreshing.Store(true)
	defer a.refreshing.Store(false)
	for ctx.Err() == nil {
		if a.SignIn != desk.MailPassword {
			a.refresh(ctx)
		}
		lifetime.Sleep(ctx, reloadInterval)
	}
}

// refresh requests a new access token once the old one has reached 80% of its lifetime or was
// rejected. New tokens are committed before use, even if leadership is lost meanwhile, because the
// provider may have revoked the old refresh token.
func (a *mailAccount) refresh(ctx context.Context) {
	x, version, err := a.secret(ctx)
	if errors.Is(err, errServersChanged) {
		return
	}
	if err != nil {
		a.owner.b.warn(ctx, "read the tokens of a mail account", err, "account", a.ID)
		return
	}

	now := time.Now()
	if x.Tokens.Access != "" && now.Before(x.Tokens.Renew()) && !a.needsEarlyRefresh(x.Tokens.Access) {
		a.recordRefresh(version, nil)
		return
	}

	a.mu.Lock()
	backingOff := version == a.version && now.Before(a.retryAt)
	a.mu.Unlock()
	if backingOff {
		return
	}

	detached, cancel := context.WithTimeout(context.WithoutCancel(ctx), commitTimeout+tokenTimeout)
	defer cancel()

	got, err := a.owner.b.oauthClient(a.MailAccount, x).RefreshTokens(detached, x.Tokens)
	if err == nil {
		a.markReplaced(x.Tokens.Access)
		x.Tokens = got
		err = a.owner.storeSecret(detached, a.owner.b.node(), a.ID, version, x)
	}

	if errors.Is(err, &desk.Error{Code: desk.Conflict}) { // a concurrent sign-in stored newer tokens
		err = nil
	}

	a.recordRefresh(version, err)
	if err != nil {
		a.owner.b.warn(ctx, "refresh the OAuth token of a mail account", err, "account", a.ID)
	}
}

// storeSecret encrypts and commits an account's credentials. Unless replaces is 0, it must match
// the stored version.
func (s *mailAccounts) storeSecret(ctx context.Context, by desk.Actor, account string, replaces uint64, x mailSecret) error {
	sealed, err := s.b.seal(secretPurpose(account), x)
	if err != nil {
		return err
	}

	// Refresh tokens may be single-use, so retry through a leader election.
	for ctx.Err() == nil {
		_, err = s.b.store.Do(ctx, desk.Request{Actor: by, Command: &desk.SetMailSecret{
			Account:  account,
			Replaces: replaces,
			Secret:   sealed,
		}})
		if !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
			return err
		}

		lifetime.Sleep(ctx, reloadInterval)
	}

	return errors.Join(err, ctx.Err())
}

// recordRefresh records the result of a token refresh and schedules the retry.
func (a *mailAccount) recordRefresh(version uint64, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()

	if err == nil {
		a.tokenErr = nil
		a.failures = 0
		a.retryAt = time.Time{}
		return
	}

	why, ok := errors.AsType[*oauth.Error](err)
	if !ok {
		why = &oauth.Error{Why: err.Error()}
	}
	if a.tokenErr == nil {
		a.since = time.Now()
	}

	pause := max(min(minRefreshDelay<<min(a.failures, 10), maxRefreshDelay), why.After)
	if why.Final {
		pause = maxRefreshDelay
	}

	a.failures++
	a.tokenErr = why
	a.version = version
	a.retryAt = time.Now().Add(pause)
}
